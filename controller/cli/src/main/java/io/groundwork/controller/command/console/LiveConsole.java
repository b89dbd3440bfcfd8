package io.groundwork.controller.command.console;

import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.report.RunAbortedException;
import io.groundwork.controller.report.console.ConsolePage;
import io.groundwork.controller.report.console.ConsolePage.PageSubject;
import io.groundwork.controller.report.history.RunLogs;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Watches the clusters while a page is open, which shows in its repeated requests. Without one it
 * holds no connection.
 */
final class LiveConsole {
  /** A page that opens waits this long for its figures; after that it shows what is known. */
  private static final Duration FIRST_ANSWERS = Duration.ofSeconds(8);

  private final RunContext run;
  private final RunLogs runLogs;
  private final ConsolePace pace;
  private final PageSubject subject;
  private @Nullable ClusterWatch watch;
  private long watchedSinceNanos;
  private long requestedNanos;
  private int openRequests;
  private @Nullable RuntimeException failure;

  LiveConsole(RunContext run, RunLogs runLogs, ConsolePace pace, PageSubject subject) {
    this.run = run;
    this.runLogs = runLogs;
    this.pace = pace;
    this.subject = subject;
  }

  /** Returns the page, and starts to watch if no other page is open. */
  String page() {
    countRequests(1);
    try {
      ClusterWatch watched = watchWithAnswers();
      return new ConsolePage(subject, Instant.now(), watched.picture(), watched.history()).live();
    } catch (RuntimeException e) {
      fail(e); // The web server would only close the connection.
      throw e;
    } finally {
      countRequests(-1);
    }
  }

  private synchronized void countRequests(int change) {
    openRequests += change;
    requestedNanos = System.nanoTime();
  }

  private synchronized ClusterWatch watchWithAnswers() {
    ClusterWatch watched = watch == null ? startWatching() : watch;
    long left = FIRST_ANSWERS.toNanos() - (System.nanoTime() - watchedSinceNanos);
    await(Duration.ofNanos(left), watched.firstAnswers()::isDone);
    return watched;
  }

  private ClusterWatch startWatching() {
    ClusterWatch started = new ClusterWatch(run, runLogs, pace);
    var _ = started.firstAnswers().thenRun(this::wake);
    watch = started;
    watchedSinceNanos = System.nanoTime();
    notifyAll();
    return started;
  }

  /** Looks at the clusters again and again while a page is open. Ends only with an exception. */
  void watchUntilInterrupted() {
    run.cancellation().onCancel(this::interrupt);
    while (true) {
      try (ClusterWatch watched = awaitPage()) {
        do {
          watched.look();
        } while (isWatchedAfterPause());
      }
    }
  }

  private synchronized ClusterWatch awaitPage() {
    while (watch == null) {
      await(pace.idle(), () -> watch != null);
      throwIfEnded();
    }
    return watch;
  }

  private synchronized boolean isWatchedAfterPause() {
    await(pace.refresh(), () -> false);
    throwIfEnded();
    if (openRequests == 0 && System.nanoTime() - requestedNanos > pace.idle().toNanos()) {
      watch = null;
    }
    return watch != null;
  }

  private void throwIfEnded() {
    if (failure != null) {
      throw failure;
    }
    run.throwIfCancelled();
  }

  /** Waits until the condition holds, the time is over or the command ends. */
  private synchronized void await(Duration time, BooleanSupplier condition) {
    long end = System.nanoTime() + time.toNanos();
    try {
      while (!condition.getAsBoolean()
          && failure == null
          && !run.cancellation().isCancelled()
          && end - System.nanoTime() > 0) {
        TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new RunAbortedException("the run was stopped");
    }
  }

  private synchronized void wake() {
    notifyAll();
  }

  private synchronized void fail(RuntimeException e) {
    failure = e;
    notifyAll();
  }

  private synchronized void interrupt() {
    if (watch != null) {
      watch.abandonLook();
    }
    notifyAll();
  }
}
