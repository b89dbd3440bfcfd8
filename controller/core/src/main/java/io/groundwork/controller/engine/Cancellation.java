package io.groundwork.controller.engine;

import io.groundwork.controller.report.RunAbortedException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Signals that a run must end early. It can be set once; the first reason counts. Code that works
 * on hosts checks it between steps, or registers a callback.
 */
public final class Cancellation {

  /** The reason why a run ends early. */
  public enum CancelReason {
    FAILED,
    INTERRUPTED
  }

  private final List<Runnable> listeners = new ArrayList<>();
  private @Nullable CancelReason cancelReason;

  /** Cancels the run. */
  public void cancel(CancelReason reason) {
    List<Runnable> told;
    synchronized (this) {
      if (cancelReason != null) {
        return;
      }
      cancelReason = reason;
      told = List.copyOf(listeners);
    }
    told.forEach(Runnable::run);
  }

  public synchronized boolean isCancelled() {
    return cancelReason != null;
  }

  public synchronized boolean isInterrupted() {
    return cancelReason == CancelReason.INTERRUPTED;
  }

  /** Runs the action when the run is cancelled, or immediately if it already is. */
  public void onCancel(Runnable action) {
    synchronized (this) {
      if (cancelReason == null) {
        listeners.add(action);
        return;
      }
    }
    action.run();
  }

  /** Throws an exception if the run is cancelled. */
  public void throwIfCancelled() {
    if (isCancelled()) {
      throw new RunAbortedException("the run was stopped");
    }
  }
}
