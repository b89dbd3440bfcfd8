package io.groundwork.controller.lab.moves;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Suite;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Takes the ways out of a full disk that docs/runbooks/runbook-disk.md shows, on a cluster of one
 * host.
 */
@Tag(Suite.MOVES)
@OnLab(LabState.BARE)
class FullDiskIT {
  private static final String TOPICS = "/components/kafka/topics";

  private final Lab lab;
  private final HostsYaml inventory;
  private final Map<String, Object> client;

  FullDiskIT(Lab lab) {
    this.lab = lab;
    this.client =
        Map.of(
            "bootstrap.servers", lab.brokers().get(0),
            "request.timeout.ms", 10_000,
            "delivery.timeout.ms", 11_000);
    this.inventory =
        lab.kafka4Inventory()
            .remove("/hosts/node2")
            .remove("/hosts/node3")
            .set("/hosts/node1/accept", "[data-place]") // Its small disk is a tmpfs.
            .set("/components/kafka/log_dirs", "[/var/lib/kafka, /data/2]")
            .set("/components/kafka/properties/metadata.log.dir", "/meta/broker")
            .set("/components/kafka-controller/properties/metadata.log.dir", "/meta/controller")
            .set("/components/kafka/unprotected", "[logs, junk]")
            .set(
                TOPICS,
                "{logs: {partitions: 4, properties: {segment.bytes: 20000000}}, junk: {partitions: 4}}");
  }

  @Test
  void aBrokerWithAFullDiskServesAgainWithoutALargerOne() throws Exception {
    lab.markDirty();
    lab.asRoot("node1", "mkdir -p /data; mount -t tmpfs -o size=300m,mode=755 tmpfs /data");
    run(0, "install");

    aTopicIsGivenUp();
    theOldestSegmentsAreGivenUp();

    noDataOutlivesTheCluster();
  }

  private void noDataOutlivesTheCluster() {
    inventory.set("/components/kafka/log_dirs", "[/var/lib/kafka]");
    run(0, "install");
    String search =
        "find /data /meta /var/lib -name meta.properties -o -name '__cluster_metadata-0'";
    assertThat(lab.asRoot("node1", search))
        .contains(
            "/data/2/meta.properties", "/meta/broker/__cluster", "/meta/controller/__cluster");

    run(0, "reset", "--delete-data", inventory.get("/cluster"), "--yes");

    assertThat(lab.asRoot("node1", search)).isBlank();
  }

  private void aTopicIsGivenUp() {
    var _ = fill("junk");
    anEnlargedDiskIsNotBlamed();

    assertThat(run(3, "install")).contains("the disk is full", "docs/runbooks/runbook-disk.md");
    inventory.remove(TOPICS + "/junk");
    run(0, "remove", "--topic", "junk", "--yes");
  }

  private void anEnlargedDiskIsNotBlamed() {
    lab.asRoot("node1", "mount -o remount,size=900m /data");
    inventory.set(TOPICS + "/junk", "{partitions: 4, retention: 1h, accept: [retention/1h]}");

    assertThat(run(3, "install"))
        .contains("node1: /data/2 is offline", "restart --only kafka --limit node1")
        .doesNotContain("disk is full", "file system is full");

    inventory.set(TOPICS + "/junk", "{partitions: 4}");
    lab.asRoot("node1", "mount -o remount,size=300m /data");
  }

  private void theOldestSegmentsAreGivenUp() throws Exception {
    TopicPartition logs = fill("logs");

    inventory
        .set(TOPICS + "/logs/properties/retention.bytes", "100000000")
        .set(TOPICS + "/logs/accept", "[retention.bytes/100000000]");
    assertThat(run(2, "plan")).contains("beyond the retention of logs");
    run(0, "install");

    // A segment has 39 messages, the limit is 200, and the disk had more than 550.
    long end = offset(logs, OffsetSpec.latest());
    assertThat(end).isGreaterThan(550);
    assertThat(end - offset(logs, OffsetSpec.earliest())).isBetween(200L, 239L);
  }

  /** Writes to a partition on the small disk until the broker takes its directory offline. */
  private TopicPartition fill(String topic) {
    String directory = lab.asRoot("node1", "cd /data/2; ls -d " + topic + "-? | head -n 1").strip();
    int number = Integer.parseInt(directory.substring(topic.length() + 1));
    try (var producer =
        new KafkaProducer<>(client, new ByteArraySerializer(), new ByteArraySerializer())) {
      assertThatThrownBy(
              () -> {
                for (int sent = 0; sent < 1000; sent++) {
                  producer.send(new ProducerRecord<>(topic, number, null, new byte[500_000])).get();
                }
              })
          .isInstanceOf(ExecutionException.class);
    }
    return new TopicPartition(topic, number);
  }

  private long offset(TopicPartition partition, OffsetSpec which) throws Exception {
    try (Admin admin = Admin.create(client)) {
      return admin.listOffsets(Map.of(partition, which)).partitionResult(partition).get().offset();
    }
  }

  private String run(int exit, String... arguments) {
    CommandOutput output =
        Groundwork.run(
            Stream.concat(Stream.of(arguments), Stream.of("-i", inventory.write().toString()))
                .toArray(String[]::new));
    System.out.println(output.out());
    return output.expectExit(exit).out();
  }
}
