package io.groundwork.controller.session;

import io.groundwork.agent.wire.FrameWriter;
import io.groundwork.agent.wire.Request;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Sends heartbeats to the agent, and detects when the agent is silent. */
final class Heartbeat {
  private static final int BEATS_UNTIL_LOST = 6;

  private final FrameWriter<Request> writer;
  private final long silenceMillis;
  private final Consumer<String> lose;
  private volatile long heard = System.nanoTime();
  private volatile boolean stopped;

  /**
   * @param silenceMillis the agent counts as lost after this time without a message
   */
  Heartbeat(FrameWriter<Request> writer, long silenceMillis, Consumer<String> lose) {
    this.writer = writer;
    this.silenceMillis = silenceMillis;
    this.lose = lose;
  }

  void heard() {
    heard = System.nanoTime();
  }

  synchronized void stop() {
    stopped = true;
    notifyAll();
  }

  /** Sends heartbeats. Blocks like any other write if the host accepts no more data. */
  void beat() {
    try {
      while (!stoppedWithin(silenceMillis / BEATS_UNTIL_LOST)) {
        writer.sendIfIdle(0, new Request.Heartbeat());
      }
    } catch (IOException e) {
      lose.accept("the connection failed: " + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Detects the silence of the agent. Never writes, so the host cannot block it. */
  void watch() {
    try {
      while (!stoppedWithin(silenceMillis / BEATS_UNTIL_LOST)) {
        if (System.nanoTime() - heard > TimeUnit.MILLISECONDS.toNanos(silenceMillis)) {
          lose.accept("no message from the agent for " + silenceMillis / 1000 + " s");
          return;
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @SuppressWarnings("WaitNotInLoop") // An early end only sends a heartbeat early.
  private synchronized boolean stoppedWithin(long millis) throws InterruptedException {
    if (!stopped) {
      wait(millis);
    }
    return stopped;
  }
}
