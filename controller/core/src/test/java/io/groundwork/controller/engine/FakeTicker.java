package io.groundwork.controller.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A clock that starts at zero and advances only during a wait. No wait takes real time. */
public final class FakeTicker implements Ticker {
  private final List<Duration> waits = new ArrayList<>();
  private long now;

  @Override
  public synchronized long nanos() {
    return now;
  }

  @Override
  public synchronized void wait(Duration time) {
    waits.add(time);
    now += time.toNanos();
  }

  public long second() {
    return nanos() / 1_000_000_000;
  }

  public synchronized List<Duration> waits() {
    return List.copyOf(waits);
  }
}
