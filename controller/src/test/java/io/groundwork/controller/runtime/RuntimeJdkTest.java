package io.groundwork.controller.runtime;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RuntimeJdkTest {
  @Test
  void aJdkForMacOsIsRefused(@TempDir Path home) throws IOException {
    Path jlink = Files.createFile(Files.createDirectory(home.resolve("bin")).resolve("jlink"));
    Files.setPosixFilePermissions(jlink, PosixFilePermissions.fromString("rwxr-xr-x"));
    Files.writeString(home.resolve("release"), "OS_NAME=\"Darwin\"\n");
    assertThatThrownBy(() -> RuntimeJdk.at(home))
        .hasMessageContaining("is for Darwin, not for Linux");
  }
}
