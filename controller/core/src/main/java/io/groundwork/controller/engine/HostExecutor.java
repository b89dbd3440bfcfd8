package io.groundwork.controller.engine;

import io.groundwork.agent.node.DaemonThreads;
import io.groundwork.controller.report.RunAbortedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs the tasks of a run in threads. Most threads wait for a node; the number of hosts that are
 * worked on at the same time is limited.
 */
public final class HostExecutor implements AutoCloseable {
  private final ExecutorService threads = Executors.newCachedThreadPool(new DaemonThreads("run"));
  private final Semaphore hosts;

  public HostExecutor(int forks) {
    hosts = new Semaphore(forks);
  }

  public ExecutorService threads() {
    return threads;
  }

  /** Returns an executor that starts tasks after a delay. No thread is blocked during the delay. */
  public Executor delayedExecutor(Duration time) {
    return CompletableFuture.delayedExecutor(time.toMillis(), TimeUnit.MILLISECONDS, threads);
  }

  /** Runs work on a host in the current thread, as soon as the limit of concurrent hosts allows. */
  public <T> T runWithHostLimit(Supplier<T> work) {
    hosts.acquireUninterruptibly();
    try {
      return work.get();
    } finally {
      hosts.release();
    }
  }

  public <T> CompletableFuture<T> start(Supplier<T> work) {
    return CompletableFuture.supplyAsync(work, threads);
  }

  /** Does the work for all items at the same time, and waits as {@link #awaitAll} does. */
  public <I, T> List<T> map(Collection<I> items, Function<I, T> work) {
    return awaitAll(items.stream().map(item -> start(() -> work.apply(item))).toList());
  }

  public CompletableFuture<Void> start(Runnable work) {
    return CompletableFuture.runAsync(work, threads);
  }

  /**
   * Waits for all futures and returns their results. If some failed, it throws the first failure
   * that is not a mere {@link RunAbortedException}, where there is one; later failures are added as
   * suppressed.
   */
  public static <T> List<T> awaitAll(List<CompletableFuture<T>> futures) {
    RuntimeException first = null;
    List<T> results = new ArrayList<>();
    for (CompletableFuture<T> future : futures) {
      try {
        results.add(join(future));
      } catch (RuntimeException e) {
        if (first == null || first instanceof RunAbortedException) {
          first = e;
        } else if (!first.equals(e)) {
          first.addSuppressed(e);
        }
      }
    }
    if (first != null) {
      throw first;
    }
    return results;
  }

  /**
   * Completes when both futures are complete. If both failed, it fails with the one that is not a
   * {@link RunAbortedException}, so that the original cause is not hidden by the hosts that were
   * stopped because of it.
   */
  public static CompletableFuture<Void> whenBoth(
      CompletableFuture<Void> one, CompletableFuture<Void> other) {
    return CompletableFuture.allOf(one, other)
        .handle((done, failure) -> {
          awaitAll(List.of(one, other));
          return null;
        });
  }

  /** Waits for the result and throws the original exception of the work, unwrapped. */
  public static <T> T join(CompletableFuture<T> future) {
    try {
      return future.join();
    } catch (CancellationException e) {
      throw new RunAbortedException("the run was stopped");
    } catch (CompletionException e) {
      if (e.getCause() instanceof RuntimeException cause) {
        throw cause;
      }
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw e;
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
