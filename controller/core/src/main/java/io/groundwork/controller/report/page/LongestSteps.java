package io.groundwork.controller.report.page;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Lists the activities that took longest. The same activity on several hosts is one line. */
public final class LongestSteps {
  private static final int SHOWN = 15;
  private static final List<String> KINDS =
      List.of("connect", "look", "prepare", "resource", "transfer", "gate");

  private LongestSteps() {}

  /**
   * @param hosts number of hosts
   * @param longest the longest duration
   * @param slowest the host with the longest duration
   * @param typical the median
   */
  public record Line(
      String kind, String what, int hosts, String longest, String slowest, String typical) {}

  static List<Line> of(List<WorkSpan> spans) {
    Map<String, List<WorkSpan>> same = new LinkedHashMap<>();
    spans.stream()
        .filter(span -> KINDS.contains(span.kind()) && span.millis() > 0)
        .forEach(span ->
            same.computeIfAbsent(span.kind() + "\0" + span.label(), key -> new ArrayList<>())
                .add(span));
    return same.values().stream()
        .sorted(Comparator.comparingLong((List<WorkSpan> of) -> slowest(of).millis()).reversed())
        .limit(SHOWN)
        .map(LongestSteps::line)
        .toList();
  }

  private static Line line(List<WorkSpan> spans) {
    WorkSpan slowest = slowest(spans);
    List<Long> times = spans.stream().map(WorkSpan::millis).sorted().toList();
    return new Line(
        slowest.kind(),
        slowest.label(),
        (int) spans.stream().map(WorkSpan::host).distinct().count(),
        PageFormat.time(slowest.millis()),
        slowest.host().isEmpty() ? "whole cluster" : slowest.host(),
        PageFormat.time(times.get(times.size() / 2)));
  }

  private static WorkSpan slowest(List<WorkSpan> spans) {
    return spans.stream().max(Comparator.comparingLong(WorkSpan::millis)).orElseThrow();
  }
}
