package io.groundwork.controller.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.groundwork.agent.platform.JdkPrograms;
import io.groundwork.agent.platform.Platform;
import io.groundwork.agent.platform.ProgramRequirements;
import io.groundwork.controller.command.init.StarterArchives;
import io.groundwork.controller.component.ArchiveSpec;
import io.groundwork.controller.component.PlanContext.ArchiveFile;
import io.groundwork.controller.component.agent.AgentComponent;
import io.groundwork.controller.component.jdk.Temurin;
import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.report.FailureException;
import io.groundwork.controller.runtime.AgentRuntime.Bundle;
import io.groundwork.inventory.Host;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** All runtimes are built already, and the digest of each is the name of its JDK. */
class HostRuntimesTest {
  private static final Platform NEW = platform("x86_64", "glibc 2.36");
  private static final Platform OLD = platform("x86_64", "glibc 2.17");
  private static final Platform ARM = platform("aarch64", "glibc 2.28");

  @TempDir private Path directory;
  private RuntimeCache cache;
  private RuntimeJdks jdks;
  private OfferedJdks offered;
  private final Map<String, ArchiveFile> archives = new HashMap<>();
  private final List<String> fetched = new ArrayList<>();
  private final HostsYaml inventory =
      HostsYaml.of(
          """
          cluster: lab
          hosts:
            node1: {address: 10.0.0.1}
            node2: {address: 10.0.0.2}
          """);

  @BeforeEach
  void release() throws IOException {
    Path programs = directory.resolve("agent");
    RuntimeRecord own = new RuntimeRecord(Files.createDirectories(programs.resolve("runtime")));
    own.set("jdk", "Debian 17").set("requirements", "x86_64;libstdc++.so.6;GLIBC_2.34");
    own.write(bundle("agent", "own"));
    own.write(bundle("probe", "own"));
    Files.createFile(programs.resolve("groundwork-agent.jar"));
    Files.createFile(programs.resolve("groundwork-probe.jar"));
    cache = new RuntimeCache(directory.resolve("cache"), programs, notice -> {});
    jdks = new RuntimeJdks(directory, this::fetch, digest -> InputStream.nullInputStream());
    archive("temurin", "25.0.3", "x86_64;;GLIBC_2.17");
    archive("arm", "17.0.2", "aarch64;;GLIBC_2.17");
    archive("java8", "1.8.0_402", "x86_64;;GLIBC_2.9");
    archive("mac", "17.0.2");
  }

  @Test
  void theOwnRuntimeComesBeforeTheJdkOfTheInventoryWhichIsNotFetched() {
    jdk("node1", "temurin");

    assertThat(chosen("node1", NEW)).isEqualTo("own");
    assertThat(runtimes().firstChoice(host("node1")).agent().digest()).isEqualTo("own");
    assertThat(fetched).isEmpty();
  }

  @Test
  void aHostThatCannotRunTheOwnRuntimeGetsItsJdk() {
    jdk("node1", "temurin");

    assertThat(chosen("node1", OLD)).isEqualTo("temurin");
    Platform withoutCxx = new Platform("x86_64", "glibc 2.36", Set.of("libstdc++.so.6"), Set.of());
    assertThat(chosen("node1", withoutCxx)).isEqualTo("temurin");
    assertThat(fetched).containsExactly("temurin");
  }

  @Test
  void aHostWithoutAJdkThatFitsGetsThatOfAnotherHost() {
    jdk("node1", "arm");
    assertThat(chosen("node2", ARM)).isEqualTo("arm");

    jdk("node1", "temurin");
    jdk("node2", "java8");
    assertThat(chosen("node2", OLD)).isEqualTo("temurin");
  }

  @Test
  void theSettingComesFirstButOnlyWhereItCanRun() {
    runtimeJdk("arm");

    assertThat(runtimes().firstChoice(host("node1")).agent().digest()).isEqualTo("arm");
    assertThat(chosen("node1", ARM)).isEqualTo("arm");
    assertThat(chosen("node2", NEW)).isEqualTo("own");
  }

