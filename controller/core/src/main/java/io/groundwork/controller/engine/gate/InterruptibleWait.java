package io.groundwork.controller.engine.gate;

import io.groundwork.controller.component.Gate;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * Interrupts a thread that waits for a gate when waiting has become pointless: the run is
 * cancelled, or a disk with data of the gate's services is full.
 */
final class InterruptibleWait {
  private final Thread thread = Thread.currentThread();
  private final List<Gate.Suspect> services;
  private final Function<Gate.Suspect, String> findFullDisk;
  private final Executor delayedExecutor;
  private String fullDisk = "";
  private boolean ended;

  /**
   * Begins the wait of the current thread.
   *
   * @param findFullDisk names the full disk of a service; empty if there is free space
   * @param delayedExecutor runs each check after some seconds, because most gates open before the
   *     first one
   */
  InterruptibleWait(
      List<Gate.Suspect> services,
      Function<Gate.Suspect, String> findFullDisk,
      Executor delayedExecutor) {
    this.services = services;
    this.findFullDisk = findFullDisk;
    this.delayedExecutor = delayedExecutor;
    if (!services.isEmpty()) {
      delayedExecutor.execute(this::checkDisks);
    }
  }

  private void checkDisks() {
    for (Gate.Suspect service : services) {
      String full = hasEnded() ? "" : findFullDisk.apply(service);
      if (!full.isEmpty()) {
        interrupt(full);
      }
    }
    if (!hasEnded()) {
      delayedExecutor.execute(this::checkDisks);
    }
  }

  private synchronized boolean hasEnded() {
    return ended;
  }

  /**
   * @param full the full disk; empty if the run is cancelled
   */
  synchronized void interrupt(String full) {
    if (!ended) {
      ended = true;
      fullDisk = full;
      thread.interrupt();
    }
  }

  /** Returns the full disk that interrupted the wait; empty if there was none. */
  synchronized String fullDisk() {
    return fullDisk;
  }

  /**
   * Ends the wait. The thread returns to its pool, so its interrupt flag is cleared, and it is not
   * interrupted after this.
   */
  synchronized void end() {
    ended = true;
    var _ = Thread.interrupted();
  }
}
