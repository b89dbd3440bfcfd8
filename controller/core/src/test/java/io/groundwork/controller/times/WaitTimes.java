package io.groundwork.controller.times;

import java.util.HashMap;
import java.util.Map;

/** Sums up how long the test class running on this thread waits for commands, hosts and clients. */
public final class WaitTimes {
  private static final ThreadLocal<Map<String, Long>> MILLIS_BY_WAIT =
      ThreadLocal.withInitial(HashMap::new);

  private WaitTimes() {}

  /** Adds a wait that began at this value of {@link System#nanoTime}. */
  public static void add(String what, long began) {
    MILLIS_BY_WAIT.get().merge(what, (System.nanoTime() - began) / 1_000_000, Long::sum);
  }

  /** Returns the milliseconds by cause, and resets them. */
  static Map<String, Long> take() {
    Map<String, Long> taken = MILLIS_BY_WAIT.get();
    MILLIS_BY_WAIT.remove();
    return taken;
  }
}
