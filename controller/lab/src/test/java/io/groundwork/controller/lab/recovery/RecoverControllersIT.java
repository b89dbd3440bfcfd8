package io.groundwork.controller.lab.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Recoveries;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.lab.TopicClients;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Recovers a Kafka 4 cluster from lost controllers, machines and in-sync replicas. */
@Tag(Suite.RECOVERY)
@OnLab(value = LabState.KAFKA_4, eachTest = true)
class RecoverControllersIT {
  private static final String CONTROLLER = "kafka-controller";
  private static final String DATA = "/var/lib/kafka-controller";
  private static final String LOG = DATA + "/__cluster_metadata-0";

  private final Lab lab;
  private Recoveries cluster;

  RecoverControllersIT(Lab lab) {
    this.lab = lab;
  }

  @BeforeEach
  void readTheInventoryOfTheRestoredLab() {
    cluster = Recoveries.of(lab, lab.kafka4Inventory());
  }

  @Test
  void aCopyWithALongerLogAndALowerEpochIsNotChosen() throws Exception {
    lab.asRoot("node3", "systemctl stop " + CONTROLLER);
    appendAbandonedRecords("node3");
    for (String node : List.of("node1", "node2")) {
      lab.asRoot(node, "systemctl restart " + CONTROLLER);
    }
    cluster.fill("later");
    cluster.wipe(CONTROLLER, DATA, "node1", "node2");

    CommandOutput recovered = cluster.run("recover", "--yes").expectExit(0);

    assertThat(recovered.out()).containsPattern("from the copy of kafka [0-9] on");
    cluster.assertResumes("later");
    assertThat(lab.asRoot("node3", "ls " + DATA + ".damaged/*/__cluster_metadata-0"))
        .contains(".log");
  }

  /** Appends what a leader that was cut off would have written: records that do nothing. */
  private void appendAbandonedRecords(String node) throws IOException {
    String name = lab.asRoot(node, "ls " + LOG + "/*.log | tail -n 1");
    Path segment = lab.directory().resolve("nodes/" + node + "/root" + name);
    RecordBatch last =
        MemoryRecords.readableRecords(ByteBuffer.wrap(Files.readAllBytes(segment)))
            .lastBatch()
            .orElseThrow();
    SimpleRecord[] nothing = new SimpleRecord[20_000];
    Arrays.fill(nothing, new SimpleRecord(new byte[] {1, 20, 0, 0}));
    try (FileChannel file = FileChannel.open(segment, StandardOpenOption.APPEND)) {
      MemoryRecords.withRecords(
              last.nextOffset(), Compression.NONE, last.partitionLeaderEpoch(), nothing)
          .writeFullyTo(file);
    }
  }

  @Test
  void systemdDoesNotStartAVoterWithoutItsLogAndRebuildSuffices() {
    lab.asRoot("node2", "systemctl stop " + CONTROLLER + "; rm -r " + LOG);

    assertThat(lab.script("enter", "node2", "systemctl", "start", CONTROLLER).exit()).isNotZero();
    assertThat(lab.asRoot("node2", "journalctl -u " + CONTROLLER + "; ls " + DATA))
        .contains("has no metadata log beside it")
        .doesNotEndWith("__cluster_metadata-0");
    assertThat(cluster.run("recover", "--yes").expectExit(3).out())
        .contains("groundwork rebuild --host node2");
    cluster.run("rebuild", "--host", "node2").expectExit(0);
  }

  @Test
  void aVoterThatWasGoneReturnsAsAFollower() throws Exception {
    lab.kill("node1");
    cluster.wipe(CONTROLLER, DATA, "node2");

    cluster.run("recover", "--yes", "--gone", "node1").expectExit(0);
    try (TopicClients clients = new TopicClients(cluster.connection())) {
      clients.admin.createTopics(List.of(new NewTopic("meanwhile", 1, (short) 2))).all().get();
      lab.start("node1");
      lab.brokers().forEach(lab::awaitPort);
      cluster.run("verify").expectExit(0);
      assertThat(clients.topics()).contains("meanwhile", LabState.TOPIC);
    }
  }

  @Test
  void theNewestReplicaLeadsOnceTheTopicIsNamed() throws Exception {
    try (TopicClients clients = new TopicClients(cluster.connection())) {
      NewTopic topic = new NewTopic("orders", Map.of(0, List.of(0, 1, 2)));
      clients
          .admin
          .createTopics(List.of(topic.configs(Map.of("min.insync.replicas", "1"))))
          .all()
          .get();
    }
    for (String node : List.of("node2", "node3")) {
      write();
      lab.asRoot(node, "systemctl stop kafka");
    }
    write();
    lab.kill("node1");
    List.of("node2", "node3").forEach(node -> lab.asRoot(node, "systemctl start kafka"));
    lab.brokers().subList(1, 3).forEach(this::awaitPort);

    CommandOutput refused = cluster.run("recover", "--yes", "--gone", "node1").expectExit(3);
    String topics =
        refused.events("finding").stream()
            .flatMap(each -> each.findValues("again").stream())
            .findFirst()
            .orElseThrow()
            .get(1)
            .asString("");
    cluster.run("recover", "--yes", "--gone", "node1", "--lose", topics).expectExit(0);

    assertThat(topics).contains("orders");
    try (TopicClients clients = new TopicClients(cluster.connection())) {
      clients.assertKept("orders", 20);
    }
  }

  private void awaitPort(String broker) {
    String connect = ": </dev/tcp/" + broker.replace(':', '/');
    lab.asRoot("node2", "timeout 120 bash -c 'until " + connect + "; do sleep 0.3; done'");
  }

  private void write() throws Exception {
    try (TopicClients clients = new TopicClients(cluster.connection())) {
      clients.write("orders", 10, Duration.ZERO);
    }
  }
}
