package io.groundwork.controller.lab.reinstall;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.HandmadeCluster;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.LoopDisks;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Suite;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Reinstalls a member of an adopted cluster with the manual's program for a person at a console.
 */
@Tag(Suite.REINSTALL)
@OnLab(LabState.BARE)
class ReinstallAdoptedIT {
  private final Lab lab;

  ReinstallAdoptedIT(Lab lab) {
    this.lab = lab;
  }

  @Test
  void itCopiesTheDataThatWasOnItsSystemDisk(@TempDir Path folder) throws Exception {
    HandmadeCluster cluster = HandmadeCluster.make(lab, "tutorial", "3.9.2");
    cluster.adopt().expectExit(0);
    cluster.run("install").expectExit(0);
    String page = Files.readString(Lab.sources().resolve("docs/guides/reinstall.md"));
    Files.writeString(
        folder.resolve("at-console"), page.split("```sh\n", -1)[1].split("```", -1)[0]);
    String person =
        new LoopDisks(lab, folder)
            .program(
                "reimage; on 'echo typo; ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub' | sh -eu at-console");

    assertThat(cluster.run("reinstall", "--dry-run").expectExit(2).out())
        .contains("copies again", "can then no longer be handed back");
    CommandOutput throttled =
        cluster.run("reinstall", "--with", person, "--limit", "node1", "--yes", "--throttle=5MB/s");
    assertThat(throttled.expectExit(0).out()).contains("copies throttled", "replicas copied");

    cluster.assertContents();
    assertThat(cluster.servers("node1")).containsExactlyInAnyOrder("kafka", "zookeeper");
    cluster.run("plan").expectExit(0);
  }
}
