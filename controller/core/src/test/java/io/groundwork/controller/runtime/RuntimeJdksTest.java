package io.groundwork.controller.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.component.PlanContext.ArchiveFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RuntimeJdksTest {
  @ParameterizedTest
  @ValueSource(strings = {"jdk-17", "./jdk-17"})
  void theTopDirectoryOfTheTarballBecomesTheHome(String top, @TempDir Path directory)
      throws Exception {
    Files.createFile(Files.createDirectory(directory.resolve("jdk-17")).resolve("release"));
    Path java = Files.createFile(directory.resolve("jdk-17/java"));
    Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwxr-xr-x"));
    Files.createLink(directory.resolve("jdk-17/hard"), java);
    Files.createSymbolicLink(directory.resolve("jdk-17/soft"), Path.of("hard"));
    Process tar =
        new ProcessBuilder("tar", "-czf", "jdk.tgz", top).directory(directory.toFile()).start();
    assertThat(tar.waitFor()).isZero();
    ArchiveFile file = new ArchiveFile("jdk.tgz", "sha256", "ab", 1, 1, "jdk-17", Map.of());
    RuntimeJdks jdks =
        new RuntimeJdks(
            directory, spec -> file, digest -> Files.newInputStream(directory.resolve("jdk.tgz")));

    assertThat(jdks.unpack(file).resolve("release")).exists();
    assertThat(jdks.unpack(file).resolve("soft")).isSymbolicLink().isExecutable();
  }
}
