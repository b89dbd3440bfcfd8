package io.groundwork.controller.report;

import io.groundwork.controller.report.Terminal.Style;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Writes the end of {@code history}: the past runs, newest last. Reports of several nodes about the
 * same run are joined into one line.
 */
final class HistorySummary implements Summary {
  private static final DateTimeFormatter WHEN =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm", Locale.ROOT);

  @Override
  public String text(RunState runState, RunEvent.Summary summary, Style style) {
    boolean nodes = runState.pasts.stream().anyMatch(past -> past.host() != null);
    List<String> heads = new ArrayList<>(List.of("run", "started", "user", "command", "cluster"));
    heads.addAll(nodes ? List.of("changed", "result") : List.of("changed", "duration", "result"));
    List<List<String>> rows = nodes ? nodes(runState) : logs(runState);
    String none = nodes || !rows.isEmpty() ? "" : "No runs found.\n";
    StringBuilder notes = new StringBuilder();
    runState.notes.forEach(
        note -> notes.append(Format.joined(String.valueOf(note.host()), note.text())).append('\n'));
    return none
        + Tables.of(heads, rows)
        + differences(runState)
        + notes
        + (summary.exitCode() == 0
            ? ""
            : SummaryLine.line(runState, summary, "Some runs could not be read", style));
  }

  private static String differences(RunState runState) {
    List<List<String>> rows = new ArrayList<>();
    for (ResultEvent.RunsDiffer e : runState.differences) {
      String host = e.host() == null ? "cluster" : e.host();
      rows.add(List.of(e.kind(), host, e.what(), e.first(), e.second()));
    }
    return Tables.of(List.of("difference", "host", "what", "first run", "second run"), rows);
  }

  private static List<List<String>> logs(RunState runState) {
    List<List<String>> rows = new ArrayList<>();
    for (ResultEvent.PastRun past : runState.pasts) {
      List<String> row = head(past);
      row.add(String.valueOf(past.changed()));
      row.add(past.millis() == null ? "" : Format.time(past.millis()));
      row.add(past.result());
      rows.add(row);
    }
    return rows;
  }

  private static List<List<String>> nodes(RunState runState) {
    Map<String, List<ResultEvent.PastRun>> runs = new LinkedHashMap<>();
    runState.pasts.stream()
        .sorted(java.util.Comparator.comparing(ResultEvent.PastRun::run))
        .forEach(past -> runs.computeIfAbsent(past.run(), run -> new ArrayList<>()).add(past));
    List<List<String>> rows = new ArrayList<>();
    runs.values()
        .forEach(told -> {
          Map<String, List<String>> hosts = new LinkedHashMap<>();
          told.forEach(past ->
              hosts
                  .computeIfAbsent(past.result(), result -> new ArrayList<>())
                  .add(String.valueOf(past.host())));
          List<String> results = new ArrayList<>();
          hosts.forEach((result, of) -> results.add(String.join(", ", of) + ": " + result));
          List<String> row = head(told.get(0));
          row.add(String.valueOf(told.stream().mapToInt(ResultEvent.PastRun::changed).sum()));
          row.add(String.join("; ", results));
          rows.add(row);
        });
    return rows;
  }

  private static List<String> head(ResultEvent.PastRun past) {
    return new ArrayList<>(
        List.of(
            past.run(),
            WHEN.format(past.began().atZone(ZoneId.systemDefault())),
            past.who(),
            past.command(),
            past.cluster()));
  }
}
