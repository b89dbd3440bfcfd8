package io.groundwork.controller.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.load.KafkaLoad;
import io.groundwork.controller.load.LoadReport;
import io.groundwork.controller.load.LoadSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;

/**
 * The edits of a migration, and contents that a test follows through it with Kafka's own client.
 */
public final class Migrations {
  /** One run has up to two rolling restarts of the brokers, and starts the controllers. */
  public static final Duration LIMIT = Duration.ofMinutes(12);

  private static final int PARTITIONS = 6;
  private static final String GROUP = "readers";
  private static final String RETENTION = "retention.ms";

  private Migrations() {}

  /** Gives every host a controller, and sets kafka.metadata. */
  public static HostsYaml withControllers(HostsYaml inventory, String metadata) {
    int id = 3000;
    for (String host : inventory.hosts()) {
      inventory.set("/hosts/" + host + "/roles", "[zookeeper, kafka, kafka-controller]");
      inventory.set("/hosts/" + host + "/kafka-controller/id", String.valueOf(id++));
    }
    return inventory
        .set("/components/kafka-controller/heap", "256m")
        .set("/components/kafka/metadata", metadata);
  }

  /** Sets the lab's Kafka 4, and takes ZooKeeper out. */
  public static HostsYaml withKafka4(HostsYaml inventory, Lab lab) {
    for (String setting : List.of("version", "archive", "sha512")) {
      inventory.set(
          "/components/kafka/" + setting,
          lab.kafka4Inventory().get("/components/kafka/" + setting));
    }
    for (String host : inventory.hosts()) {
      inventory
          .set("/hosts/" + host + "/roles", "[kafka, kafka-controller]")
          .remove("/hosts/" + host + "/zookeeper");
    }
    return inventory
        .remove("/components/zookeeper")
        .remove("/components/kafka/metadata")
        .remove("/components/kafka/properties/zookeeper.session.timeout.ms");
  }

  public static RunningCommand start(HostsYaml inventory) {
    return Groundwork.start("install", "-i", inventory.write().toString(), "--output", "json");
  }

  public static CommandOutput install(HostsYaml inventory) {
    return start(inventory).await(LIMIT);
  }

  /** Makes a change while clients work. They must get no error, and no message twice. */
  public static LoadReport underLoad(
      Lab lab, Map<String, Object> connection, String topic, Callable<CommandOutput> change)
      throws Exception {
    LoadSettings settings = new LoadSettings(topic, PARTITIONS, 20, 100, Duration.ofMinutes(15));
    try (KafkaLoad load = KafkaLoad.start(connection, settings)) {
      Instant start = Instant.now();
      change.call().expectExit(0);
      long seconds = Duration.between(start, Instant.now()).toSeconds();
      LoadReport report = lab.end(load, topic + " in " + seconds + " s");
      assertThat(report.duplicates()).as(report.toString()).isZero();
      assertThat(report.refused()).as(report.toString()).isZero();
      return report;
    }
  }

  /** Returns the settings of a client of three brokers without encryption. */
  public static Map<String, Object> connection(Lab lab) {
    return Map.of("bootstrap.servers", String.join(",", lab.brokers()));
  }

  /** Returns the state of ZooKeeper's unit on a host that must still have its data. */
  public static String zooKeeperState(Lab lab, String node) {
    return lab.asRoot(
        node, "test -d /var/lib/zookeeper/version-2; systemctl is-active zookeeper || true");
  }

  /** Returns the names of the gates that have passed in a run. */
  public static List<String> passed(CommandOutput run) {
    return run.events("gate").stream()
        .filter(gate -> gate.path("verdict").asString("").equals("pass"))
        .map(gate -> gate.path("gate").asString(""))
        .toList();
  }

  /** Stores a setting and a group's offset for a topic, and a quota. */
  public static void addContents(Admin admin, String topic)
      throws ExecutionException, InterruptedException {
    AlterConfigOp retention =
        new AlterConfigOp(new ConfigEntry(RETENTION, "987654321"), AlterConfigOp.OpType.SET);
    admin.incrementalAlterConfigs(Map.of(resource(topic), List.of(retention))).all().get();
    ClientQuotaEntity client = new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, "batch"));
    admin
        .alterClientQuotas(
            List.of(
                new ClientQuotaAlteration(
                    client, List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1e6)))))
        .all()
        .get();
    admin
        .alterConsumerGroupOffsets(
            GROUP, Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(1)))
        .all()
        .get();
  }

  /** Describes the id and the replicas of a topic. */
  public static String identity(Admin admin, String topic)
      throws ExecutionException, InterruptedException {
    TopicDescription described =
        admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic);
    return described.topicId()
        + " "
        + described.partitions().stream()
            .map(each -> each.replicas().stream().map(node -> node.id()).toList())
            .toList();
  }

  /** Checks that the cluster has what {@link #addContents} has stored. */
  public static void assertContents(Admin admin, String topic)
      throws ExecutionException, InterruptedException {
    assertThat(setting(admin, topic, RETENTION)).isEqualTo("987654321");
    assertThat(admin.describeClientQuotas(ClientQuotaFilter.all()).entities().get().values())
        .containsExactly(Map.of("producer_byte_rate", 1e6));
    assertThat(
            admin
                .listConsumerGroupOffsets(GROUP)
                .partitionsToOffsetAndMetadata()
                .get()
                .get(new TopicPartition(topic, 0))
                .offset())
        .isOne();
  }

  /** Returns how many messages the topic of a load has. */
  public static int messages(Admin admin, String topic)
      throws ExecutionException, InterruptedException {
    Map<TopicPartition, OffsetSpec> ends = new HashMap<>();
    for (int partition = 0; partition < PARTITIONS; partition++) {
      ends.put(new TopicPartition(topic, partition), OffsetSpec.latest());
    }
    return admin.listOffsets(ends).all().get().values().stream()
        .mapToInt(end -> (int) end.offset())
        .sum();
  }

  /** Returns the value that is in force for a topic. */
  public static String setting(Admin admin, String topic, String name)
      throws ExecutionException, InterruptedException {
    return admin
        .describeConfigs(List.of(resource(topic)))
        .all()
        .get()
        .get(resource(topic))
        .get(name)
        .value();
  }

  private static ConfigResource resource(String topic) {
    return new ConfigResource(ConfigResource.Type.TOPIC, topic);
  }
}
