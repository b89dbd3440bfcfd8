package io.groundwork.controller.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import java.nio.file.Files;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Hands a cluster back whose former installation keeps messages for three days. */
@Tag(Suite.TOPICS)
@OnLab(LabState.BARE)
class HandBackRetentionIT {

  private static final String ARCHIVE = "/components/kafka/topics/archive";

  private final Lab lab;

  HandBackRetentionIT(Lab lab) {
    this.lab = lab;
  }

  @Test
  void aShorterFormerRetentionIsRefusedUntilItIsNamed() throws Exception {
    HandmadeCluster cluster = HandmadeCluster.make(lab, "links");
    cluster.adopt().expectExit(0);
    HostsYaml inventory =
        HostsYaml.read(cluster.inventory())
            .set("/components/kafka/properties/log.retention.hours", "8760")
            .set(ARCHIVE, "{partitions: 1, replicas: 3}");
    Files.copy(inventory.write(), cluster.inventory(), StandardCopyOption.REPLACE_EXISTING);
    cluster.run("install").expectExit(0);
    try (TopicClients clients = new TopicClients(cluster.client())) {
      clients.write("archive", 300, Duration.ofDays(30));

      CommandOutput refused = cluster.run("reset", "--yes").expectExit(3);
      assertThat(refused.changedResources()).isEmpty();
      assertThat(refused.out())
          .contains(
              "would delete about 300 messages",
              "--accept log.retention.hours=72",
              "log.retention.hours is 8760, and will be 72");
      clients.assertKept("archive", 300);
      cluster.run("reset", "--dry-run", "--accept", "log.retention.hours=72").expectExit(2);

      clients.set("archive", "retention.ms", "-1");
      assertThat(cluster.run("reset", "--yes").expectExit(0).out())
          .contains("topics are safe from the lower default");
      assertThat(cluster.servers("node1")).containsExactly("former", "former");
      clients.assertKept("archive", 300);
    }
  }
}
