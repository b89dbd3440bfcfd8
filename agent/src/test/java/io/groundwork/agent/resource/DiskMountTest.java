package io.groundwork.agent.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.engine.Converger;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskMountTest {
  @Test
  void refusedOptionsDoNotStayInFstab(@TempDir Path root) throws IOException {
    TempMachine machine = new TempMachine(root);
    String line = "LABEL=old /old ext4 defaults 0 2\n";
    machine.put("/etc/fstab", line);
    machine.disks.refusal = "bad option";
    Converger converger = new Converger(machine.node());
    assertThat(converger.apply(new ExistingDisk("LABEL=old", "/old", "", "nodeff")).error())
        .contains("bad option");
    assertThat(machine.at("/etc/fstab")).hasContent(line);

    machine.disks.refusal = null;
    assertThat(converger.apply(new ExistingDisk("LABEL=old", "/old", "", "nodev")).error())
        .isNull();
    assertThat(machine.at("/etc/fstab")).hasContent("LABEL=old /old ext4\tnodev 0 2");
  }
}
