import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * The Kafka clients of the benchmarks: they fill a cluster, write to it while it changes, and count
 * what it has kept. Arguments: the brokers, the name of one of the methods below, and its own.
 */
public final class Clients {
  private static final int PARTITIONS_OF_TOPIC = 50;
  private static final int MESSAGES_OF_PARTITION = 10;
  private static final int GROUPS = 40;
  private static final int MESSAGE_BYTES = 1000;
  private static final int PATIENCE_MILLIS = 300_000;

  private final String brokers;

  private Clients(String brokers) {
    this.brokers = brokers;
  }

  public static void main(String[] words) throws Exception {
    Clients clients = new Clients(words[0]);
    switch (words[1]) {
      case "fill" -> clients.fill(Integer.parseInt(words[2]), Integer.parseInt(words[3]));
      case "count" -> clients.count(Integer.parseInt(words[2]));
      case "store" -> clients.store(words[2], Integer.parseInt(words[3]));
      case "write" -> clients.write(words[2], Integer.parseInt(words[3]));
      default -> throw new IllegalArgumentException("there is no client " + words[1]);
    }
  }

  /**
   * Grows the cluster from one number of partitions to another, with messages and an offset of each
   * group in each partition. Every tenth topic has three replicas, the others have one.
   */
  private void fill(int from, int to) throws Exception {
    try (Admin admin = admin();
        KafkaProducer<byte[], byte[]> producer = producer()) {
      for (int first = from; first < to; first += 10 * PARTITIONS_OF_TOPIC) {
        List<TopicPartition> added = partitions(first, first + 10 * PARTITIONS_OF_TOPIC);
        List<NewTopic> topics = new ArrayList<>();
        for (String name : added.stream().map(TopicPartition::topic).distinct().toList()) {
          topics.add(new NewTopic(name, PARTITIONS_OF_TOPIC, (short) (name.endsWith("0") ? 3 : 1)));
        }
        admin.createTopics(topics).all().get();
        // One round at a time: a partition that has just been created may refuse its first batch.
        for (int count : new int[] {1, MESSAGES_OF_PARTITION - 1}) {
          List<Future<RecordMetadata>> sent = new ArrayList<>();
          for (TopicPartition each : added) {
            for (int i = 0; i < count; i++) {
              sent.add(
                  producer.send(
                      new ProducerRecord<>(each.topic(), each.partition(), null, new byte[10])));
            }
          }
          for (Future<RecordMetadata> each : sent) {
            each.get();
          }
        }
      }
      for (int group = 0; group < GROUPS; group++) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        for (TopicPartition each : partitions(from, to)) {
          offsets.put(each, new OffsetAndMetadata(offset(group, each)));
        }
        admin.alterConsumerGroupOffsets("group-" + group, offsets).all().get();
      }
    }
  }

  /** Prints the number of offsets and messages that {@link #fill} has left. Fails if one is lost. */
  private void count(int size) throws Exception {
    List<TopicPartition> partitions = partitions(0, size);
    int offsets = 0;
    try (Admin admin = admin()) {
      for (int group = 0; group < GROUPS; group++) {
        Map<TopicPartition, OffsetAndMetadata> committed =
            admin.listConsumerGroupOffsets("group-" + group).partitionsToOffsetAndMetadata().get();
        for (TopicPartition each : partitions) {
          OffsetAndMetadata found = committed.get(each);
          offsets += found != null && found.offset() == offset(group, each) ? 1 : 0;
        }
      }
    }
    AtomicInteger messages = new AtomicInteger();
    try (KafkaConsumer<byte[], byte[]> consumer = consumer()) {
      read(consumer, consumer.beginningOffsets(partitions), message -> messages.incrementAndGet());
    }
    require(offsets == GROUPS * size, "only " + offsets + " offsets are left");
    require(messages.get() == MESSAGES_OF_PARTITION * size, messages + " messages are left");
    System.out.println(offsets + " " + messages);
  }

  /** Writes megabytes to a topic, as fast as it takes them. */
  private void store(String topic, int megabytes) {
    AtomicInteger refused = new AtomicInteger();
    byte[] message = new byte[500_000];
    try (KafkaProducer<byte[], byte[]> producer = producer()) {
      int partitions = producer.partitionsFor(topic).size();
      for (int i = 0; i < megabytes * 2; i++) {
        producer.send(
            new ProducerRecord<>(topic, i % partitions, null, message),
            (stored, error) -> refused.addAndGet(error == null ? 0 : 1));
      }
    }
    require(refused.get() == 0, refused + " messages were refused");
  }

  /**
   * Writes numbered messages of 1 kB at a rate per second until standard input ends, and reads them
   * back. Prints a line when it begins, then their number. Fails if one is refused or lost.
   */
  private void write(String topic, int rate) {
    CompletableFuture<Void> end = CompletableFuture.runAsync(Clients::awaitEndOfInput);
    AtomicInteger refused = new AtomicInteger();
    BitSet found = new BitSet();
    int sent = 0;
    try (KafkaConsumer<byte[], byte[]> consumer = consumer()) {
      Map<TopicPartition, Long> starts =
          consumer.endOffsets(
              consumer.partitionsFor(topic).stream()
                  .map(each -> new TopicPartition(topic, each.partition()))
                  .toList());
      System.out.println("writing");
      try (KafkaProducer<byte[], byte[]> producer = producer()) {
        for (long began = System.nanoTime(); !end.isDone(); sent++) {
          byte[] message = ByteBuffer.allocate(MESSAGE_BYTES).putInt(sent).array();
          producer.send(
              new ProducerRecord<>(topic, sent % starts.size(), null, message),
              (stored, error) -> refused.addAndGet(error == null ? 0 : 1));
          LockSupport.parkNanos(began + sent * 1_000_000_000L / rate - System.nanoTime());
        }
      }
      read(consumer, starts, message -> found.set(ByteBuffer.wrap(message.value()).getInt()));
    }
    require(refused.get() == 0, refused + " of " + sent + " messages were refused");
    require(found.cardinality() == sent, found.cardinality() + " of " + sent + " messages are left");
    System.out.println(sent);
  }

  private static void awaitEndOfInput() {
    try {
      System.in.transferTo(OutputStream.nullOutputStream());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Reads partitions from these offsets to their ends. */
  private static void read(
      KafkaConsumer<byte[], byte[]> consumer,
      Map<TopicPartition, Long> starts,
      Consumer<ConsumerRecord<byte[], byte[]>> reader) {
    Collection<TopicPartition> partitions = starts.keySet();
    consumer.assign(partitions);
    starts.forEach(consumer::seek);
    Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
    long limit = System.currentTimeMillis() + PATIENCE_MILLIS;
    while (partitions.stream().anyMatch(each -> consumer.position(each) < ends.get(each))) {
      require(System.currentTimeMillis() < limit, "the messages cannot be read");
      consumer.poll(Duration.ofSeconds(1)).forEach(reader);
    }
  }

  private static List<TopicPartition> partitions(int from, int to) {
    List<TopicPartition> partitions = new ArrayList<>();
    for (int i = from; i < to; i++) {
      partitions.add(
          new TopicPartition("bench-" + i / PARTITIONS_OF_TOPIC, i % PARTITIONS_OF_TOPIC));
    }
    return partitions;
  }

  private static long offset(int group, TopicPartition partition) {
    return (group + partition.partition()) % MESSAGES_OF_PARTITION;
  }

  private static void require(boolean condition, String otherwise) {
    if (!condition) {
      System.err.println("bench: " + otherwise);
      System.exit(1);
    }
  }

  private Admin admin() {
    return Admin.create(settings());
  }

  private KafkaProducer<byte[], byte[]> producer() {
    Map<String, Object> settings = settings();
    settings.putAll(Map.of("acks", "all", "linger.ms", 100, "delivery.timeout.ms", PATIENCE_MILLIS));
    return new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
  }

  private KafkaConsumer<byte[], byte[]> consumer() {
    Map<String, Object> settings = settings();
    settings.putAll(Map.of("max.poll.records", 100_000, "auto.offset.reset", "none"));
    return new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
  }

  private Map<String, Object> settings() {
    return new HashMap<>(
        Map.of("bootstrap.servers", brokers, "default.api.timeout.ms", PATIENCE_MILLIS));
  }
}
