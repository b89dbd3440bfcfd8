package io.groundwork.controller.report.page;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * Divides the duration of a run by activity. Activities on several hosts overlap, so each moment
 * counts once, for the activity with the highest priority on any host: transfer before settle
 * (unpacking waits for tarballs), then gate, look, connect and prepare.
 */
public final class TimeShares {
  private static final List<String> ORDER =
      List.of("transfer", "settle", "gate", "look", "connect", "prepare");

  private TimeShares() {}

  /**
   * The share of one activity.
   *
   * @param kind the activity; "other" if none was logged
   */
  public record Share(String kind, long millis, TimelineBar bar) {

    /** Returns the formatted duration. */
    public String time() {
      return PageFormat.time(millis);
    }
  }

  /** Returns the shares in the order of a run. Their sum is the whole duration. */
  static List<Share> of(List<WorkSpan> spans, long whole) {
    TreeSet<Long> edges = new TreeSet<>(List.of(0L, whole));
    spans.forEach(span -> {
      edges.add(span.begin());
      edges.add(span.end());
    });
    long[] sums = new long[ORDER.size() + 1];
    List<Long> at = List.copyOf(edges);
    for (int i = 1; i < at.size(); i++) {
      sums[kind(spans, at.get(i - 1), at.get(i))] += at.get(i) - at.get(i - 1);
    }
    List<Share> shares = new ArrayList<>();
    long begin = 0;
    for (int kind : new int[] {5, 4, 3, 0, 1, 2, 6}) {
      if (sums[kind] > 0) {
        String name = kind < ORDER.size() ? ORDER.get(kind) : "other";
        long end = begin + sums[kind];
        shares.add(
            new Share(name, sums[kind], new TimelineBar(name, false, "", "", begin, end, whole)));
        begin = end;
      }
    }
    return shares;
  }

  private static int kind(List<WorkSpan> spans, long from, long to) {
    int best = ORDER.size();
    for (WorkSpan span : spans) {
      if (span.begin() <= from && span.end() >= to) {
        int rank = ORDER.indexOf(span.kind());
        best = rank >= 0 && rank < best ? rank : best;
      }
    }
    return best;
  }
}
