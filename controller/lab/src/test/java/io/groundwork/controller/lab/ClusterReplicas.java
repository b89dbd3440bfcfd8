package io.groundwork.controller.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Creates and reads the replicas and throttles of the lab's cluster, with Kafka's own client. */
public final class ClusterReplicas implements AutoCloseable {
  static final int MESSAGE_BYTES = 10_000;

  private static final Duration LIMIT = Duration.ofMinutes(4);

  public final Admin admin;
  private final String bootstrap;

  public ClusterReplicas(Lab lab) {
    bootstrap = String.join(",", lab.brokers());
    admin = SettingEdits.admin(bootstrap);
  }

  /** Creates a topic whose only replicas are on one broker, with this many messages in each. */
  public void fill(String topic, int broker, int... messages) throws Exception {
    Map<Integer, List<Integer>> assignment = new HashMap<>();
    for (int partition = 0; partition < messages.length; partition++) {
      assignment.put(partition, List.of(broker));
    }
    get(admin.createTopics(List.of(new NewTopic(topic, assignment))).all());
    append(topic, messages);
  }

  /** Adds messages to each partition of a topic. */
  public void append(String topic, int... messages) throws Exception {
    Map<String, Object> settings =
        Map.of(
            "bootstrap.servers",
            bootstrap,
            "max.in.flight.requests.per.connection",
            1,
            "batch.size",
            200_000);
    try (KafkaProducer<byte[], byte[]> producer =
        new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
      List<Future<?>> sent = new ArrayList<>();
      for (int partition = 0; partition < messages.length; partition++) {
        for (int i = 0; i < messages[partition]; i++) {
          sent.add(
              producer.send(new ProducerRecord<>(topic, partition, null, new byte[MESSAGE_BYTES])));
        }
      }
      for (Future<?> each : sent) {
        get(each);
      }
    }
  }

  public void assertMessages(String topic, int expected) {
    SettingEdits.assertMessages(bootstrap, topic, expected);
  }

  /** Returns the brokers that are in sync for each partition of a topic. */
  public List<List<Integer>> inSync(String topic) throws Exception {
    return get(admin.describeTopics(List.of(topic)).allTopicNames())
        .get(topic)
        .partitions()
        .stream()
        .map(partition -> partition.isr().stream().map(Node::id).toList())
        .toList();
  }

  /** Returns the names of the partitions in each log directory of a broker. */
  public Map<String, List<String>> directories(int broker) throws Exception {
    Map<String, List<String>> names = new TreeMap<>();
    get(admin.describeLogDirs(List.of(broker)).allDescriptions())
        .get(broker)
        .forEach((path, directory) ->
            names.put(
                path, directory.replicaInfos().keySet().stream().map(String::valueOf).toList()));
    return names;
  }

  /** Returns the throttles of the live brokers, and a topic's settings, as "OWNER NAME=VALUE". */
  public List<String> settings(String topic) throws Exception {
    List<ConfigResource> resources = new ArrayList<>(List.of(topic(topic)));
    get(admin.describeCluster().nodes()).forEach(node -> resources.add(broker(node.id())));
    List<String> settings = new ArrayList<>();
    get(admin.describeConfigs(resources).all())
        .forEach((owner, config) ->
            config.entries().stream()
                .filter(entry ->
                    entry.source() == ConfigEntry.ConfigSource.DYNAMIC_BROKER_CONFIG
                        || entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)
                .forEach(e -> settings.add(owner.name() + " " + e.name() + "=" + e.value())));
    return settings;
  }

  public void set(ConfigResource owner, String name, String value) throws Exception {
    AlterConfigOp set = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
    get(admin.incrementalAlterConfigs(Map.of(owner, List.of(set))).all());
  }

  public static ConfigResource broker(int id) {
    return new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(id));
  }

  public static ConfigResource topic(String name) {
    return new ConfigResource(ConfigResource.Type.TOPIC, name);
  }

  /** Starts an install whose moves are slow, and kills it as soon as the condition holds. */
  public static void killInstall(HostsYaml inventory, Callable<Boolean> isUnderWay)
      throws Exception {
    RunningCommand install =
        Groundwork.start("install", "-i", inventory.write().toString(), "--throttle", "100kB/s");
    try {
      Instant limit = Instant.now().plus(LIMIT);
      do {
        assertThat(install.endsWithin(Duration.ofMillis(500))).as(install.outputSoFar()).isFalse();
        assertThat(Instant.now()).as(install.outputSoFar()).isBefore(limit);
      } while (!isUnderWay.call());
    } finally {
      install.kill();
      System.out.println(install.await(LIMIT).out());
    }
  }

  public static <T> T get(Future<T> future) throws Exception {
    return future.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
  }

  @Override
  public void close() {
    admin.close();
  }
}
