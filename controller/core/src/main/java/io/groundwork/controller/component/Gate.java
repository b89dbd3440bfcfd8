package io.groundwork.controller.component;

import io.groundwork.controller.report.StatusKind;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks a condition of the live system. Gates never sleep and hold no state; the engine polls
 * them. What changes a cluster is a {@link Step}.
 */
public interface Gate {

  /** Returns what is checked, for display: {@code member serving}. */
  String name();

  /** Returns what its line of status is about. */
  default StatusKind statusKind() {
    return StatusKind.OTHER;
  }

  /** Returns the component whose state is checked. */
  String component();

  /** Returns the host whose state is checked; null for the whole cluster. */
  default @Nullable String host() {
    return null;
  }

  /** Returns whether it counts only in runs that may change its host. */
  default boolean isLocal() {
    return false;
  }

  /** Returns whether the check writes test data; see {@link TrialGate}. */
  default boolean writes() {
    return false;
  }

  /**
   * Returns whether the gate only guards the phases after it. It says nothing about the health of
   * the system, so runs that change nothing do not check it.
   */
  default boolean isPrecondition() {
    return false;
  }

  /**
   * Returns whether this precondition also holds for a start of its component that applies no edit.
   */
  default boolean guardsEveryStart() {
    return false;
  }

  /**
   * Returns the gate to check when the run does not apply this gate's phase, as with {@code
   * --limit} or after a reboot. It must not wait for the phase's changes.
   */
  default Gate withoutChanges() {
    return this;
  }

  /** Returns how long the gate may stay closed, without progress, before the run stops. */
  default Duration timeout() {
    return Duration.ofSeconds(90);
  }

  /**
   * Returns whether the reason for being closed changes while the system makes progress. The
   * timeout then counts from the last change.
   */
  default boolean extendsOnProgress() {
    return false;
  }

  /** Returns how to follow the start of the suspect's service, if it may take long; else null. */
  default @Nullable StartupProgress startupProgress() {
    return null;
  }

  /** Returns the host and unit to diagnose if the gate stays closed. */
  default @Nullable Suspect suspect() {
    return null;
  }

  /**
   * Returns all candidates for a diagnosis if the gate stays closed. The gate of a cluster returns
   * every member; only the unhealthy ones are diagnosed.
   */
  default List<Suspect> suspects() {
    Suspect suspect = suspect();
    return suspect == null ? List.of() : List.of(suspect);
  }

  /** Returns the services without which the gate cannot open. The wait ends if one stays down. */
  default List<Suspect> neededServices() {
    return List.of();
  }

  /**
   * Returns the hosts on which the gate's queries need the probe, so that it can be started early.
   */
  default List<String> probeHosts() {
    return List.of();
  }

  /**
   * Looks for what keeps running members from opening the gate. Asked only during a long wait and
   * after a timeout, so it may read logs.
   */
  default List<StallCause> stallCauses(NodeQueries nodeQueries) {
    return List.of();
  }

  /** Returns whether the gate follows a progress of its own, and has just seen some. */
  default boolean isAdvancing() {
    return false;
  }

  /** Checks the condition once. */
  Verdict check(NodeQueries nodeQueries);

  /** Names the service to diagnose when a gate stays closed. */
  record Suspect(String host, String unit, int port, String dataDir) {}

  /**
   * Follows a service that may take long to start, because it recovers or copies its data: a broker
   * that recovers its logs after a power cut, a member that copies a large snapshot. Its gates keep
   * waiting as long as it makes progress.
   */
  interface StartupProgress {

    /** Returns the maximum duration of such a start, regardless of progress. */
    Duration maxDuration();

    /**
     * Describes the progress: {@code recovering logs, 37 of 120 in /data}.
     *
     * @param words the last log lines of the process
     * @return empty if they show no progress
     */
    String describeProgress(String words);

    /**
     * Checks whether recovery is complete. After that, the gates wait only for their normal
     * timeout.
     */
    boolean isComplete(NodeQueries nodeQueries);
  }
}
