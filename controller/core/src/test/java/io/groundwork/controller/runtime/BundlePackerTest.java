package io.groundwork.controller.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BundlePackerTest {
  private static final FileTime STAMP = FileTime.from(Instant.parse("2026-01-01T00:00:00Z"));

  private final byte[] large = new byte[200_001];
  @TempDir Path directory;

  @BeforeEach
  void pack() throws IOException {
    Path image = directory.resolve("image");
    Files.createDirectories(image.resolve("bin"));
    new Random(1).nextBytes(large);
    Files.setPosixFilePermissions(
        Files.write(image.resolve("bin/java"), large),
        PosixFilePermissions.fromString("rwx------"));
    Files.createFile(image.resolve("-empty"));
    Files.writeString(image.resolve("two $words"), "end 0\n");
    Files.createSymbolicLink(image.resolve("link"), Path.of("not there"));
    Files.createDirectory(directory.resolve("tree"));
    BundlePacker.pack(image, STAMP, directory.resolve("bundle"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"sh", "bash"})
  void aShellRestoresContentModesAndTimesUnderAStrictUmask(String shell) throws Exception {
    assertThat(run(shell, "umask 077; gzip -dc < bundle | unpack tree")).isZero();

    Path java = directory.resolve("tree/bin/java");
    assertThat(java).hasBinaryContent(large);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(java)))
        .isEqualTo("rwxr-xr-x");
    assertThat(Files.getLastModifiedTime(java)).isEqualTo(STAMP);
    assertThat(directory.resolve("tree/-empty")).isEmptyFile();
    assertThat(directory.resolve("tree/two $words")).hasContent("end 0\n");
    assertThat(Files.readSymbolicLink(directory.resolve("tree/link"))).hasToString("not there");
  }

  @Test
  void anIncompleteBundleFails() throws Exception {
    assertThat(run("sh", "gzip -dc < bundle | head -c 1000 | unpack tree")).isEqualTo(1);
  }

  private int run(String shell, String commands) throws Exception {
    return new ProcessBuilder(shell, "-c", BundlePacker.UNPACK.replace('\n', ' ') + commands)
        .directory(directory.toFile())
        .start()
        .waitFor();
  }
}
