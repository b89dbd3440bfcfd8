package io.groundwork.controller.engine;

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
