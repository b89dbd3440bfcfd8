package io.groundwork.controller.report.page;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Shows what each host did when. Each host has a band, with a lane for each kind of activity, and
 * further lanes if activities of a kind overlap.
 *
 * @param dense whether there are so many hosts that bars have no text
 */
public record Timeline(boolean dense, List<Band> bands, List<Tick> ticks) {

  /** With more hosts than this, lanes are thin. */
  private static final int ROOMY = 6;

  /**
   * Within its step, a resource is drawn only if it took at least one thousandth of the run, or
   * failed.
   */
  private static final int SMALLEST_PART = 1000;

  private static final int TICKS = 8;

  /** The lanes of a host from top to bottom. The kinds in a set share a lane. */
  private static final List<Set<String>> LANES =
      List.of(
          Set.of("connect", "look", "prepare", "settle", "open"),
          Set.of("transfer"),
          Set.of("gate"),
          Set.of("wait"));

  /** A host, or all activities that do not belong to a single host. */
  public record Band(String name, String host, List<Lane> lanes) {}

  /**
   * Bars that do not overlap, except that the bars of resources lie within those of their steps.
   */
  public record Lane(String name, List<TimelineBar> bars) {}

  /** A mark on the time axis. */
  public record Tick(String left, String label) {}

  static Timeline of(List<WorkSpan> spans, Collection<String> hosts, long whole) {
    Map<String, List<WorkSpan>> by = new LinkedHashMap<>();
    by.put("", new ArrayList<>());
    hosts.forEach(host -> by.put(host, new ArrayList<>()));
    spans.forEach(span -> by.computeIfAbsent(span.host(), h -> new ArrayList<>()).add(span));
    List<Band> bands = new ArrayList<>();
    by.forEach((host, own) -> {
      if (!own.isEmpty()) {
        bands.add(new Band(host.isEmpty() ? "whole cluster" : host, host, lanes(own, whole)));
      }
    });
    return new Timeline(bands.size() > ROOMY, bands, ticks(whole));
  }

  private static List<Lane> lanes(List<WorkSpan> spans, long whole) {
    List<Lane> lanes = new ArrayList<>();
    for (Set<String> kinds : LANES) {
      List<List<WorkSpan>> packed = new ArrayList<>();
      spans.stream()
          .filter(span -> kinds.contains(span.kind()))
          .sorted(Comparator.comparingLong(WorkSpan::begin).thenComparingLong(WorkSpan::end))
          .forEach(span -> pack(span, packed));
      for (List<WorkSpan> row : packed) {
        lanes.add(new Lane(name(kinds), bars(row, spans, whole)));
      }
    }
    return lanes;
  }

  private static String name(Set<String> kinds) {
    return kinds.size() > 1 ? "steps" : kinds.iterator().next() + "s";
  }

  /** Adds the span to the first row where it does not overlap with others. */
  private static void pack(WorkSpan span, List<List<WorkSpan>> rows) {
    for (List<WorkSpan> row : rows) {
      if (row.get(row.size() - 1).end() <= span.begin() + 1) {
        row.add(span);
        return;
      }
    }
    rows.add(new ArrayList<>(List.of(span)));
  }

  private static List<TimelineBar> bars(List<WorkSpan> row, List<WorkSpan> all, long whole) {
    List<TimelineBar> bars = new ArrayList<>();
    for (WorkSpan span : row) {
      bars.add(bar(span, whole));
      if (span.kind().equals("settle")) {
        all.stream()
            .filter(part -> within(part, span, whole))
            .forEach(part -> bars.add(bar(part, whole)));
      }
    }
    return bars;
  }

  private static boolean within(WorkSpan part, WorkSpan step, long whole) {
    return part.kind().equals("resource")
        && part.component().equals(step.component())
        && part.begin() >= step.begin() - 20
        && part.end() <= step.end() + 20
        && (part.bad() || part.millis() * SMALLEST_PART >= whole);
  }

  private static TimelineBar bar(WorkSpan span, long whole) {
    String title =
        span.label()
            + " · "
            + PageFormat.time(span.millis())
            + ", from "
            + PageFormat.time(span.begin())
            + " to "
            + PageFormat.time(span.end());
    return new TimelineBar(
        span.kind(), span.bad(), span.label(), title, span.begin(), span.end(), whole);
  }

  /** Returns a few marks at round times. */
  private static List<Tick> ticks(long whole) {
    long step = 1;
    for (int i = 0; whole / step > TICKS; i++) {
      step = i % 3 == 0 ? step * 2 : i % 3 == 1 ? step / 2 * 5 : step * 2;
    }
    List<Tick> ticks = new ArrayList<>();
    for (long at = 0; at <= whole; at += step) {
      ticks.add(new Tick(new TimelineBar("", false, "", "", at, at, whole).left(), label(at)));
    }
    return ticks;
  }

  private static String label(long millis) {
    return millis == 0 ? "0" : PageFormat.time(millis).replace(".0 s", " s");
  }

  /** Returns the kinds that occur, in the order of the lanes, for the legend. */
  public List<String> kinds() {
    Set<String> there = new LinkedHashSet<>();
    for (Band band : bands) {
      band.lanes().forEach(lane -> lane.bars().forEach(bar -> there.add(bar.kind())));
    }
    return List.of(
            "prepare", "connect", "look", "settle", "resource", "transfer", "gate", "wait", "open")
        .stream()
        .filter(there::contains)
        .toList();
  }
}
