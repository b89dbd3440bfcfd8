package io.groundwork.controller.lab.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.SettingEdits;
import io.groundwork.controller.lab.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Edits the settings of a running cluster with ZooKeeper and Kafka 3. */
@Tag(Suite.ZOOKEEPER)
@OnLab(value = LabState.INSTALLED, eachTest = true)
class ZooKeeperEditsIT {
  private static final String LOG_DIR = "/components/zookeeper/properties/dataLogDir";

  private final Lab lab;
  private final SettingEdits edits;

  ZooKeeperEditsIT(Lab lab) {
    this.lab = lab;
    this.edits = new SettingEdits(lab);
  }

  @Test
  void whatCannotRollIsRefusedAndWorksAfterAStop() {
    int kept = SettingEdits.messages(lab.brokers().get(0), LabState.TOPIC);
    assertThat(edits.refusal(lab.inventory().set("/components/kafka/chroot", "/other")))
        .contains("kafka-chroot");
    assertThat(edits.refusal(lab.inventory().set(LOG_DIR, "/data/log")))
        .contains("data-gone: snapshots and transaction log are not separated");

    edits.carryOut(
        lab.inventory()
            .set("/hosts/node1/zookeeper/peer_port", "12888")
            .set("/hosts/node1/zookeeper/election_port", "13888")
            .set("/components/kafka/port", "19092"));

    HostsYaml inventory =
        lab.inventory()
            .set("/components/zookeeper/client_port", "12181")
            .set("/components/zookeeper/election_port", "14888");
    assertThat(edits.refusal(inventory)).contains("kafka-ensemble", "zookeeper-address");
    edits.stop(inventory);
    Lab.NODES.forEach(node ->
        lab.asRoot(
            node,
            "mkdir -p /data/log/version-2; mv /var/lib/zookeeper/version-2/log.* /data/log/version-2; chown -R zookeeper: /data/log"));
    edits.carryOut(inventory.set(LOG_DIR, "/data/log"));

    SettingEdits.assertMessages(lab.brokers().get(0), LabState.TOPIC, kept);
  }
}
