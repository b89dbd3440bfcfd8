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
    private @Nullable V value;
    private @Nullable UnansweredException failure;
  }

  /**
   * Returns the result of this reading, or of another query's. A failure goes to all queries that
   * wait, so that they do not wait for a broken cluster one after the other.
   */
  public V read(K key, QueryDeadline deadline, Reading<V> reading)
      throws UnansweredException, InterruptedException {
    Result<V> result;
    synchronized (this) {
      result = next.computeIfAbsent(key, absent -> new Result<>());
      while (result.value == null && result.failure == null && running.contains(key)) {
        if (deadline.isExpired()) {
          throw new UnansweredException(
              "reading the cluster took longer than " + deadline.totalMillis() + " ms", false);
        }
        wait(deadline.remainingMillis());
      }
      if (result.value != null) {
        return result.value;
      } else if (result.failure != null) {
        throw result.failure;
      }
      running.add(key);
      next.remove(key);
    }
    V value = null;
    UnansweredException failure =
        new UnansweredException("the probe failed in another query", false);
    try {
      value = reading.read();
      return value;
    } catch (UnansweredException e) {
      failure = e;
      throw e;
    } finally {
      end(key, result, value, failure);
    }
  }

  private synchronized void end(
      K key, Result<V> result, @Nullable V value, UnansweredException failure) {
    result.value = value;
    if (value == null) {
      result.failure = failure;
      Result<V> waiting = next.remove(key);
      if (waiting != null) {
        waiting.failure = failure;
      }
    }
    running.remove(key);
    notifyAll();
  }
}
