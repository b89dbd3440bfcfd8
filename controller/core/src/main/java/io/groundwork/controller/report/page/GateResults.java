package io.groundwork.controller.report.page;

import io.groundwork.controller.report.history.LogEntry;
import io.groundwork.controller.report.history.RunLog;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Lists the gates with their proofs. If a gate was checked more than once, the last verdict counts.
 */
public final class GateResults {
  /** A gate that passed on more hosts than this is shown as one line that can be expanded. */
  private static final int FEW = 5;

  private GateResults() {}

  /** A gate on all hosts where it was checked. */
  public record Gate(String component, String name, List<Verdict> verdicts) {

    public int open() {
      return (int) verdicts.stream().filter(Verdict::pass).count();
    }

    /** Returns whether the gate is shown as one line that can be expanded. */
    public boolean folded() {
      return verdicts.size() > FEW && open() == verdicts.size();
    }
  }

  /**
   * @param said the proof, or why the gate is closed
   * @param asked number of verdicts in the run
   */
  public record Verdict(
      String host, boolean pass, String verdict, String said, String time, int asked) {}

  static List<Gate> of(RunLog log) {
    Map<List<String>, Map<String, Verdict>> gates = new LinkedHashMap<>();
    for (LogEntry e : log.of("gate")) {
      String verdict = e.text("verdict");
      boolean pass = verdict.equals("pass");
      Map<String, Verdict> of =
          gates.computeIfAbsent(
              List.of(e.text("component"), e.text("gate")), key -> new LinkedHashMap<>());
      Verdict before = of.get(e.host());
      of.put(
          e.host(),
          new Verdict(
              e.host().isEmpty() ? "whole cluster" : e.host(),
              pass,
              verdict,
              e.text(pass ? "proof" : "why"),
              PageFormat.time(e.number("millis")),
              before == null ? 1 : before.asked() + 1));
    }
    List<Gate> all = new ArrayList<>();
    gates.forEach((key, verdicts) ->
        all.add(new Gate(key.get(0), key.get(1), List.copyOf(verdicts.values()))));
    return all;
  }
}
