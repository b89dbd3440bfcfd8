package io.groundwork.controller.component.baseline;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Passes when the hosts' clocks agree. Each clock is queried once, and the answer is assumed to be
 * from the middle of the round trip, so it is accurate to half of the round-trip time.
 *
 * @param hosts whose clocks are compared with the median of all
 */
record ClocksAgree(List<String> hosts) implements Gate {
  private static final int CLOCK_MILLIS = 5000;

  /**
   * Maximum difference from the median. Two hosts then differ by a second at most, the limit for
   * comparing their logs and leases.
   */
  private static final long MOST_MILLIS = 500;

  @Override
  public String name() {
    return "clocks in step";
  }

  @Override
  public String component() {
    return Baseline.NAME;
  }

  /** chronyd corrects the clock within its first measurements. */
  @Override
  public Duration timeout() {
    return Duration.ofSeconds(60);
  }

  @Override
  public List<Suspect> suspects() {
    return hosts.stream().map(host -> new Suspect(host, "chronyd.service", 0, "")).toList();
  }

  /** A clock's difference from the controller's, and its accuracy, in milliseconds. */
  private record Offset(long millis, long errorMillis) {}

  @Override
  public Verdict check(NodeQueries nodeQueries) {
    Map<String, Offset> offsets = new LinkedHashMap<>();
    for (String host : hosts) {
      long before = System.currentTimeMillis();
      long start = System.nanoTime();
      QueryResult<Answer.Numeric> time = nodeQueries.ask(host, new NodeQuery.Clock(CLOCK_MILLIS));
      long way = (System.nanoTime() - start) / 1_000_000;
      if (!time.isAnswered()) {
        return Verdict.closed(time);
      }
      offsets.put(host, new Offset(time.answer().value() - before - way / 2, way / 2 + 1));
    }
    List<Long> sorted = new ArrayList<>(offsets.values().stream().map(Offset::millis).toList());
    sorted.sort(null);
    long median = sorted.get(sorted.size() / 2);
    return evaluate(offsets, median);
  }

  private static Verdict evaluate(Map<String, Offset> offsets, long median) {
    long most = 0;
    for (Map.Entry<String, Offset> entry : offsets.entrySet()) {
      long off = entry.getValue().millis() - median;
      long surely = Math.max(0, Math.abs(off) - entry.getValue().errorMillis());
      if (surely > MOST_MILLIS) {
        return new Verdict.NotYet(
            entry.getKey()
                + "'s clock is "
                + Math.abs(off)
                + " ms "
                + (off > 0 ? "ahead of" : "behind")
                + " the median of all hosts");
      }
      most = Math.max(most, Math.abs(off));
    }
    return new Verdict.Pass(offsets.size() + " clocks within " + most + " ms of their median");
  }
}
