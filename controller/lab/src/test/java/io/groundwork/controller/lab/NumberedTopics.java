package io.groundwork.controller.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.load.LostMessagesError;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Writes and reads numbered messages in one cluster, in the first partition of each topic. */
public final class NumberedTopics {
  private static final Duration PATIENCE = Duration.ofSeconds(90);
  private static final byte[] HEADER = {0, -1, 7};
  private static final int TRANSACTION = 5000;

  private final Map<String, Object> client;

  /** The offset of each committed message that was written, by topic and number. */
  private final Map<String, List<Long>> offsets = new ConcurrentHashMap<>();

  public NumberedTopics(Map<String, Object> client) {
    this.client = client;
  }

  /** Returns the settings of its clients, with some more. */
  public Map<String, Object> with(Map<String, Object> more) {
    Map<String, Object> settings = new HashMap<>(client);
    settings.put("enable.metrics.push", false);
    settings.putAll(more);
    return settings;
  }

  public void create(String topic, Map<String, String> settings)
      throws ExecutionException, InterruptedException {
    try (Admin admin = Admin.create(client)) {
      admin
          .createTopics(
              List.of(new NewTopic(topic, Optional.of(2), Optional.empty()).configs(settings)))
          .all()
          .get();
    }
    offsets.put(topic, new ArrayList<>());
  }

  public void delete(String topic) throws ExecutionException, InterruptedException {
    try (Admin admin = Admin.create(client)) {
      admin.deleteTopics(List.of(topic)).all().get();
    }
  }

  /** Returns the number of the next message. */
  public int written(String topic) {
    return offsets(topic).size();
  }

  private List<Long> offsets(String topic) {
    return offsets.computeIfAbsent(topic, name -> new ArrayList<>());
  }

  /** Writes the next messages, whose timestamps lie this far back. */
  public void write(String topic, int count, Duration age)
      throws ExecutionException, InterruptedException {
    try (var producer = producer(Map.of())) {
      send(producer, topic, count, age);
    }
  }

  /**
   * Writes a message of 3 MB, which a topic's default limit accepts only because it is compressed.
   */
  public void writeCompressed(String topic) throws ExecutionException, InterruptedException {
    try (var producer = producer(Map.of("compression.type", "gzip", "max.request.size", 4 << 20))) {
      producer.send(new ProducerRecord<>(topic, 0, "large", "0".repeat(3_000_000))).get();
    }
  }

  /** Writes the next messages in transactions. An aborted one follows each, also the last. */
  public void writeInTransactions(String topic, int count)
      throws ExecutionException, InterruptedException {
    try (var producer = producer(Map.of("transactional.id", topic))) {
      producer.initTransactions();
      for (int left = count; left > 0; left -= TRANSACTION) {
        producer.beginTransaction();
        send(producer, topic, Math.min(left, TRANSACTION), Duration.ZERO);
        producer.commitTransaction();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(topic, 0, "key", "-1")).get();
        producer.abortTransaction();
      }
    }
  }

  KafkaProducer<String, String> producer(Map<String, Object> more) {
    return new KafkaProducer<>(with(more), new StringSerializer(), new StringSerializer());
  }

  private void send(KafkaProducer<String, String> producer, String topic, int count, Duration age)
      throws ExecutionException, InterruptedException {
    List<Future<RecordMetadata>> sent = new ArrayList<>();
    for (int number = written(topic); sent.size() < count; number++) {
      var message =
          new ProducerRecord<>(
              topic,
              0,
              System.currentTimeMillis() - age.toMillis(),
              "key" + number % 7,
              Integer.toString(number));
      message.headers().add("trace", HEADER);
      sent.add(producer.send(message));
    }
    for (Future<RecordMetadata> each : sent) {
      offsets(topic).add(each.get().offset());
    }
  }

  private long offset(String topic, int number) {
    List<Long> all = offsets(topic);
    return number < all.size() ? all.get(number) : all.get(all.size() - 1) + 1;
  }

  /** Deletes the messages before a number, as retention does. */
  public void expire(String topic, int number) throws ExecutionException, InterruptedException {
    deleteBefore(topic, offset(topic, number));
  }

  /** Does the same by offset, for messages that another client has written. */
  public void deleteBefore(String topic, long offset)
      throws ExecutionException, InterruptedException {
    try (Admin admin = Admin.create(client)) {
      admin
          .deleteRecords(Map.of(new TopicPartition(topic, 0), RecordsToDelete.beforeOffset(offset)))
          .all()
          .get();
    }
  }

  /** Commits what a group commits that has read all messages before a number. */
  public void commit(String group, String topic, int number)
      throws ExecutionException, InterruptedException {
    try (Admin admin = Admin.create(client)) {
      admin
          .alterConsumerGroupOffsets(
              group,
              Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(offset(topic, number))))
          .all()
          .get();
    }
  }

  /**
   * Returns a member of a group. It reads and commits nothing, and stays a member until it is
   * closed.
   */
  public KafkaConsumer<String, String> join(String group, String topic) {
    KafkaConsumer<String, String> consumer = consumer(group);
    consumer.subscribe(
        List.of(topic),
        new ConsumerRebalanceListener() {
          @Override
          public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            consumer.pause(partitions);
          }

          @Override
          public void onPartitionsRevoked(Collection<TopicPartition> partitions) {}
        });
    Instant end = Instant.now().plus(PATIENCE);
    while (consumer.assignment().isEmpty()) {
      var _ = consumer.poll(Duration.ofMillis(200));
      assertThat(Instant.now()).as("the time to join " + group).isBefore(end);
    }
    return consumer;
  }

  /** It would also get aborted messages. */
  private KafkaConsumer<String, String> consumer(String group) {
    return new KafkaConsumer<>(
        with(Map.of("group.id", group, "enable.auto.commit", false, "auto.offset.reset", "latest")),
        new StringDeserializer(),
        new StringDeserializer());
  }

  /**
   * Returns the numbers that a group gets from its committed offset to the end, without committing.
   */
  public List<Integer> unread(String group, String topic) {
    TopicPartition partition = new TopicPartition(topic, 0);
    List<Integer> numbers = new ArrayList<>();
    try (KafkaConsumer<String, String> consumer = consumer(group)) {
      consumer.assign(List.of(partition));
      assertThat(consumer.committed(Set.of(partition)).get(partition))
          .as("the offset of " + group)
          .isNotNull();
      long last = Objects.requireNonNull(consumer.endOffsets(List.of(partition)).get(partition));
      Instant end = Instant.now().plus(PATIENCE);
      while (consumer.position(partition) < last) {
        for (ConsumerRecord<String, String> message : consumer.poll(Duration.ofMillis(200))) {
          assertThat(message.headers().lastHeader("trace").value()).isEqualTo(HEADER);
          numbers.add(Integer.valueOf(message.value()));
        }
        assertThat(Instant.now()).as("the time to read " + topic).isBefore(end);
      }
    }
    return numbers;
  }

  /**
   * Requires that a group gets all these numbers, and returns how many further messages it gets.
   */
  public int repeats(String group, String topic, int from, int to) {
    List<Integer> numbers = unread(group, topic);
    Set<Integer> distinct = new HashSet<>(numbers);
    LostMessagesError.throwIfAny(
        IntStream.range(from, to).filter(number -> !distinct.contains(number)).count(),
        group
            + " must get "
            + from
            + " to "
            + (to - 1)
            + ", and gets "
            + numbers.size()
            + " messages from "
            + numbers.stream().findFirst());
    return numbers.size() - (to - from);
  }
}
