package io.groundwork.controller.lab.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Recoveries;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.lab.UnderLoad;
import io.groundwork.controller.load.KafkaLoad;
import io.groundwork.controller.load.LoadSettings;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Recovers an ensemble of which two members have lost their data. */
@UnderLoad
@Tag(Suite.RECOVERY)
@OnLab(value = LabState.INSTALLED, eachTest = true)
class RecoverZooKeeperIT {
  private static final String DATA = "/var/lib/zookeeper";

  private final Lab lab;
  private Recoveries cluster;

  RecoverZooKeeperIT(Lab lab) {
    this.lab = lab;
  }

  @BeforeEach
  void readTheInventoryOfTheRestoredLab() {
    cluster = Recoveries.of(lab, lab.inventory());
  }

  @Test
  void messagesAndOffsetsOutliveTheLossOfTwoMembers() throws Exception {
    try (KafkaLoad load = KafkaLoad.start(lab.brokers(), LoadSettings.of("load"))) {
      cluster.fill("orders");
      cluster.wipe("zookeeper", DATA, "node1", "node2");

      assertThat(cluster.run("start").expectExit(3).out()).contains("groundwork recover");
      cluster.recoverKilledAt("metadata of zookeeper").expectExit(0);

      cluster.assertResumes("orders");
      lab.end(load, "recovery of ZooKeeper");
    }
    cluster.assertFinished();
  }

  @Test
  void aSurvivorThatIsBehindTheBrokersIsRefusedUntilNewerDataIsBack() throws Exception {
    cluster.settleLeaders();
    lab.asRoot("node3", "systemctl stop zookeeper");
    cluster.fill("later");
    lab.asRoot("node1", "systemctl stop zookeeper; cp -a " + DATA + " /root/saved");
    cluster.wipe("zookeeper", DATA, "node1", "node2");

    CommandOutput refused = cluster.run("recover", "--yes").expectExit(3);
    assertThat(refused.out()).contains("is behind the brokers", "later");
    assertThat(refused.count("changed")).isZero();

    lab.asRoot("node1", "cp -a /root/saved/. " + DATA);
    lab.asRoot("node3", "find " + DATA + " -mindepth 1 -delete");
    cluster.run("recover", "--yes").expectExit(0);
    cluster.assertResumes("later");
  }
}
