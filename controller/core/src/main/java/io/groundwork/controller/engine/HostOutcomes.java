package io.groundwork.controller.engine;

import io.groundwork.controller.report.Report.HostStates;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Tracks the state of each host during a run: complete, partly changed, unchanged or missing. */
public final class HostOutcomes {
  private final Set<String> targetHosts = new TreeSet<>();
  private final Set<String> unreachable = new TreeSet<>();
  private final Set<String> blocked = new TreeSet<>();
  private final Set<String> damaged = new TreeSet<>();
  private final Set<String> changed = new TreeSet<>();
  private final Set<String> unfinished = new TreeSet<>();

  /**
   * Creates the outcomes with all hosts incomplete.
   *
   * @param targetHosts names of the hosts that the run changes or verifies
   */
  public HostOutcomes(Collection<String> targetHosts) {
    this.targetHosts.addAll(targetHosts);
    this.unfinished.addAll(targetHosts);
  }

  public synchronized void markUnreachable(Collection<String> hosts) {
    unreachable.addAll(hosts);
  }

  public synchronized void markBlocked(String host) {
    blocked.add(host);
  }

  /** Keeps the host from counting as complete, whatever the run does there. */
  public synchronized void markDamaged(String host) {
    damaged.add(host);
  }

  /** Records that something was changed on the host, or that a change was attempted. */
  public synchronized void markChanged(String host) {
    changed.add(host);
  }

  /** Marks the host as complete: it has everything that the inventory wants. */
  public synchronized void markComplete(String host) {
    unfinished.remove(host);
  }

  /** Marks the hosts as incomplete: something is missing or unhealthy. */
  public synchronized void markIncomplete(Collection<String> hosts) {
    unfinished.addAll(hosts);
  }

  /** Returns the hosts grouped by their state. */
  public synchronized HostStates hostStates() {
    List<String> complete = new ArrayList<>();
    List<String> partial = new ArrayList<>();
    List<String> untouched = new ArrayList<>();
    for (String host : targetHosts) {
      if (unreachable.contains(host)) {
        continue;
      }
      if (!unfinished.contains(host) && !damaged.contains(host)) {
        complete.add(host);
      } else if (changed.contains(host)) {
        partial.add(host);
      } else {
        untouched.add(host);
      }
    }
    return new HostStates(
        targetHosts.size(), complete, partial, untouched, List.copyOf(unreachable));
  }
}
