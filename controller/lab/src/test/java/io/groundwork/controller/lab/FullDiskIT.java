package io.groundwork.controller.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.controller.fixture.HostsYaml;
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

/** Takes the ways out of a full disk that docs/runbook-disk.md shows, on a cluster of one host. */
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

    run(0, "verify");
  }

  private void aTopicIsGivenUp() {
    TopicPartition junk = fill("junk");
    anEnlargedDiskIsNotBlamed();

    assertThat(run(3, "install")).contains("the disk is full", "docs/runbook-disk.md");
    lab.asRoot("node1", "systemctl stop kafka; cd /data/2/" + junk + " && rm 0*");
    run(0, "install");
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

    lab.asRoot(
        "node1",
        """
        systemctl stop kafka
        du -sm /data/2/*-* | sort -n | tail -n 3
        cd /data/2/%s && for log in $(ls *.log | head -n -1 | head -n 3); do rm "${log%%.log}".*; done
        """
            .formatted(logs));
    run(0, "install");

    // A segment has 39 messages, and the disk had more than 550.
    assertThat(offset(logs, OffsetSpec.earliest())).isEqualTo(3 * 39);
    assertThat(offset(logs, OffsetSpec.latest())).isGreaterThan(550);
    inventory
        .set(TOPICS + "/logs/properties/retention.bytes", "100000000")
        .set(TOPICS + "/logs/accept", "[retention.bytes/100000000]");
    run(0, "install");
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
