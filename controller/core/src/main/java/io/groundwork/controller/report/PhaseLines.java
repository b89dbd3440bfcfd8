package io.groundwork.controller.report;

import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.controller.report.Event.Outcome;
import io.groundwork.controller.report.Terminal.Style;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Sums up the changes of each phase on a host, and joins hosts that complete the same phase at
 * about the same time, or differ in the same way, to one line.
 */
final class PhaseLines {
  /** Up to this number of changed resources are named. Of more, the line has only the number. */
  private static final int NAMED = 1;

  private record HostPhase(String host, String component, String phase) {}

  /** What has changed in a phase. */
  private static final class Changes {
    final Set<String> hosts = new TreeSet<>();
    final Set<String> resources = new TreeSet<>();
    int count;
    long millis;

    void add(Changes other) {
      hosts.addAll(other.hosts);
      resources.addAll(other.resources);
      count += other.count;
      millis = Math.max(millis, other.millis);
    }
  }

  private final Map<HostPhase, Changes> current = new LinkedHashMap<>();
  private final Map<String, Changes> complete = new LinkedHashMap<>();

  /** Counts a resource that was changed, or joins hosts where it differs in the same way. */
  void add(Event.ResourceDone event) {
    if (event.outcome() == Outcome.WOULD_CHANGE) {
      String what = event.resource() + " " + comparison(event.drift());
      String error = event.error() == null ? "" : event.error();
      String title = Format.joined(event.component(), event.phase(), what, error);
      complete.computeIfAbsent(title, key -> new Changes()).hosts.add(event.host());
    }
    if (event.outcome() == Outcome.CHANGED) {
      HostPhase hostPhase = new HostPhase(event.host(), event.component(), event.phase());
      Changes changes = current.computeIfAbsent(hostPhase, key -> new Changes());
      changes.hosts.add(event.host());
      changes.resources.add(event.resource());
      changes.count++;
      changes.millis += event.millis();
    }
  }

  private static String comparison(List<Difference> drift) {
    return !drift.isEmpty() && drift.stream().allMatch(Difference::couldNotBeRead)
        ? drift.get(0).seen().lines().findFirst().orElseThrow()
        : "differs" + Format.drift(drift);
  }

  /** Completes the phase that has taken this time, if it has changed anything. */
  void add(Event.TimeSpent event) {
    HostPhase hostPhase =
        new HostPhase(String.valueOf(event.host()), event.component(), event.activity());
    if (event.kind() == Event.TimeSpent.Kind.SETTLE && current.containsKey(hostPhase)) {
      complete(hostPhase);
    }
  }

  /** Completes all phases, at the end of the run. */
  void completeAll() {
    List.copyOf(current.keySet()).forEach(this::complete);
  }

  private void complete(HostPhase hostPhase) {
    String title = Format.joined(hostPhase.component(), hostPhase.phase());
    Changes changes = current.remove(hostPhase);
    if (changes != null) {
      complete.computeIfAbsent(title, key -> new Changes()).add(changes);
    }
  }

  boolean isEmpty() {
    return complete.isEmpty();
  }

  /** Returns a line for each completed phase, and forgets it. */
  List<String> release(Style style) {
    List<String> lines = new ArrayList<>();
    complete.forEach((title, changes) -> {
      String hosts = Format.shortList(List.copyOf(changes.hosts));
      String what =
          changes.resources.size() <= NAMED
              ? String.join(", ", changes.resources)
              : changes.count + " changed";
      lines.add(
          changes.count == 0
              ? Format.joined(hosts, title)
              : Format.joined(
                  hosts, title, style.changed(Format.oneLine(what)), Format.time(changes.millis)));
    });
    complete.clear();
    return lines;
  }
}
