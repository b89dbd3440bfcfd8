package io.groundwork.controller.component.security;

import io.groundwork.agent.facts.FactRequest.FileLines;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.store.RecordKind;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.installed.InstalledCluster;
import io.groundwork.controller.report.InvalidInputException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The record, on every member, that keys have left the cluster with a machine. It keeps their
 * retirement due if the command that removed or rebuilt the host could not carry it out.
 *
 * @param generation the highest number of a generation that must no longer be accepted
 * @param removed the hosts whose removal is recorded, so that a repeated command retires nothing
 */
record RetiredKeys(int generation, Set<String> removed) {
  static final String PATH = RecordKind.RETIRED_KEYS.path();
  private static final String GENERATION = "generation=";
  private static final String REMOVED = "removed=";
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
    Set<String> removed = new TreeSet<>();
    all.forEach(each -> removed.addAll(each.removed));
    return new RetiredKeys(all.stream().mapToInt(RetiredKeys::generation).max().orElse(0), removed);
  }

  private static RetiredKeys parse(String text) throws IOException {
    int generation = 0;
    Set<String> removed = new TreeSet<>();
    for (String line : RecordKind.RETIRED_KEYS.lines(text)) {
      String value = line.substring(line.indexOf('=') + 1).strip();
      if (line.startsWith(REMOVED)) {
        removed.add(value);
      } else if (line.startsWith(GENERATION)) {
        if (!value.matches("[0-9]{1,9}")) {
          throw RecordKind.damaged();
        }
        generation = Math.max(generation, Integer.parseInt(value));
      }
    }
    return new RetiredKeys(generation, removed);
  }

  /** Returns the file. */
  File file() {
    List<String> lines = new ArrayList<>(List.of(GENERATION + generation));
    new TreeSet<>(removed).forEach(host -> lines.add(REMOVED + host));
    String about = "keys up to this generation must no longer be accepted.";
    return File.ofRecord(PATH, RecordKind.RETIRED_KEYS.text(about, lines));
  }
}
