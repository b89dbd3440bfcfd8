package io.groundwork.controller.engine;

import io.groundwork.agent.facts.FactRequest.FileLines;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.store.RecordKind;
import io.groundwork.controller.component.Gate;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Tracks which gates that write have passed since each host's last change: those in its record, and
 * those of this run. A line of the record has the component, the host or a dash, and the gate.
 */
public final class PassedGates {
  public static final String PATH = RecordKind.GATES.path();
  public static final FileLines REQUEST = FileLines.all(PATH);

  private final Map<String, Set<String>> recorded = new HashMap<>();
  private final Set<String> changedHosts = new HashSet<>();
  private final Set<String> passedInRun = new HashSet<>();
  private boolean hasClosedGate;

  /** Reads a host's record once. Later facts may be older than what the run has done. */
  synchronized void read(String host, Facts facts) {
    recorded.computeIfAbsent(host, name -> new HashSet<>(lines(facts)));
  }

  private static List<String> lines(Facts facts) {
    try {
      return RecordKind.GATES.lines(facts.answer(REQUEST).optionalText().orElse(""));
    } catch (IOException e) {
      // A missing, damaged or newer record proves nothing, so all gates run and replace it.
      return List.of();
    }
  }

  /** Drops a host's gates of some components, and returns whether this is its first change. */
  synchronized boolean expire(String host, Predicate<String> components) {
    Objects.requireNonNull(recorded.get(host))
        .removeIf(line -> components.test(line.split(" ", 2)[0]));
    return changedHosts.add(host);
  }

  /** Notes the final verdict of a gate. */
  public synchronized void note(Gate gate, boolean hasPassed) {
    String line = line(gate);
    if (hasPassed) {
      passedInRun.add(line);
    } else {
      hasClosedGate = true;
      passedInRun.remove(line);
      recorded.values().forEach(lines -> lines.remove(line));
    }
  }

  /** Leaves out hosts that the run has uninstalled, so that they get no new record. */
  public synchronized void forget(Collection<String> hosts) {
    hosts.forEach(recorded::remove);
  }

  /** Checks whether a gate that writes has stayed closed in this run. */
  public synchronized boolean hasClosedGate() {
    return hasClosedGate;
  }

  synchronized boolean isDue(Gate gate) {
    String line = line(gate);
    return !passedInRun.contains(line)
        && recorded.values().stream().anyMatch(lines -> !lines.contains(line));
  }

  /** Returns the records that differ from those on the hosts, by host. */
  synchronized Map<String, Resource> updates() {
    Map<String, Resource> updates = new TreeMap<>();
    recorded.forEach((host, kept) -> {
      Set<String> lines = new TreeSet<>(kept);
      if (lines.addAll(passedInRun) || (changedHosts.contains(host) && !lines.isEmpty())) {
        String about = "the gates that have passed since the last change of this host.";
        updates.put(host, File.ofRecord(PATH, RecordKind.GATES.text(about, List.copyOf(lines))));
      }
    });
    return updates;
  }

  private static String line(Gate gate) {
    return gate.component()
        + " "
        + Objects.requireNonNullElse(gate.host(), "-")
        + " "
        + gate.name();
  }
}
