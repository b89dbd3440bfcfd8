package io.groundwork.controller.explorer;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Sends numbered messages and commits consumer offsets until it is closed. Unlike the load of the
 * lab tests, it outlasts a cluster that stops or changes its ports: only what is acknowledged
 * counts. Each instance has its own group, so no later commit hides a lost offset.
 */
final class Traffic implements AutoCloseable {
  private static final Duration PAUSE = Duration.ofMillis(250);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(3);

  private final Ledger ledger;
  private final CompletableFuture<Void> work;
  private volatile boolean isOpen = true;

  Traffic(Map<String, Object> connection, Ledger ledger, List<String> topics) {
    this.ledger = ledger;
    work =
        CompletableFuture.runAsync(
            () -> run(connection, topics), task -> new Thread(task, "traffic").start());
  }

  /** Writes messages of this age, and commits an offset among them. The cluster must serve. */
  static void fill(Map<String, Object> connection, Ledger ledger, String topic, Duration age) {
    Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
    try (var producer =
        new KafkaProducer<>(connection, new StringSerializer(), new StringSerializer())) {
      for (int i = 0; i < 12; i++) {
        String number = ledger.nextNumber();
        var stored =
            KafkaView.await(
                producer.send(
                    new ProducerRecord<>(
                        topic, null, Instant.now().minus(age).toEpochMilli(), number, number)));
        TopicPartition partition = new TopicPartition(topic, stored.partition());
        ledger.acknowledge(new Ledger.Message(partition, number));
        offsets.putIfAbsent(partition, new OffsetAndMetadata(stored.offset() + 1));
      }
    }
    String group = "readers-" + ledger.nextNumber();
    try (KafkaView kafka = new KafkaView(connection)) {
      kafka.commit(group, offsets);
    }
    record(ledger, group, offsets);
  }

  private void run(Map<String, Object> connection, List<String> topics) {
    String group = "readers-" + ledger.nextNumber();
    Map<String, Object> settings = new HashMap<>(connection);
    settings.putAll(Map.of("group.id", group, "max.block.ms", 1000, "max.poll.records", 20));
    var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    var consumer =
        new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    Set<String> errors = new TreeSet<>();
    try {
      consumer.assign(topics.stream().map(topic -> new TopicPartition(topic, 0)).toList());
      while (isOpen) {
        try {
          topics.forEach(topic -> send(producer, topic));
          Map<TopicPartition, OffsetAndMetadata> offsets =
              consumer.poll(Duration.ofMillis(50)).nextOffsets();
          if (!offsets.isEmpty()) {
            consumer.commitSync(offsets, Duration.ofSeconds(2));
            record(ledger, group, offsets);
          }
        } catch (KafkaException e) {
          if (errors.add(e.getClass().getName())) {
            System.out.println("    the load goes on after " + e);
          }
        }
        LockSupport.parkNanos(PAUSE.toNanos());
      }
    } finally {
      producer.close(CLOSE_TIMEOUT);
      try {
        consumer.close(CloseOptions.timeout(CLOSE_TIMEOUT));
      } catch (KafkaException e) {
        // A refused login is thrown here again. The checks after the step judge it.
        System.out.println("    the load ends with " + e.getCause());
      }
    }
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The callback records the outcome.
  private void send(KafkaProducer<String, String> producer, String topic) {
    String number = ledger.nextNumber();
    producer.send(
        new ProducerRecord<>(topic, number, number),
        (stored, refusal) -> {
          if (refusal == null) {
            ledger.acknowledge(
                new Ledger.Message(new TopicPartition(topic, stored.partition()), number));
          }
        });
  }

  private static void record(
      Ledger ledger, String group, Map<TopicPartition, OffsetAndMetadata> offsets) {
    offsets.forEach(
        (partition, offset) -> ledger.commit(new Ledger.Reader(group, partition), offset.offset()));
  }

  @Override
  public void close() {
    isOpen = false;
    work.join();
  }
}
