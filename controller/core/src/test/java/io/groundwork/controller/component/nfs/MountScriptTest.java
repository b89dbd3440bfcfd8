package io.groundwork.controller.component.nfs;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.node.SystemCommands;
import io.groundwork.controller.component.Templates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MountScriptTest {
  @Test
  void onlyOwnMountsThatAreMissingAndHideNothingAreStarted(@TempDir Path root) throws IOException {
    for (String each : List.of("missing/lost+found", "mounted", "used/file", "other")) {
      Files.createDirectories(root.resolve(each));
    }
    Files.writeString(root.resolve("mounts"), "n:/a " + root + "/mounted nfs4 rw 0 0\n");
    Files.writeString(
        root.resolve("fstab"),
        """
        n:/a\\040b %1$s/missing nfs nofail,x-groundwork=n:/a_b 0 0
        n:/a %1$s/mounted nfs nofail,x-groundwork=n:/a 0 0
        n:/a %1$s/used nfs nofail,x-groundwork=n:/a 0 0
        #n:/a %1$s/other nfs nofail,x-groundwork=n:/a 0 0
        n:/a %1$s/other nfs nofail 0 0
        """
            .formatted(root));
    String script =
        Templates.verbatim(MountPhase.class, "mounts.sh")
            .replaceAll("/etc|/proc/self", root.toString())
            .replace("systemctl", "echo");

    String output =
        new SystemCommands().run(Duration.ofMinutes(1), List.of("sh", "-c", script)).output();

    assertThat(output.lines())
        .containsExactly(
            "start --no-block " + root + "/missing",
            root + "/used is not mounted, because that would hide its files");
  }
}
