package io.groundwork.controller.report.page;

import io.groundwork.controller.report.ExitCodes;
import io.groundwork.controller.report.history.LogEntry;
import io.groundwork.controller.report.history.RunLog;
import java.util.ArrayList;
import java.util.List;

/**
 * The head of the page: the result of the run and its most important figures.
 *
 * @param state good, changed, bad or open; decides the colour
 * @param verdict the result in a few words
 * @param reason why the run failed; "" if it succeeded
 */
public record Overview(
    String title,
    String state,
    String verdict,
    String reason,
    List<Fact> facts,
    List<Fact> counts) {

  /**
   * A name and its value.
   *
   * @param bad whether the value should be 0 and is not
   */
  public record Fact(String name, String value, boolean bad) {}

  static Overview of(RunLog log, List<GateResults.Gate> gates) {
    String cluster = log.cluster().isEmpty() ? "" : " of " + log.cluster();
    return new Overview(
        log.command() + cluster,
        state(log),
        RunResult.of(log),
        RunResult.reason(log),
        facts(log),
        counts(log, gates));
  }

  private static String state(RunLog log) {
    return switch (log.exit()) {
      case ExitCodes.DONE -> "good";
      case ExitCodes.WOULD_CHANGE -> "changed";
      case -1 -> "open";
      default -> "bad";
    };
  }

  private static List<Fact> facts(RunLog log) {
    LogEntry start = log.first("start");
    List<Fact> facts = new ArrayList<>();
    fact(facts, "Cluster", log.cluster());
    fact(facts, "Inventory", start.text("inventory"));
    String typed = String.join(" ", start.list("arguments"));
    fact(facts, "Command", typed.isEmpty() ? log.command() : "groundwork " + typed);
    fact(facts, "User", log.who());
    fact(facts, "Started", PageFormat.when(log.began()));
    fact(
        facts,
        "Duration",
        PageFormat.time(log.millis()) + (log.ended() ? "" : " until the last log entry"));
    fact(
        facts,
        "Exit code",
        log.ended() ? log.exit() + ": " + log.exitMeaning() : "none: the run did not finish");
    fact(facts, "Run", log.id());
    fact(facts, "Groundwork", start.text("version"));
    return facts;
  }

  private static void fact(List<Fact> facts, String name, String value) {
    if (!value.isEmpty()) {
      facts.add(new Fact(name, value, false));
    }
  }

  private static List<Fact> counts(RunLog log, List<GateResults.Gate> gates) {
    int hosts = HostMatrix.hosts(log).size();
    long closed = gates.stream().mapToInt(gate -> gate.verdicts().size() - gate.open()).sum();
    long open = gates.stream().mapToInt(GateResults.Gate::open).sum();
    List<Fact> counts = new ArrayList<>();
    counts.add(new Fact(hosts == 1 ? "host" : "hosts", "" + hosts, false));
    for (String outcome : List.of("changed", "would-change", "same", "stuck")) {
      long count =
          log.of("resource").stream().filter(e -> e.text("outcome").equals(outcome)).count();
      if (count > 0 || outcome.equals("changed")) {
        counts.add(
            new Fact(
                outcome
                    .replace("would-change", "would change")
                    .replace("same", "unchanged")
                    .replace("stuck", "failed"),
                "" + count,
                outcome.equals("stuck")));
      }
    }
    if (open + closed > 0) {
      counts.add(new Fact("gates open", open + " of " + (open + closed), closed > 0));
    }
    for (String level : List.of("warning", "error")) {
      long count = log.of("finding").stream().filter(e -> e.text("level").equals(level)).count();
      if (count > 0) {
        counts.add(new Fact(level + (count == 1 ? "" : "s"), "" + count, level.equals("error")));
      }
    }
    return counts;
  }
}
