package io.groundwork.controller.explorer;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;

/** A member of a share group that reads a topic until it is closed. */
final class ShareReader implements AutoCloseable {
  private static final String GROUP = "workers";
  private static final Duration JOIN_TIMEOUT = Duration.ofMinutes(2);

  private final CompletableFuture<Void> work;
  private volatile boolean isOpen = true;

  /** Returns when the brokers have assigned the topic to it. */
  ShareReader(Map<String, Object> connection, String topic) {
    work =
        CompletableFuture.runAsync(
            () -> read(connection, topic), task -> new Thread(task, "share group").start());
    Instant deadline = Instant.now().plus(JOIN_TIMEOUT);
    try (KafkaView kafka = new KafkaView(connection)) {
      while (!kafka.hasAssignedShareMember(GROUP)) {
        if (work.isDone() || Instant.now().isAfter(deadline)) {
          throw new IllegalStateException("the share group does not get " + topic);
        }
        LockSupport.parkNanos(Duration.ofMillis(500).toNanos());
      }
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  private void read(Map<String, Object> connection, String topic) {
    Map<String, Object> settings = new HashMap<>(connection);
    settings.keySet().removeAll(List.of("enable.auto.commit", "auto.offset.reset"));
    settings.put("group.id", GROUP);
    try (var consumer =
        new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of(topic));
      while (isOpen) {
        consumer.poll(Duration.ofMillis(250));
      }
    }
  }

  @Override
  public void close() {
    isOpen = false;
    work.join();
  }
}
