package io.groundwork.controller.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RuntimeImageTest {
  @Test
  void aJdkForAnotherProcessorIsCopiedWithoutRunningIt(@TempDir Path jdk, @TempDir Path cache)
      throws IOException {
    for (String name :
        List.of("bin/java", "bin/jlink", "conf/net.properties", "lib/modules", "lib/src.zip")) {
      Path file = jdk.resolve(name);
      Files.createDirectories(file.getParent());
      Files.writeString(file, "#!/bin/false\n");
      Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
    Files.writeString(jdk.resolve("release"), "OS_ARCH=\"s390x\"\n");
    Path jar = Files.createFile(cache.resolve("agent.jar"));
    Path image = cache.resolve("image");

    RuntimeImage.create(RuntimeJdk.at(jdk), image).install(RuntimeImage.Program.AGENT, jar, image);

    assertThat(image.resolve("bin/java")).isExecutable();
    assertThat(image.resolve("lib/modules")).exists();
    assertThat(image.resolve("lib/src.zip")).doesNotExist();
    assertThat(image.resolve("agent.args"))
        .content()
        .contains("io.groundwork.agent.Agent")
        .doesNotContain("SharedArchiveFile");
  }
}