  @Test
  void ifNothingFitsTheErrorNamesEveryJdkAndShowsLinesThatAreValid() {
    jdk("node1", "java8");
    jdk("node2", "arm");

    FailureException error = refusal(OLD);

    assertThat(error.failure().exitCode()).isEqualTo(4);
    assertThat(error.what()).isEqualTo("C library too old");
    assertThat(error.why())
        .isEqualTo(
            "the node has glibc 2.17 and is x86_64, but Groundwork's own JDK (Debian 17) needs"
                + " glibc 2.34, and jdk (java8) is older than Java 17, and jdk (arm) is for"
                + " aarch64");
    inventory.set("/components", error.nextStep().split("components:\n", -1)[1]);
    assertThat(AgentComponent.runtimeJdk(host("node1")).location()).isEqualTo(Temurin.X64.url());
  }

  @Test
  void otherProcessorsAndLibrariesGetAdviceThatFitsThem() {
    assertThat(refusal(ARM).what()).isEqualTo("unsupported CPU");
    assertThat(refusal(ARM).nextStep())
        .contains(Temurin.AARCH64.url(), Temurin.AARCH64.sha256(), "jdk.archive")
        .doesNotContain("x64");
    assertThat(refusal(platform("x86_64", "musl libc (x86_64)")).nextStep())
        .contains("based on glibc");
  }

  @Test
  void aSettingThatFitsNoHostIsBadInput() {
    for (String name : List.of("mac", "java8")) {
      runtimeJdk(name);

      assertThat(refusal(NEW).failure().exitCode()).isEqualTo(5);
      assertThat(refusal(NEW).why()).startsWith("agent.runtime_jdk (" + name + ") is not Java 17");
    }
  }

  @Test
  void withoutAnInventoryTheFirstOfferedJdkThatFitsIsTakenAndWritten() throws IOException {
    String fitting = tarball("jdk-17.0.1.tar.gz", "17.0.1", "x86_64;;GLIBC_2.17");
    tarball("jdk-17.0.9.tar.gz", "17.0.9", "x86_64;;GLIBC_2.34");
    tarball("jdk-25.tar.gz", "25", "x86_64;;GLIBC_2.17");
    StarterArchives folder = offerFolder();

    assertThat(chosen("node1", NEW)).isEqualTo("own");
    assertThat(fetched).isEmpty();
    assertThat(folder.jdks().java17("x86_64").get(0)).contains("jdk-17.0.9");

    assertThat(chosen("node2", OLD)).isEqualTo("jdk-17.0.1.tar.gz");
    assertThat(folder.jdks().java17("x86_64").get(0)).contains(fitting);
  }

  @Test
  void aJdkThatCannotRunIsNotWrittenEvenIfTheOwnOneRunsTheAgent() throws IOException {
    tarball("jdk-17.0.9.tar.gz", "17.0.9", "x86_64;;GLIBC_2.41");
    String fitting = tarball("jdk-17.0.1.tar.gz", "17.0.1", "x86_64;;GLIBC_2.17");
    StarterArchives folder = offerFolder();

    assertThat(runtimes().firstChoice(host("node1"))).isNull();
    assertThat(chosen("node1", NEW)).isEqualTo("own");
    assertThat(folder.jdks().java17("x86_64").get(0)).contains(fitting);
  }

  @Test
  void aNewerJavaRunsTheAgentButIsNotWrittenForTheServices() throws IOException {
    tarball("jdk-17.0.9.tar.gz", "17.0.9", "x86_64;;GLIBC_2.34");
    tarball("OpenJDK25U-jdk_x64_linux_hotspot_25.0.3_9.tar.gz", "25", "x86_64;;GLIBC_2.17");
    StarterArchives folder = offerFolder();

    assertThat(chosen("node1", OLD)).startsWith("OpenJDK25U");
    assertThat(fetched).doesNotContain(Temurin.X64_17.url());
    assertThat(folder.jdks().java17("x86_64")).contains("archive: " + Temurin.X64_17.url());
  }

