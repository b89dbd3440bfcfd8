package io.groundwork.controller.report.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Compares two runs.
 *
 * @param times activities whose duration differs, the largest difference first
 * @param changes changes that only one of the runs made
 * @param gates gates whose verdicts differ, or that only one run checked
 * @param findings warnings and errors that only one run has
 */
public record RunComparison(
    RunLog first,
    RunLog second,
    List<Time> times,
    List<Only> changes,
    List<Gate> gates,
    List<Only> findings) {

  /** Smaller differences are ignored as random variation. */
  private static final long SMALLEST_MILLIS = 50;

  private static final int SHOWN = 25;

  /**
   * The duration of an activity in both runs.
   *
   * @param host "" if it does not belong to a single host
   * @param kind settle, gate, transfer, wait ...
   * @param first milliseconds; -1 if the run has no such activity
   * @param second milliseconds; -1 if the run has no such activity
   */
  public record Time(String host, String kind, String what, long first, long second) {

    /**
     * Returns how much longer the second run took, in milliseconds; negative if the first took
     * longer.
     */
    public long difference() {
      return Math.max(0, second) - Math.max(0, first);
    }
  }

  /** Something that only one of the runs has. */
  public record Only(boolean inFirst, String host, String what) {}

  /** The verdicts of a gate; "" if the run did not check it. */
  public record Gate(String host, String name, String first, String second) {}

  private record Key(String host, String kind, String what) {}

  /** Compares two logs. */
  public static RunComparison of(RunLog first, RunLog second) {
    return new RunComparison(
        first,
        second,
        times(first, second),
        only(changes(first), changes(second)),
        gates(first, second),
        only(findings(first), findings(second)));
  }

  private static List<Time> times(RunLog first, RunLog second) {
    Map<Key, Long> one = times(first);
    Map<Key, Long> other = times(second);
    Set<Key> all = new LinkedHashSet<>(one.keySet());
    all.addAll(other.keySet());
    return all.stream()
        .map(key ->
            new Time(
                key.host(),
                key.kind(),
                key.what(),
                one.getOrDefault(key, -1L),
                other.getOrDefault(key, -1L)))
        .filter(time -> Math.abs(time.difference()) >= SMALLEST_MILLIS)
        .sorted(Comparator.comparingLong((Time time) -> -Math.abs(time.difference())))
        .limit(SHOWN)
        .toList();
  }

  /**
   * Returns the durations by activity. An activity that happened more than once counts with its
   * sum.
   */
  private static Map<Key, Long> times(RunLog log) {
    Map<Key, Long> times = new LinkedHashMap<>();
    for (LogEntry e : log.entries()) {
      boolean gate = e.kind().equals("gate");
      if (gate || e.kind().equals("spent")) {
        String kind = gate ? "gate" : e.text("kind");
        String what = gate ? e.text("gate") : e.text("what");
        String component = e.text("component");
        String whole = component.isEmpty() ? what : component + ": " + what;
        times.merge(new Key(e.host(), kind, whole), e.number("millis"), Long::sum);
      }
    }
    return times;
  }

  private static Set<Key> changes(RunLog log) {
    Set<Key> changes = new LinkedHashSet<>();
    for (LogEntry e : log.of("resource")) {
      if (!e.text("outcome").equals("same")) {
        changes.add(new Key(e.host(), e.text("component"), e.text("resource")));
      }
    }
    return changes;
  }

  private static Set<Key> findings(RunLog log) {
    Set<Key> findings = new LinkedHashSet<>();
    for (LogEntry e : log.of("finding")) {
      if (!e.text("level").equals("pass")) {
        findings.add(new Key(e.host(), e.text("check"), e.text("level") + ": " + e.text("seen")));
      }
    }
    return findings;
  }

  private static List<Only> only(Set<Key> first, Set<Key> second) {
    List<Only> only = new ArrayList<>();
    first.stream().filter(key -> !second.contains(key)).forEach(key -> only.add(only(true, key)));
    second.stream().filter(key -> !first.contains(key)).forEach(key -> only.add(only(false, key)));
    return only;
  }

  private static Only only(boolean inFirst, Key key) {
    return new Only(inFirst, key.host(), key.kind() + ": " + key.what());
  }

  private static List<Gate> gates(RunLog first, RunLog second) {
    Map<Key, String> one = gates(first);
    Map<Key, String> other = gates(second);
    Set<Key> all = new LinkedHashSet<>(one.keySet());
    all.addAll(other.keySet());
    return all.stream()
        .map(key ->
            new Gate(
                key.host(),
                key.kind() + ": " + key.what(),
                one.getOrDefault(key, ""),
                other.getOrDefault(key, "")))
        .filter(gate -> !word(gate.first()).equals(word(gate.second())))
        .toList();
  }

  /**
   * Returns the verdict without its proof: proofs differ from run to run, which is no difference.
   */
  private static String word(String verdict) {
    return verdict.split(": ", 2)[0];
  }

  private static Map<Key, String> gates(RunLog log) {
    Map<Key, String> gates = new LinkedHashMap<>();
    for (LogEntry e : log.of("gate")) {
      boolean pass = e.text("verdict").equals("pass");
      String said = pass ? "open" : e.text("verdict") + ": " + e.text("why");
      gates.put(new Key(e.host(), e.text("component"), e.text("gate")), said);
    }
    return gates;
  }

  /** Returns whether the runs differ only in their durations. */
  public boolean alike() {
    return changes.isEmpty() && gates.isEmpty() && findings.isEmpty();
  }
}
