package io.groundwork.controller.load;

import io.groundwork.controller.times.WaitTimes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Runs a producer (acks=all, idempotent) and a consumer on a cluster of at least three brokers,
 * from {@link #start} to {@link #end}. Messages are numbered. At the end the whole log is read
 * again, and must contain each acknowledged message.
 *
 * <p>{@link LoadSettings} limits the rate and the duration. After that time no more messages are
 * sent. All threads are daemons, so they end with the tests.
 */
public final class KafkaLoad implements AutoCloseable {
  private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
  private static final Duration ACKNOWLEDGE_TIMEOUT = Duration.ofSeconds(150);
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(60);
  private static final Duration POLL = Duration.ofMillis(100);

  private final LoadClients clients;
  private final LoadSettings settings;
  private final MessageOutcomes outcomes;
  private final Thread sending;
  private final Thread consuming;
  private final AtomicReference<Throwable> failure = new AtomicReference<>();
  private volatile boolean sends = true;
  private volatile boolean consumes = true;

  private KafkaLoad(LoadClients clients) {
    this.clients = clients;
    this.settings = clients.settings();
    long start = System.nanoTime();
    outcomes = new MessageOutcomes(settings.partitions(), () -> System.nanoTime() - start);
    sending = thread("load: producer", this::send);
    consuming = thread("load: consumer", this::consume);
  }

  /**
   * Creates the topic, starts the load, and returns when every partition accepts messages.
   *
   * @param brokers host:port of some brokers, preferably of all
   */
  public static KafkaLoad start(List<String> brokers, LoadSettings settings)
      throws InterruptedException {
    return start(Map.of("bootstrap.servers", String.join(",", brokers)), settings);
  }

  /** Does the same with the settings of a client that logs in. */
  public static KafkaLoad start(Map<String, Object> connection, LoadSettings settings)
      throws InterruptedException {
    LoadClients clients = new LoadClients(connection, settings);
    clients.createTopic();
    KafkaLoad load = new KafkaLoad(clients);
    load.consuming.start();
    load.sending.start();
    try {
      load.await(
          load.outcomes::allPartitionsAccept, START_TIMEOUT, "not every partition takes messages");
    } catch (RuntimeException | InterruptedException e) {
      load.close();
      throw e;
    }
    load.outcomes.resetTimes();
    return load;
  }

  /** Creates a topic with three partitions and some messages, and checks that none is lost. */
  public static void fill(List<String> brokers, String topic) throws InterruptedException {
    try (KafkaLoad load =
        start(brokers, new LoadSettings(topic, 3, 100, 100, Duration.ofMinutes(1)))) {
      LoadReport report = load.end();
      LostMessagesError.throwIfAny(report.lost(), report.toString());
      if (report.acknowledged() == 0) {
        throw new AssertionError(report.toString());
      }
    }
  }

  /**
   * Fails if the load has already ended, because the following steps would then run without load.
   */
  public void requireRunning() {
    requireNoFailure();
    if (!sending.isAlive() || !consuming.isAlive()) {
      throw new AssertionError("the load has ended after " + settings.maxDuration());
    }
  }

  /**
   * Stops sending, waits until every message is acknowledged or refused and the acknowledged ones
   * are consumed, then reads the log again and reports the outcome of the messages.
   */
  public LoadReport end() throws InterruptedException {
    sends = false;
    long began = System.nanoTime();
    try {
      sending.join();
      awaitPending();
      return outcomes.report(found());
    } finally {
      WaitTimes.add("end of the load", began);
      close();
    }
  }

  /** Stops the load without a report. */
  @Override
  public void close() {
    sends = false;
    consumes = false;
  }

  /** Waits for pending messages. Those still pending after the time limit appear in the report. */
  private void awaitPending() throws InterruptedException {
    long end = System.nanoTime() + ACKNOWLEDGE_TIMEOUT.toNanos();
    while (!outcomes.isComplete() && System.nanoTime() < end) {
      requireNoFailure();
      outcomes.await();
    }
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The callback records the outcome.
  private void send() {
    long start = System.nanoTime();
    long end = start + settings.maxDuration().toNanos();
    long pause = 1_000_000_000L / settings.perSecond();
    KafkaProducer<byte[], byte[]> producer = clients.producer();
    try {
      while (sends && System.nanoTime() < end) {
        int partition = outcomes.sent() % settings.partitions();
        int number = outcomes.send(partition);
        producer.send(
            new ProducerRecord<>(settings.topic(), partition, null, clients.message(number)),
            (taken, refusal) -> {
              if (refusal == null) {
                outcomes.acknowledge(partition, number);
              } else {
                outcomes.refuse(partition, refusal.toString());
              }
            });
        long ahead = start + outcomes.sent() * pause - System.nanoTime();
        if (ahead > POLL.toNanos()) {
          LockSupport.parkNanos(ahead);
        }
      }
    } finally {
      producer.close(ACKNOWLEDGE_TIMEOUT);
    }
  }

  private void consume() {
    try (KafkaConsumer<byte[], byte[]> consumer = clients.consumer()) {
      while (consumes) {
        for (ConsumerRecord<byte[], byte[]> each : consumer.poll(POLL)) {
          outcomes.markConsumed(LoadClients.number(each.value()));
        }
      }
    }
  }

  /** Returns how often each message is in the log. */
  private int[] found() {
    int[] found = new int[outcomes.sent()];
    long limit = System.nanoTime() + READ_TIMEOUT.toNanos();
    try (KafkaConsumer<byte[], byte[]> consumer = clients.consumer()) {
      Map<TopicPartition, Long> ends = consumer.endOffsets(clients.partitions(), READ_TIMEOUT);
      while (!behind(consumer, ends).isEmpty()) {
        if (System.nanoTime() > limit) {
          throw new IllegalStateException("cannot be read to its end: " + behind(consumer, ends));
        }
        for (ConsumerRecord<byte[], byte[]> each : consumer.poll(POLL)) {
          found[LoadClients.number(each.value())]++;
        }
      }
    }
    return found;
  }

  private static List<String> behind(
      KafkaConsumer<byte[], byte[]> consumer, Map<TopicPartition, Long> ends) {
    return ends.entrySet().stream()
        .filter(end -> consumer.position(end.getKey(), READ_TIMEOUT) < end.getValue())
        .map(end -> end.getKey().toString())
        .sorted()
        .collect(Collectors.toList());
  }

  private void await(BooleanSupplier condition, Duration limit, String otherwise)
      throws InterruptedException {
    long end = System.nanoTime() + limit.toNanos();
    while (!condition.getAsBoolean()) {
      requireNoFailure();
      if (System.nanoTime() > end) {
        throw new IllegalStateException(otherwise + " after " + limit.toSeconds() + " s");
      }
      outcomes.await();
    }
  }

  private void requireNoFailure() {
    Throwable seen = failure.get();
    if (seen != null) {
      throw new IllegalStateException("the load failed", seen);
    }
  }

  private Thread thread(String name, Runnable work) {
    Thread thread = new Thread(work, name);
    thread.setDaemon(true);
    thread.setUncaughtExceptionHandler((which, e) -> failure.compareAndSet(null, e));
    return thread;
  }
}
