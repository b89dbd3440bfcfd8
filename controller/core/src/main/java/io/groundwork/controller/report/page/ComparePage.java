package io.groundwork.controller.report.page;

import gg.jte.output.StringOutput;
import io.groundwork.controller.report.history.RunComparison;
import io.groundwork.controller.report.history.RunLog;
import java.util.ArrayList;
import java.util.List;

/** Renders the comparison of two runs as an HTML page. */
public record ComparePage(RunComparison comparison, List<Row> heads) {

  /** A row of the table that identifies the two runs. */
  public record Row(String name, String first, String second) {

    public boolean differs() {
      return !first.equals(second);
    }
  }

  /** Returns the HTML text. */
  public static String render(RunComparison comparison) {
    StringOutput output = new StringOutput(1 << 15);
    ComparePage page = new ComparePage(comparison, heads(comparison));
    RunPage.Pages.ENGINE.render("compare.jte", page, output);
    return output.toString();
  }

  private static List<Row> heads(RunComparison comparison) {
    RunLog first = comparison.first();
    RunLog second = comparison.second();
    List<Row> rows = new ArrayList<>();
    rows.add(new Row("Run", first.id(), second.id()));
    rows.add(new Row("Command", command(first), command(second)));
    rows.add(new Row("Cluster", first.cluster(), second.cluster()));
    rows.add(new Row("Inventory", first.inventory(), second.inventory()));
    rows.add(new Row("User", first.who(), second.who()));
    rows.add(new Row("Started", PageFormat.when(first.began()), PageFormat.when(second.began())));
    rows.add(
        new Row("Duration", PageFormat.time(first.millis()), PageFormat.time(second.millis())));
    rows.add(new Row("Exit code", exit(first), exit(second)));
    rows.add(new Row("Result", RunResult.of(first), RunResult.of(second)));
    return rows;
  }

  private static String command(RunLog log) {
    String typed = String.join(" ", log.first("start").list("arguments"));
    return typed.isEmpty() ? log.command() : "groundwork " + typed;
  }

  private static String exit(RunLog log) {
    return log.ended() ? log.exit() + ": " + log.exitWord() : "none: the run did not finish";
  }

  public RunLog first() {
    return comparison.first();
  }

  public RunLog second() {
    return comparison.second();
  }

  /** Returns the result in one sentence. */
  public String verdict() {
    long longer = second().millis() - first().millis();
    String time =
        "The second run took "
            + PageFormat.time(Math.abs(longer))
            + (longer < 0 ? " less" : " more")
            + " than the first";
    return comparison.alike()
        ? time + "; changes, gates and findings are the same."
        : time + "; changes, gates or findings differ.";
  }

  public String of(String host) {
    return host.isEmpty() ? "whole cluster" : host;
  }

  /** Formats a duration; a dash if there was none. */
  public String time(long millis) {
    return millis < 0 ? "–" : PageFormat.time(millis);
  }

  /** Formats the difference with its sign. */
  public String difference(RunComparison.Time time) {
    return (time.difference() > 0 ? "+" : "−") + PageFormat.time(Math.abs(time.difference()));
  }
}
