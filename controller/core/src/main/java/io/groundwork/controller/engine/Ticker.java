package io.groundwork.controller.engine;

import io.groundwork.controller.report.RunAbortedException;
import java.time.Duration;

/** The clock of the gate poller, so that tests can replace it. */
public interface Ticker {

  /** Returns a monotonic time in nanoseconds. */
  long nanos();

  /**
   * Waits for the given time.
   *
   * @throws InterruptedException as soon as the thread is interrupted
   */
  void wait(Duration time) throws InterruptedException;

  /** Waits for the given time, and ends the run if the thread is interrupted. */
  default void pause(Duration time) {
    try {
      wait(time);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new RunAbortedException("the run was stopped");
    }
  }

  /** The system clock. */
  Ticker REAL =
      new Ticker() {
        @Override
        public long nanos() {
          return System.nanoTime();
        }

        @Override
        public void wait(Duration time) throws InterruptedException {
          Thread.sleep(time.toMillis());
        }
      };
}
