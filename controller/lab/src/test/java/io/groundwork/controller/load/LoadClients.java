package io.groundwork.controller.load;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Creates Kafka clients with the settings that careful applications use. All other settings are
 * Kafka's defaults.
 *
 * @param connection addresses and login
 */
record LoadClients(Map<String, Object> connection, LoadSettings settings) {
  private static final short REPLICAS = 3;
  private static final long LIMIT_MILLIS = 60_000;

  /** Creates the topic and waits until every replica is in sync. */
  void createTopic() throws InterruptedException {
    try (Admin admin = Admin.create(common())) {
      NewTopic topic = new NewTopic(settings.topic(), settings.partitions(), REPLICAS);
      admin.createTopics(List.of(topic.configs(Map.of("min.insync.replicas", "2")))).all().get();
      long end = System.nanoTime() + LIMIT_MILLIS * 1_000_000;
      while (!inSync(admin)) {
        if (System.nanoTime() > end) {
          throw new IllegalStateException(settings.topic() + " does not get in sync");
        }
        Thread.sleep(100);
      }
    } catch (ExecutionException e) {
      throw new IllegalStateException("the load's topic cannot be made", e);
    }
  }

  private boolean inSync(Admin admin) throws InterruptedException {
    try {
      TopicDescription seen =
          admin
              .describeTopics(List.of(settings.topic()))
              .allTopicNames()
              .get()
              .get(settings.topic());
      return seen.partitions().size() == settings.partitions()
          && seen.partitions().stream()
              .allMatch(p -> p.leader() != null && p.isr().size() == REPLICAS);
    } catch (ExecutionException e) {
      return false; // a new topic becomes known to one broker after the other
    }
  }

  /**
   * Creates an idempotent producer with acks=all. These are Kafka's defaults, set explicitly
   * because the tests depend on them.
   */
  KafkaProducer<byte[], byte[]> producer() {
    Map<String, Object> settings = common();
    settings.put("acks", "all");
    settings.put("enable.idempotence", true);
    // Fewer requests for the same messages, since brokers and load share the machine's few cores.
    // A measured pause includes this time.
    settings.put("linger.ms", 200);
    settings.put("key.serializer", ByteArraySerializer.class);
    settings.put("value.serializer", ByteArraySerializer.class);
    return new KafkaProducer<>(settings);
  }

  /** Creates a consumer that reads every partition from its beginning. */
  KafkaConsumer<byte[], byte[]> consumer() {
    Map<String, Object> settings = common();
    settings.put("enable.auto.commit", false);
    settings.put("auto.offset.reset", "earliest");
    settings.put("key.deserializer", ByteArrayDeserializer.class);
    settings.put("value.deserializer", ByteArrayDeserializer.class);
    KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(settings);
    consumer.assign(partitions());
    return consumer;
  }

  List<TopicPartition> partitions() {
    return IntStream.range(0, settings.partitions())
        .mapToObj(partition -> new TopicPartition(settings.topic(), partition))
        .toList();
  }

  /** Creates a message that contains this number. */
  byte[] message(int number) {
    return ByteBuffer.allocate(settings.bytes()).putInt(number).array();
  }

  /** Returns the number in a message. */
  static int number(byte[] message) {
    return ByteBuffer.wrap(message).getInt();
  }

  private Map<String, Object> common() {
    Map<String, Object> settings = new HashMap<>(connection);
    settings.put("client.id", "load");
    settings.put("auto.include.jmx.reporter", false);
    settings.put("enable.metrics.push", false);
    return settings;
  }
}
