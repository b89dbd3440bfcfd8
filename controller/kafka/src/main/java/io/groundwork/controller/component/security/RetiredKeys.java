package io.groundwork.controller.component.security;

import io.groundwork.agent.facts.FactRequest.FileLines;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.store.RecordKind;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.installed.InstalledCluster;
import io.groundwork.controller.report.InvalidInputException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The record, on every member, that keys have left the cluster with a machine. It keeps their
 * retirement due if the command that removed or rebuilt the host could not carry it out.
 *
 * @param generation the highest number of a generation that must no longer be accepted
 * @param removed the hosts whose removal is recorded, so that a repeated command retires nothing
 * @param numbers the number of each host's present key, where it is above 1; lower ones are retired
 * @param numberedIn the highest generation in which one of these numbers was raised
 */
record RetiredKeys(
    int generation, Set<String> removed, Map<String, Integer> numbers, int numberedIn) {
  static final String PATH = RecordKind.RETIRED_KEYS.path();
  private static final String GENERATION = "generation=";
  private static final String REMOVED = "removed=";
  private static final String NUMBERED_IN = "numbered-in=";
  private static final String KEY = "key=";
  private static final RetiredKeys NONE = new RetiredKeys(0, Set.of(), Map.of(), 0);
  static final FileLines REQUEST = FileLines.all(PATH);

  /**
   * Returns what the hosts have recorded, taken together.
   *
   * @throws InvalidInputException if a record is damaged, or has a later format
   */
  static RetiredKeys of(PlanContext hosts) {
    String next =
        "Use the version that wrote it. If it is damaged, copy the file from another member.";
    List<RetiredKeys> all =
        InstalledCluster.of(hosts).copies(REQUEST, machine -> true, RetiredKeys::parse, next);
    return all.stream().reduce(NONE, RetiredKeys::and);
  }

  private RetiredKeys and(RetiredKeys other) {
    Set<String> hosts = new TreeSet<>(removed);
    hosts.addAll(other.removed);
    Map<String, Integer> highest = new TreeMap<>(numbers);
    other.numbers.forEach((host, number) -> highest.merge(host, number, Math::max));
    return new RetiredKeys(
        Math.max(generation, other.generation),
        hosts,
        highest,
        Math.max(numberedIn, other.numberedIn));
  }

  private static RetiredKeys parse(String text) throws IOException {
    int generation = 0;
    int numberedIn = 0;
    Set<String> removed = new TreeSet<>();
    Map<String, Integer> numbers = new TreeMap<>();
    for (String line : RecordKind.RETIRED_KEYS.lines(text)) {
      String value = line.substring(line.indexOf('=') + 1).strip();
      if (line.startsWith(REMOVED)) {
        removed.add(value);
      } else if (line.startsWith(GENERATION)) {
        generation = Math.max(generation, parseNumber(value));
      } else if (line.startsWith(NUMBERED_IN)) {
        numberedIn = parseNumber(value);
      } else if (line.startsWith(KEY)) {
        int blank = value.indexOf(' ');
        numbers.put(
            value.substring(blank + 1), parseNumber(value.substring(0, Math.max(0, blank))));
      }
    }
    return new RetiredKeys(generation, removed, numbers, numberedIn);
  }

  private static int parseNumber(String value) throws IOException {
    if (!value.matches("[0-9]{1,9}")) {
      throw RecordKind.damaged();
    }
    return Integer.parseInt(value);
  }

  /** Returns the highest generation that has a retired key. */
  int lastGeneration() {
    return Math.max(generation, numberedIn);
  }

  /** Returns it with a new number for a host's key, which is raised in this generation. */
  RetiredKeys withNumber(String host, int number, int raisedIn) {
    return and(new RetiredKeys(0, Set.of(), Map.of(host, number), raisedIn));
  }

  RetiredKeys withRemoved(Set<String> hosts) {
    return new RetiredKeys(generation, hosts, numbers, numberedIn);
  }

  /** Returns a context in which all hosts have this record. */
  PlanContext in(PlanContext hosts) {
    String text = file().content();
    Map<String, Facts> facts = new LinkedHashMap<>(hosts.facts());
    facts.replaceAll((_, own) -> StartedKeys.withText(own, REQUEST, text));
    return hosts.withFacts(facts);
  }

  /** Returns the file. */
  File file() {
    List<String> lines =
        new ArrayList<>(List.of(GENERATION + generation, NUMBERED_IN + numberedIn));
    new TreeSet<>(removed).forEach(host -> lines.add(REMOVED + host));
    new TreeMap<>(numbers).forEach((host, number) -> lines.add(KEY + number + " " + host));
    String about = "keys up to this generation, and below these numbers, are retired.";
    return File.ofRecord(PATH, RecordKind.RETIRED_KEYS.text(about, lines));
  }
}
