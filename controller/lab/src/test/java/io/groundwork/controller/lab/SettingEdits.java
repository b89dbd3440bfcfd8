package io.groundwork.controller.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.load.LostMessagesError;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Applies edited inventories to the lab's running cluster, and reads what its clients get. */
public record SettingEdits(Lab lab) {
  private static final int SECONDS = 120;

  /** Expects that install carries the inventory out, and leaves nothing to do. */
  public void carryOut(HostsYaml inventory) {
    Groundwork.install(inventory).expectExit(0);
    Groundwork.run("plan", "-i", inventory.write().toString()).expectExit(0);
  }

  /** Expects that install changes nothing, and returns its errors as "check: seen do". */
  public String refusal(HostsYaml inventory) {
    CommandOutput refused = Groundwork.install(inventory).expectExit(3);
    assertThat(refused.changedResources()).isEmpty();
    return findings(refused, "error");
  }

  /** Returns the findings of a level, one in each line. */
  public static String findings(CommandOutput output, String level) {
    return output.events("finding").stream()
        .filter(each -> each.path("level").asString("").equals(level))
        .map(each ->
            each.path("check").asString("")
                + ": "
                + each.path("seen").asString("")
                + " "
                + each.path("do").asString(""))
        .collect(Collectors.joining("\n"));
  }

  public void stop(HostsYaml inventory) {
    Groundwork.run("stop", "-i", inventory.write().toString()).expectExit(0);
  }

  /**
   * Creates a topic of four partitions with 400 messages, whose only replicas are on one broker.
   */
  public static void fill(String bootstrap, String topic, int broker) throws Exception {
    List<Integer> only = List.of(broker);
    try (Admin admin = admin(bootstrap)) {
      admin
          .createTopics(List.of(new NewTopic(topic, Map.of(0, only, 1, only, 2, only, 3, only))))
          .all()
          .get(SECONDS, TimeUnit.SECONDS);
    }
    Map<String, Object> settings = Map.of("bootstrap.servers", bootstrap, "acks", "1");
    try (KafkaProducer<byte[], byte[]> producer =
        new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
      for (int i = 0; i < 400; i++) {
        producer
            .send(new ProducerRecord<>(topic, i % 4, null, new byte[10_000]))
            .get(SECONDS, TimeUnit.SECONDS);
      }
    }
  }

  /** Returns the number of messages that a consumer reads from a topic. */
  public static int messages(String bootstrap, String topic) {
    Map<String, Object> settings = Map.of("bootstrap.servers", bootstrap);
    try (KafkaConsumer<byte[], byte[]> consumer =
        new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
      List<TopicPartition> partitions =
          consumer.partitionsFor(topic).stream()
              .map(each -> new TopicPartition(topic, each.partition()))
              .toList();
      consumer.assign(partitions);
      consumer.seekToBeginning(partitions);
      Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
      Instant limit = Instant.now().plusSeconds(SECONDS);
      int count = 0;
      while (partitions.stream().anyMatch(each -> consumer.position(each) < ends.get(each))) {
        assertThat(Instant.now()).as("reading " + topic).isBefore(limit);
        count += consumer.poll(Duration.ofMillis(200)).count();
      }
      return count;
    }
  }

  /** Checks that a topic still has this many messages. */
  public static void assertMessages(String bootstrap, String topic, int expected) {
    int found = messages(bootstrap, topic);
    LostMessagesError.throwIfAny(expected - found, topic + " had " + expected);
    assertThat(found).as(topic).isEqualTo(expected);
  }

  public static Admin admin(String bootstrap) {
    return Admin.create(Map.of("bootstrap.servers", bootstrap));
  }
}
