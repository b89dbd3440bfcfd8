package io.groundwork.controller.lab.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.SettingEdits;
import io.groundwork.controller.lab.Suite;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Edits the log directories and members of a running Kafka 4 cluster. No message may be lost. */
@Tag(Suite.SETTINGS)
@OnLab(value = LabState.KAFKA_4, eachTest = true)
class DataEditsIT {
  private static final String LOG_DIRS = "/hosts/node2/kafka/log_dirs";

  private final Lab lab;
  private final SettingEdits edits;
  private HostsYaml inventory;
  private String bootstrap;

  DataEditsIT(Lab lab) {
    this.lab = lab;
    this.edits = new SettingEdits(lab);
  }

  @BeforeEach
  void readInventory() {
    inventory = lab.kafka4Inventory();
    bootstrap = String.join(",", lab.brokers());
  }

  @Test
  void logDirectoriesChangeOnlyWhileEveryMessageStays() throws Exception {
    int kept = SettingEdits.messages(bootstrap, LabState.TOPIC);
    edits.carryOut(inventory.set(LOG_DIRS, "[/data/1, /var/lib/kafka]"));
    SettingEdits.fill(bootstrap, "alone", 1);
    inventory.set("/components/kafka/unprotected", "[alone]");

    String without = inventory.set(LOG_DIRS, "[/var/lib/kafka]").write().toString();
    assertThat(Groundwork.run("plan", "-i", without).expectExit(2).out())
        .contains("log_dirs no longer has /data/1: the broker first moves");
    assertThat(
            edits.refusal(
                lab.kafka4Inventory()
                    .set(LOG_DIRS, "[/data/1, /var/lib/kafka]")
                    .remove("/hosts/node3")))
        .contains("kafka-members: the cluster has the brokers [2]", "kafka-controller-members");

    lab.asRoot(
        "node2",
        "systemctl stop kafka; shopt -s nullglob; for each in /var/lib/kafka/alone-*; do mv $each /data/1/; done; cp -a /data/1 /data/2");
    edits.carryOut(inventory.set(LOG_DIRS, "[/data/2, /var/lib/kafka]"));
    assertThat(edits.refusal(inventory.set(LOG_DIRS, "[/data/1, /var/lib/kafka]")))
        .as("the former directory has an outdated copy")
        .contains("data-gone: kafka.log_dirs no longer has /data/2");

    inventory.set(LOG_DIRS, "[/data/2]");
    aPartitionThatAppearsDuringTheStopKeepsItsDirectory();
    edits.carryOut(inventory);
    assertThat(edits.refusal(inventory.set(LOG_DIRS, "[/data/2, /var/lib/kafka]")))
        .contains("log-dirs: /data/2 and /var/lib/kafka hold the same partitions");

    SettingEdits.assertMessages(bootstrap, "alone", 400);
    SettingEdits.assertMessages(bootstrap, LabState.TOPIC, kept);
  }

  @Test
  void controllersMoveToAnotherDirectoryOneAtATime() {
    int kept = SettingEdits.messages(bootstrap, LabState.TOPIC);
    String all = "/components/kafka-controller/data_dir";
    assertThat(edits.refusal(lab.kafka4Inventory().set(all, "/data/metadata")))
        .contains("kafka-controller-move", "one host at a time");

    edits.carryOut(inventory.set("/hosts/node2/kafka-controller/data_dir", "/data/metadata"));
    SettingEdits.assertMessages(bootstrap, LabState.TOPIC, kept);
  }

  /** A file stands for the partition, because no client can hit that moment. Kafka ignores it. */
  private void aPartitionThatAppearsDuringTheStopKeepsItsDirectory() {
    lab.asRoot(
        "node2",
        "systemd-run sh -c 'until systemctl is-active kafka | grep -q deactivating; do sleep 0.1; done; touch /var/lib/kafka/late-0'");
    assertThat(Groundwork.install(inventory).expectExit(3).out())
        .contains("Kafka has just created late-0 there", "has started again with its former files");
    SettingEdits.assertMessages(bootstrap, "alone", 400);
    lab.asRoot("node2", "rm /var/lib/kafka/late-0");
  }
}
