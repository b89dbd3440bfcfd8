package io.groundwork.controller.engine.gate;

import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Gate.StartupProgress;
import io.groundwork.controller.component.NodeQueries;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * How long to wait for a gate. Progress of what it waits for extends the timeout: a service that
 * starts, or replicas that catch up.
 *
 * @param withoutProgress the longest time since the last progress
 * @param total the longest time in total
 * @param bytesToCopy counts the bytes that replicas still have to copy, empty if that is unknown;
 *     null if the gate does not wait for replicas
 */
public record GateTimeout(
    Duration withoutProgress,
    Duration total,
    @Nullable Function<NodeQueries, OptionalLong> bytesToCopy) {

  /** Checks a gate without waiting. */
  static final GateTimeout ONCE = new GateTimeout(Duration.ZERO, Duration.ZERO, null);

  /** Enough for an election or a lost packet, but not for a start. */
  private static final Duration RUNNING_SERVICE = Duration.ofSeconds(15);

  /** Enough for replicas of many terabytes. */
  private static final Duration REPLICATION = Duration.ofHours(24);

  /** Returns the timeout that the gate defines. */
  public static GateTimeout of(Gate gate) {
    StartupProgress start = gate.startupProgress();
    if (start != null) {
      return new GateTimeout(gate.timeout(), start.maxDuration(), null);
    }
    return gate.extendsOnProgress()
        ? new GateTimeout(gate.timeout(), REPLICATION, nodeQueries -> OptionalLong.empty())
        : new GateTimeout(gate.timeout(), gate.timeout(), null);
  }

  /** Returns a timeout for services that already run. Progress is reported, but not awaited. */
  GateTimeout forRunningService() {
    return total.compareTo(RUNNING_SERVICE) < 0
        ? this
        : new GateTimeout(withoutProgress, RUNNING_SERVICE, bytesToCopy);
  }
}
