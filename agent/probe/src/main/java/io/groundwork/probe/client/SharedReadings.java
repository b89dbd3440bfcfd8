package io.groundwork.probe.client;

import io.groundwork.probe.client.ClientErrors.UnansweredException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Lets queries that need the same large reading at the same time share it. No query gets a reading
 * that began before it asked, which may be outdated: those that ask meanwhile share the next one.
 *
 * @param <K> what is read
 * @param <V> the result, which must not be changed
 */
public final class SharedReadings<K, V> {
  private final Set<K> running = new HashSet<>();

  /** The readings that have not begun. */
  private final Map<K, Result<V>> next = new HashMap<>();

  /** Reads from the cluster. */
  public interface Reading<V> {
    V read() throws UnansweredException, InterruptedException;
  }

  private static final class Result<V> {
    private boolean isEnded;
    private @Nullable V value;
  }

  /**
   * Returns the result of this reading, or of another query's. A failure is not shared, because the
   * other query may have had less time.
   */
  public V read(K key, QueryDeadline deadline, Reading<V> reading)
      throws UnansweredException, InterruptedException {
    Result<V> result;
    synchronized (this) {
      result = next.computeIfAbsent(key, absent -> new Result<>());
      while (result.isEnded || running.contains(key)) {
        if (result.value != null) {
          return result.value;
        } else if (result.isEnded) {
          result = next.computeIfAbsent(key, absent -> new Result<>());
        } else if (deadline.isExpired()) {
          throw new UnansweredException(
              "reading the cluster took longer than " + deadline.totalMillis() + " ms", false);
        } else {
          wait(deadline.remainingMillis());
        }
      }
      running.add(key);
      next.remove(key);
    }
    V value = null;
    try {
      value = reading.read();
      return value;
    } finally {
      end(key, result, value);
    }
  }

  private synchronized void end(K key, Result<V> result, @Nullable V value) {
    result.value = value;
    result.isEnded = true;
    running.remove(key);
    notifyAll();
  }
}