  @Test
  void withoutAnInventoryTheAdviceNamesTheOptionAndCanBeFollowed() throws IOException {
    offerFolder();

    FailureException error = refusal(OLD);
    assertThat(error.why()).contains("needs glibc 2.34", "no route to the publisher");
    assertThat(error.nextStep())
        .contains("--archives DIR", Temurin.X64.url())
        .doesNotContain("runtime_jdk");

    String download = Temurin.X64.url().replaceFirst(".*/", "");
    tarball(download, "17.0.21", "x86_64;;GLIBC_2.17");
    offerFolder();
    assertThat(chosen("node1", OLD)).isEqualTo(download);
  }

  @Test
  void aJlinkThatFailsIsTriedOnceAndTheNextJdkIsTaken() throws IOException {
    Platform platform = checkoutWithoutJmods();

    assertThat(refusal(platform).why()).contains("cannot be linked", "no packaged modules");
    assertThat(refusal(platform).nextStep()).contains("java-25-openjdk-jmods", "runtime_jdk");

    jdk("node1", "fitting");
    assertThat(chosen("node1", platform)).isEqualTo("fitting");
    assertThat(directory.resolve("own-jdk/attempts")).hasContent("no packaged modules");
  }

  /** Replaces the release's runtime with an installed JDK, and returns a platform that it fits. */
  private Platform checkoutWithoutJmods() throws IOException {
    RuntimeImage.delete(directory.resolve("agent/runtime"));
    Path home = directory.resolve("own-jdk");
    Path bin = Files.createDirectories(home.resolve("bin"));
    Files.writeString(home.resolve("release"), "JAVA_VERSION=25");
    Files.copy(Path.of("/bin/true"), bin.resolve("java"));
    Files.writeString(
        bin.resolve("jlink"), "#!/bin/sh\necho no packaged modules | tee -a attempts; exit 1");
    Files.setPosixFilePermissions(
        bin.resolve("jlink"), PosixFilePermissions.fromString("rwx------"));
    ProgramRequirements needs = JdkPrograms.requirements(home).orElseThrow();
    archive("fitting", "17.0.2", needs.text());
    return platform(needs.arch(), "glibc 2.99");
  }

  private StarterArchives offerFolder() {
    StarterArchives folder = new StarterArchives(directory);
    offered = folder.jdks().offered();
    return folder;
  }

  private String tarball(String name, String version, String needs) throws IOException {
    String path = Files.writeString(directory.resolve(name), name).toString();
    archive(name, version, needs);
    archives.put(path, archives.get(name));
    return path;
  }

  private void jdk(String host, String name) {
    inventory.set("/hosts/" + host + "/roles", "[jdk]");
    inventory.set("/hosts/" + host + "/jdk", "{archive: " + name + "}");
  }

  private void runtimeJdk(String name) {
    inventory.set("/components", "{agent: {runtime_jdk: {archive: " + name + "}}}");
  }

  private String chosen(String host, Platform platform) {
    return runtimes().of(host(host), platform).agent().digest();
  }

  private FailureException refusal(Platform platform) {
    return catchThrowableOfType(FailureException.class, () -> chosen("node1", platform));
  }

  private HostRuntimes runtimes() {
    return new HostRuntimes(inventory.load(), directory.resolve("own-jdk"), jdks, cache, offered);
  }

  private Host host(String name) {
    return inventory.load().hosts().get(name);
  }

  private ArchiveFile fetch(ArchiveSpec spec) {
    fetched.add(spec.location());
    if (!archives.containsKey(spec.location())) {
      throw new OfferedJdks.UnavailableJdkException("no route to the publisher", new IOException());
    }
    return archives.get(spec.location());
  }

  private void archive(String name, String version, String... needs) throws IOException {
    List<ProgramRequirements> programs =
        List.of(needs).stream().map(ProgramRequirements::parse).toList();
    ArchiveFile file =
        new ArchiveFile(
            name, "sha256", name, 1, 1, "jdk", Map.of("JAVA_VERSION", version), programs);
    archives.put(name, file);
    Path home = Files.createDirectories(jdks.home(file));
    Files.createFile(home.resolve("release"));
    new RuntimeRecord(Files.createDirectories(cache.directory(home))).write(bundle("agent", name));
  }

  private Bundle bundle(String kind, String digest) {
    return new Bundle(kind, digest, directory, "", 20, 60);
  }

  private static Platform platform(String arch, String libc) {
    return new Platform(arch, libc, Set.of(), Set.of());
  }
}
