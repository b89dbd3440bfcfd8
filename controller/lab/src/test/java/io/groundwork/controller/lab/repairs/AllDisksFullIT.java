package io.groundwork.controller.lab.repairs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.ScriptedOperator;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.lab.TopicClients;
import io.groundwork.controller.report.Advice.Premise;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Producers fill the disks of all three brokers, which stop. No step deletes a file by hand. */
@Tag(Suite.REPAIRS)
@OnLab(value = LabState.BARE, eachTest = true)
class AllDisksFullIT {
  private final Lab lab;

  AllDisksFullIT(Lab lab) {
    this.lab = lab;
  }

  private Map<String, Object> client() {
    return Map.of(
        "bootstrap.servers",
        String.join(",", lab.brokers()),
        "request.timeout.ms",
        15_000,
        "delivery.timeout.ms",
        16_000);
  }

  @Test
  void aLowerDefaultFreesTheDisksAndServingBrokersTakeTurnsWithKraft() throws Exception {
    HostsYaml inventory = lab.kafka4Inventory();
    ScriptedOperator operator = installAndFill(inventory);

    inventory.set("/components/kafka/properties/log.retention.hours", "24");
    inventory.set("/components/kafka/accept", "[log.retention.hours/24]");
    operator.once("install").expectExit(0);
    assertFreed();

    write("junk", 100);
    lab.asRoot("node1", "systemctl stop kafka");
    for (String node : Lab.NODES) {
      lab.asRoot(
          node, "fallocate -l $(($(df --output=avail /data | tail -n 1) - 800))K /data/rest");
    }
    inventory.remove("/components/kafka/topics/junk");
    assertThat(operator.once("remove", "--topic", "junk", "--yes").expectExit(0).out())
        .contains("other brokers serve its partitions")
        .doesNotContain("interrupt");
    assertKept();
  }

  @Test
  void theAdviceFreesTheDisksWithZooKeeper() throws Exception {
    HostsYaml inventory = lab.inventory();
    ScriptedOperator operator = installAndFill(inventory);

    operator.reach("install");
    assertThat(operator.journal()).contains("topics.logs.retention: 1d");
    assertFreed();

    fill("junk");
    inventory.remove("/components/kafka/topics/junk");
    // As on a cluster whose disks ran full before it got a reserve.
    Lab.NODES.forEach(node -> lab.asRoot(node, "mv /data/kafka/groundwork-reserve.* /data"));
    operator.once("remove", "--topic", "junk", "--yes").expectExit(0);
    operator.reach("install");
    assertFreed();
  }

  /** Only the cluster knows the retention of the topic kept. */
  private ScriptedOperator installAndFill(HostsYaml inventory) throws Exception {
    inventory
        .set("/components/kafka/log_dirs", "[/data/kafka]")
        .set(
            "/components/kafka/topics",
            "{logs: {partitions: 1}, junk: {partitions: 1}, kept: {partitions: 1}}");
    for (String node : Lab.NODES) {
      lab.asRoot(node, "mkdir -p /data; mount -t tmpfs -o size=270m,mode=755 tmpfs /data");
      inventory.set("/hosts/" + node + "/accept", "[data-place]");
    }
    Groundwork.install(inventory).expectExit(0);
    try (TopicClients clients = new TopicClients(client())) {
      clients.write("kept", 300, Duration.ofDays(2));
      clients.set("kept", "retention.ms", Long.toString(Duration.ofDays(7).toMillis()));
    }
    fill("logs");
    return new ScriptedOperator(lab, inventory, Premise.OLD_MESSAGES_UNNEEDED);
  }

  /** Writes messages of 900 kB that are two days old. */
  private void write(String topic, int count) throws ExecutionException, InterruptedException {
    long time = Instant.now().minus(Duration.ofDays(2)).toEpochMilli();
    try (var producer =
        new KafkaProducer<>(client(), new ByteArraySerializer(), new ByteArraySerializer())) {
      for (int sent = 0; sent < count; sent++) {
        producer.send(new ProducerRecord<>(topic, 0, time, null, new byte[900_000])).get();
      }
    }
  }

  /**
   * Writes until Kafka refuses. The followers lack the last batch, so other files take that room.
   */
  private void fill(String topic) {
    assertThatThrownBy(() -> write(topic, 1000)).isInstanceOf(ExecutionException.class);
    for (String node : Lab.NODES) {
      lab.asRoot(
          node,
          "test $(df --output=avail /data | tail -n 1) -lt 4000; timeout 90 sh -c 'while cat /dev/zero >>/data/other; ss -ltn | grep -q :9092; do sleep 1; done'");
    }
  }

  private void assertFreed() throws Exception {
    for (String node : Lab.NODES) {
      lab.asRoot(
          node,
          "test $(df --output=avail /data | tail -n 1) -gt 200000 && test -s /data/kafka/groundwork-reserve.2");
    }
    assertKept();
  }

  private void assertKept() throws Exception {
    try (TopicClients clients = new TopicClients(client())) {
      clients.assertKept("kept", 300);
      TopicPartition kept = new TopicPartition("kept", 0);
      assertThat(
              clients
                  .admin
                  .listOffsets(Map.of(kept, OffsetSpec.forTimestamp(1)))
                  .partitionResult(kept)
                  .get()
                  .offset())
          .as("with the timestamp 0, the next check of the retention would delete it")
          .isZero();
    }
  }
}
