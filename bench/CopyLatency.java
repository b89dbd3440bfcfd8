import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Measures a producer's latency on three healthy brokers, and while one of them copies a topic.
 * Arguments: the brokers, the topic, and the producer's MB/s.
 *
 * <p>The first line of output is the quiet 99th percentile in microseconds; the caller then empties
 * a broker. The second line has the median and the 99th percentile from that broker's registration
 * until it is in sync, the milliseconds between the two, and the megabytes written before.
 */
public final class CopyLatency {
  private static final int BROKERS = 3;
  private static final int MESSAGE_BYTES = 10_000;
  private static final int WARM_UP_SECONDS = 15;
  private static final int QUIET_SECONDS = 20;
  private static final int LIMIT_MINUTES = 15;

  private final Map<String, Object> settings;
  private final String topic;
  private final int megabytesPerSecond;
  private final long began = System.nanoTime();
  private final Queue<Sample> samples = new ConcurrentLinkedQueue<>();
  private final AtomicInteger refused = new AtomicInteger();
  private volatile boolean isDone;

  /** The latency counts from when a message was due, so a blocked producer hides no delay. */
  private record Sample(long dueNanos, long latencyNanos) {}

  private CopyLatency(String brokers, String topic, int megabytesPerSecond) {
    this.settings = Map.of("bootstrap.servers", brokers, "acks", "all", "batch.size", 256 << 10);
    this.topic = topic;
    this.megabytesPerSecond = megabytesPerSecond;
  }

  public static void main(String[] words) throws Exception {
    new CopyLatency(words[0], words[1], Integer.parseInt(words[2])).measure();
  }

  private void measure() throws Exception {
    CompletableFuture<Void> producer = CompletableFuture.runAsync(this::produce);
    long registered;
    long inSync;
    try (Admin admin = Admin.create(settings)) {
      TimeUnit.SECONDS.sleep(WARM_UP_SECONDS + QUIET_SECONDS);
      System.out.println(micros(99, TimeUnit.SECONDS.toNanos(WARM_UP_SECONDS), nanos()));
      await(() -> admin.describeCluster().nodes().get().size() < BROKERS);
      registered = await(() -> admin.describeCluster().nodes().get().size() == BROKERS);
      inSync = await(() -> isInSync(admin));
    } finally {
      isDone = true;
    }
    producer.get();
    if (refused.get() > 0) {
      throw new IllegalStateException(refused + " messages were refused");
    }
    System.err.println(
        "bench: the longest latency in each 5 s of the copy: " + peaks(registered) + " ms");
    System.out.printf(
        "%d %d %d %d%n",
        micros(50, registered, inSync),
        micros(99, registered, inSync),
        TimeUnit.NANOSECONDS.toMillis(inSync - registered),
        TimeUnit.NANOSECONDS.toSeconds(registered * megabytesPerSecond));
  }

  private void produce() {
    byte[] message = new byte[MESSAGE_BYTES];
    try (var producer =
        new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
      int partitions = producer.partitionsFor(topic).size();
      for (int sent = 0; !isDone; sent++) {
        long due = 1000L * sent * MESSAGE_BYTES / megabytesPerSecond;
        LockSupport.parkNanos(due - nanos());
        producer.send(
            new ProducerRecord<>(topic, sent % partitions, null, message),
            (stored, error) -> {
              samples.add(new Sample(due, nanos() - due));
              refused.addAndGet(error == null ? 0 : 1);
            });
      }
    }
  }

  private boolean isInSync(Admin admin) throws Exception {
    return admin
        .describeTopics(List.of(topic))
        .allTopicNames()
        .get()
        .get(topic)
        .partitions()
        .stream()
        .allMatch(each -> each.isr().size() == BROKERS);
  }

  /** Returns when a condition began to hold. It must hold twice: one broker may be behind. */
  private long await(Callable<Boolean> condition) throws Exception {
    while (nanos() < TimeUnit.MINUTES.toNanos(LIMIT_MINUTES)) {
      long asked = nanos();
      boolean held = condition.call();
      TimeUnit.MILLISECONDS.sleep(500);
      if (held && condition.call()) {
        return asked;
      }
    }
    throw new IllegalStateException("the copy has not ended after " + LIMIT_MINUTES + " minutes");
  }

  private long micros(int percentile, long fromNanos, long toNanos) {
    long[] sorted =
        samples.stream()
            .filter(each -> each.dueNanos() >= fromNanos && each.dueNanos() < toNanos)
            .mapToLong(Sample::latencyNanos)
            .sorted()
            .toArray();
    return TimeUnit.NANOSECONDS.toMicros(sorted[sorted.length * percentile / 100]);
  }

  private Collection<Long> peaks(long fromNanos) {
    Map<Long, Long> millis = new TreeMap<>();
    for (Sample each : samples) {
      if (each.dueNanos() >= fromNanos) {
        long period = TimeUnit.NANOSECONDS.toSeconds(each.dueNanos() - fromNanos) / 5;
        millis.merge(period, TimeUnit.NANOSECONDS.toMillis(each.latencyNanos()), Math::max);
      }
    }
    return millis.values();
  }

  private long nanos() {
    return System.nanoTime() - began;
  }
}
