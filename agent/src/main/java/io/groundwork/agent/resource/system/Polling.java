package io.groundwork.agent.resource.system;

import java.io.IOException;
import java.time.Duration;

/** Waits for a state of the node. */
public final class Polling {
  private static final long PAUSE_MILLIS = 100;

  private Polling() {}

  /** A question about the node. */
  @FunctionalInterface
  public interface Check {
    boolean holds() throws IOException;
  }

  /** Returns whether the check holds within the limit. */
  public static boolean until(Duration limit, Check check) throws IOException {
    long start = System.nanoTime();
    while (!check.holds()) {
      if (System.nanoTime() - start > limit.toNanos()) {
        return false;
      }
      pause(PAUSE_MILLIS, "interrupted while waiting");
    }
    return true;
  }

  /** Sleeps between two attempts, and fails with the message if the thread is interrupted. */
  public static void pause(long millis, String interrupted) throws IOException {
    try {
      Thread.sleep(millis);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(interrupted, e);
    }
  }
}
