package io.groundwork.controller.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs mvnw with a curl that copies a file, and a Maven that prints its arguments. */
class MavenWrapperTest {
  @TempDir Path directory;

  @BeforeEach
  void checkout() throws IOException, InterruptedException {
    Files.copy(Path.of("../mvnw"), directory.resolve("mvnw"));
    run(
        0,
        """
        mkdir -p .mvn/wrapper apache-maven-3/bin bin mirror
        echo 'echo maven "$@"' >apache-maven-3/bin/mvn
        echo 'cp "$4" "$3"' >bin/curl
        chmod +x bin/curl apache-maven-3/bin/mvn
        tar -czf mirror/maven.tar.gz apache-maven-3
        exec >.mvn/wrapper/maven-wrapper.properties
        echo distributionUrl=central/maven2/maven.tar.gz
        echo distributionSha256Sum=$(sha256sum mirror/maven.tar.gz | cut -c1-64)
        """);
  }

  @Test
  void mavenIsDownloadedOnce() throws IOException, InterruptedException {
    assertThat(run(0, "bash mvnw test; rm -r mirror; bash mvnw verify"))
        .isEqualTo("maven test\nmaven verify\n");
  }

  @Test
  void aDownloadWithAnotherDigestIsNotKept() throws IOException, InterruptedException {
    assertThat(run(1, "echo >>mirror/maven.tar.gz; bash mvnw test"))
        .contains("does not have the SHA-256");
    assertThat(directory.resolve("home/wrapper/dists")).isEmptyDirectory();
  }

  @Test
  void theToolsOfMacOsSuffice() throws IOException, InterruptedException {
    String script =
        """
        cp $(type -P bash sed dirname mkdir mktemp rm cp tar gzip) bin
        echo "[[ \\$1 != -T ]] && $(type -P mv) \\"\\$@\\"" >bin/mv
        echo "[[ \\$* == '-a 256' ]] && $(type -P sha256sum)" >bin/shasum
        chmod +x bin/mv bin/shasum
        PATH=$PWD/bin bash mvnw test
        """;

    assertThat(run(0, script)).isEqualTo("maven test\n");
  }

  @Test
  void aMissingTarIsNamedBeforeTheDownload() throws IOException, InterruptedException {
    assertThat(run(1, "cp $(type -P bash sed dirname) bin; PATH=$PWD/bin bash mvnw test"))
        .contains("dnf install tar");
  }

  private String run(int exit, String script) throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(
                "bash",
                "-ec",
                "export PATH=$PWD/bin:$PATH MAVEN_USER_HOME=$PWD/home MVNW_REPOURL=mirror\n"
                    + script)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isEqualTo(exit);
    return output;
  }
}
