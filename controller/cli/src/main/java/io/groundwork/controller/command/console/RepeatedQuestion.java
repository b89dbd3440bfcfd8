package io.groundwork.controller.command.console;

import io.groundwork.controller.engine.HostExecutor;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Asks a cluster the same question again and again, in the background and one at a time. After an
 * answer it pauses for as long as that took, so that a large or slow cluster is asked less often.
 */
final class RepeatedQuestion {
  private final HostExecutor executor;
  private CompletableFuture<Void> running = CompletableFuture.completedFuture(null);
  private long dueNanos = System.nanoTime();
  private boolean isFirst = true;
  private Object wanted = new Object();

  RepeatedQuestion(HostExecutor executor) {
    this.executor = executor;
  }

  /**
   * Asks, unless the last question is still open or its pause has not ended.
   *
   * @throws RuntimeException if the last question has failed with one
   */
  synchronized <T> void askIfDue(Supplier<T> question, Consumer<T> onAnswer) {
    if (!running.isDone()) {
      return;
    }
    HostExecutor.join(running);
    long began = System.nanoTime();
    if (began - dueNanos >= 0) {
      Object ticket = wanted;
      running = executor.start(() -> deliver(ticket, began, question.get(), onAnswer));
    }
  }

  private synchronized <T> void deliver(Object ticket, long began, T answer, Consumer<T> onAnswer) {
    if (ticket.equals(wanted)) {
      long now = System.nanoTime();
      dueNanos = isFirst ? now : now + (now - began);
      isFirst = false;
      onAnswer.accept(answer);
    }
  }

  /**
   * Drops the answer to the open question, and makes the next one due. No pause follows that one,
   * because it may be slow only while the cluster has not noticed a failure.
   */
  synchronized void restart() {
    wanted = new Object();
    isFirst = true;
    running = CompletableFuture.completedFuture(null);
    dueNanos = System.nanoTime();
  }

  /** Returns the end of the open question. */
  synchronized CompletableFuture<Void> answered() {
    return running;
  }
}
