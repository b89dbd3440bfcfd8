<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.groundwork</groupId>
    <artifactId>groundwork</artifactId>
    <version>1.6.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>groundwork-analysis</artifactId>
  <packaging>pom</packaging>
  <name>Groundwork static analysis</name>
  <description>
    With the profile checks, runs Error Prone and NullAway on the sources of all modules. It depends on no module, so it runs beside their builds and tests.
    In each module's own compiler, the analysis would be loaded and warmed up again, and would delay the next module.
  </description>
  <properties>
    <sources>${project.basedir}/../..</sources>
    <!-- Long templates are constants here, and a method may return List.of() early. -->
    <unused.checks>-Xep:InlineFormatString:OFF -Xep:MixedMutabilityReturnType:OFF</unused.checks>
    <main.checks>-Xplugin:ErrorProne -Xep:NullAway:ERROR -XepOpt:NullAway:AnnotatedPackages=io.groundwork -Xep:UnusedMethod:ERROR -Xep:UnusedVariable:ERROR -Xep:MissingSummary:OFF ${unused.checks}</main.checks>
    <main.lint>-Xlint:all,-processing,-serial,-classfile,-options,-path</main.lint>
  </properties>
  <!-- The libraries that these sources import. -->
  <dependencies>
    <dependency><groupId>com.github.freva</groupId><artifactId>ascii-table</artifactId></dependency>
    <dependency><groupId>com.google.auto.service</groupId><artifactId>auto-service-annotations</artifactId></dependency>
    <dependency><groupId>com.hierynomus</groupId><artifactId>sshj</artifactId></dependency>
    <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit6</artifactId></dependency>
    <dependency><groupId>gg.jte</groupId><artifactId>jte-runtime</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>io.github.java-diff-utils</groupId><artifactId>java-diff-utils</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-handler</artifactId></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-text</artifactId></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-metadata</artifactId><version>${kafka.version}</version></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-raft</artifactId><version>${kafka.version}</version></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-server-common</artifactId><version>${kafka.version}</version></dependency>
    <dependency><groupId>org.apache.kerby</groupId><artifactId>kerb-core</artifactId></dependency>
    <dependency><groupId>org.apache.sshd</groupId><artifactId>sshd-core</artifactId></dependency>
    <dependency><groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId></dependency>
    <dependency><groupId>org.bitbucket.b_c</groupId><artifactId>jose4j</artifactId><version>${jose4j.version}</version></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpg-jdk18on</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId></dependency>
    <dependency><groupId>org.commonmark</groupId><artifactId>commonmark</artifactId></dependency>
    <dependency><groupId>org.commonmark</groupId><artifactId>commonmark-ext-gfm-tables</artifactId></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-launcher</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId></dependency>
    <dependency><groupId>org.xerial.snappy</groupId><artifactId>snappy-java</artifactId><version>${snappy.version}</version></dependency>
    <dependency><groupId>org.yaml</groupId><artifactId>snakeyaml</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>tools.jackson.dataformat</groupId><artifactId>jackson-dataformat-toml</artifactId></dependency>
    <dependency><groupId>tools.jackson.jr</groupId><artifactId>jackson-jr-objects</artifactId></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <!-- Maven's own process has no optimizing compiler, which pays for this much code. -->
          <fork>true</fork>
          <executable>${java.home}/bin/javac</executable>
          <compilerArgs combine.children="append">
            <arg>-J-XX:+UseSerialGC</arg>
            <arg>-J-Xms768m</arg>
            <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED</arg>
            <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED</arg>
            <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.main=ALL-UNNAMED</arg>
            <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.model=ALL-UNNAMED</arg>
            <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED</arg>
            <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.processing=ALL-UNNAMED</arg>
            <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED</arg>
            <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED</arg>
            <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED</arg>
            <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.comp=ALL-UNNAMED</arg>
            <arg>-XDcompilePolicy=simple</arg>
            <arg>--should-stop=ifError=FLOW</arg>
            <arg>-proc:none</arg>
          </compilerArgs>
          <annotationProcessorPaths>
            <path>
              <groupId>com.google.errorprone</groupId>
              <artifactId>error_prone_core</artifactId>
              <version>${error-prone.version}</version>
            </path>
            <path>
              <groupId>com.uber.nullaway</groupId>
              <artifactId>nullaway</artifactId>
              <version>${nullaway.version}</version>
            </path>
          </annotationProcessorPaths>
        </configuration>
        <executions>
          <execution>
            <!-- What runs on the hosts must get no advice that only a later Java can follow. -->
            <id>hosts</id>
            <goals><goal>compile</goal></goals>
            <configuration>
              <skipMain>${analysis.skip}</skipMain>
              <release>17</release>
              <compilerArgs combine.children="append">
                <arg>${main.checks}</arg>
                <arg>${main.lint}</arg>
              </compilerArgs>
              <compileSourceRoots>
                <root>${sources}/agent/src/main/java</root>
                <root>${sources}/agent/login/src/main/java</root>
                <root>${sources}/agent/probe/src/main/java</root>
              </compileSourceRoots>
            </configuration>
          </execution>
          <execution>
            <id>controller</id>
            <goals><goal>compile</goal></goals>
            <configuration>
              <skipMain>${analysis.skip}</skipMain>
              <compilerArgs combine.children="append">
                <arg>${main.checks}</arg>
                <arg>${main.lint}</arg>
              </compilerArgs>
              <compileSourceRoots>
                <root>${sources}/inventory/src/main/java</root>
                <root>${sources}/controller/core/src/main/java</root>
                <root>${sources}/controller/kafka/src/main/java</root>
                <root>${sources}/controller/connect/src/main/java</root>
                <root>${sources}/controller/kubernetes/src/main/java</root>
                <root>${sources}/controller/cli/src/main/java</root>
              </compileSourceRoots>
            </configuration>
          </execution>
          <execution>
            <!-- Tests fix their fields in @BeforeEach and pass nulls on purpose; null checks there cost more than they find. -->
            <id>tests</id>
            <goals><goal>testCompile</goal></goals>
            <configuration>
              <skip>${analysis.skip}</skip>
              <compilerArgs combine.children="append">
                <arg>-Xplugin:ErrorProne -Xep:NullAway:OFF ${unused.checks}</arg>
              </compilerArgs>
              <compileSourceRoots>
                <root>${sources}/inventory/src/test/java</root>
                <root>${sources}/agent/src/test/java</root>
                <root>${sources}/agent/login/src/test/java</root>
                <root>${sources}/agent/probe/src/test/java</root>
                <root>${sources}/controller/core/src/test/java</root>
                <root>${sources}/controller/kafka/src/test/java</root>
                <root>${sources}/controller/connect/src/test/java</root>
                <root>${sources}/controller/kubernetes/src/test/java</root>
                <root>${sources}/controller/cli/src/test/java</root>
                <root>${sources}/controller/lab/src/test/java</root>
                <root>${sources}/controller/explorer/src/test/java</root>
              </compileSourceRoots>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
