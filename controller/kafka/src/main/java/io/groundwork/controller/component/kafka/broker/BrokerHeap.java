package io.groundwork.controller.component.kafka.broker;

import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.controller.component.shared.setting.SettingRules;
import io.groundwork.inventory.value.Heap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Validates a broker's heap, which must hold the buffer that the log cleaner allocates at once. */
public final class BrokerHeap {
  private static final long LEAST_BYTES = 128L << 20;
  private static final String PROPERTY = "log.cleaner.dedupe.buffer.size";
  private static final long DEFAULT_BYTES = 128L << 20;

  /** An estimate of what an idle broker needs besides the buffer. */
  private static final long REST_BYTES = 64L << 20;

  private BrokerHeap() {}

  /**
   * Returns an error if the broker cannot start, and a warning if it hardly can.
   *
   * @param isAdopted whether the cluster may have stored a smaller buffer before it was taken over
   */
  public static @Nullable Violation check(
      Heap heap, Map<String, String> properties, boolean isAdopted) {
    long threads = Math.min(number(properties, "log.cleaner.threads", 1), Integer.MAX_VALUE);
    // Kafka gives each thread at most 2 GiB.
    long buffer =
        Math.min(number(properties, PROPERTY, DEFAULT_BYTES), threads * Integer.MAX_VALUE);
    if ("false".equalsIgnoreCase(properties.get("log.cleaner.enable"))
        || Math.max(heap.bytes(), LEAST_BYTES) >= buffer + REST_BYTES) {
      return SettingRules.heap(heap, LEAST_BYTES);
    }
    boolean fits = heap.bytes() > buffer;
    return new Violation(
        "heap %s %s the log cleaner's buffer of %dm"
            .formatted(heap, fits ? "leaves little room beside" : "is too small for", buffer >> 20),
        "set at least %dm, or a smaller %s under properties"
            .formatted(((buffer + REST_BYTES - 1) >> 20) + 1, PROPERTY),
        heap.bytes() >= LEAST_BYTES && (fits || isAdopted));
  }

  /** Returns 0 for a value that is no number, which the check of the properties judges. */
  private static long number(Map<String, String> properties, String name, long byDefault) {
    String value = properties.getOrDefault(name, String.valueOf(byDefault)).strip();
    return value.matches("[0-9]{1,18}") ? Long.parseLong(value) : 0;
  }
}
