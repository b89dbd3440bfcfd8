package io.groundwork.agent.facts;

import io.groundwork.agent.node.DaemonThreads;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.DirectoryIteratorException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Reads from file systems that may hang. The kernel cannot interrupt such a read, so its thread is
 * left behind, and another one goes on with the remaining reads. Healthy file systems need one
 * thread.
 */
final class TimedReads<T> {
  /** A busy disk answers within seconds. */
  static final Duration LIMIT = Duration.ofSeconds(15);

  private static final long NEXT_THREAD_MILLIS = 50;

  /** Reads that were given up are not repeated until they return: the console asks for days. */
  private static final Map<String, Future<?>> HANGING = new ConcurrentHashMap<>();

  private final Map<String, FutureTask<T>> tasks = new LinkedHashMap<>();
  private final long deadline;

  /**
   * Starts all reads.
   *
   * @param reads by a name that stands for the same read in the whole process
   */
  TimedReads(Map<String, Callable<T>> reads, Duration limit) throws InterruptedIOException {
    HANGING.values().removeIf(Future::isDone);
    reads.forEach((name, read) -> tasks.put(name, new FutureTask<>(read)));
    tasks.keySet().removeAll(HANGING.keySet());
    Queue<FutureTask<T>> waiting = new ConcurrentLinkedQueue<>(tasks.values());
    while (!waiting.isEmpty()) {
      Thread reader = DaemonThreads.start("read", () -> runAll(waiting));
      try {
        reader.join(NEXT_THREAD_MILLIS);
      } catch (InterruptedException e) {
        throw interrupted();
      }
    }
    deadline = System.nanoTime() + limit.toNanos();
  }

  private static void runAll(Queue<? extends Runnable> waiting) {
    for (Runnable next = waiting.poll(); next != null; next = waiting.poll()) {
      next.run();
    }
  }

  /** Waits for the result of a read; empty if it hangs. */
  Optional<T> result(String name) throws IOException {
    FutureTask<T> task = tasks.get(name);
    if (task == null) {
      return Optional.empty();
    }
    try {
      return Optional.of(task.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS));
    } catch (TimeoutException e) {
      HANGING.put(name, task);
      return Optional.empty();
    } catch (InterruptedException e) {
      throw interrupted();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof IOException failure) {
        throw failure;
      }
      if (e.getCause() instanceof DirectoryIteratorException failure) {
        throw failure.getCause();
      }
      throw new IllegalStateException(e.getCause());
    }
  }

  private static InterruptedIOException interrupted() {
    Thread.currentThread().interrupt();
    return new InterruptedIOException("interrupted while reading files");
  }
}
