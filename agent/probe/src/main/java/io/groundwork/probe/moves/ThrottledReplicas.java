package io.groundwork.probe.moves;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * A topic's list of throttled replicas, divided into the entries of others and Groundwork's own.
 * Its own follow a mark, which names a partition that no topic has. So a later run can remove
 * exactly these, without a record anywhere else.
 *
 * @param others entries as PARTITION:BROKER, or a star for all replicas
 * @param own entries as PARTITION:BROKER, and those of {@link #rateOfOthers}
 * @param formerMinimum the topic's own min.insync.replicas before it was lowered, {@link
 *     #INHERITED} if it had none; empty if it was not lowered
 */
record ThrottledReplicas(List<String> others, List<String> own, OptionalInt formerMinimum) {
  static final int INHERITED = 0;

  private static final String MARK = Integer.MAX_VALUE + ":" + Integer.MAX_VALUE;
  private static final String MINIMUM = (Integer.MAX_VALUE - 1) + ":";

  static ThrottledReplicas parse(String value) {
    List<String> all =
        Stream.of(value.split(",", -1)).map(String::strip).filter(e -> !e.isEmpty()).toList();
    int mark = all.indexOf(MARK);
    if (mark < 0) {
      return new ThrottledReplicas(all, List.of(), OptionalInt.empty());
    }
    List<String> own = all.subList(mark + 1, all.size());
    return new ThrottledReplicas(
        all.subList(0, mark),
        own.stream().filter(entry -> !entry.startsWith(MINIMUM)).toList(),
        own.stream()
            .filter(entry -> entry.startsWith(MINIMUM))
            .mapToInt(entry -> Integer.parseInt(entry.substring(MINIMUM.length())))
            .findFirst());
  }

  /** Checks whether all replicas are throttled. Kafka accepts no further entry then. */
  boolean isAll() {
    return others.contains("*");
  }

  /**
   * Returns the entry which records that others have set a rate of a broker.
   *
   * @param kind 0 for the leader's rate, 1 for the follower's, 2 for that between directories
   */
  static String rateOfOthers(int kind, int broker) {
    return (Integer.MAX_VALUE - 2 - kind) + ":" + broker;
  }

  /** Returns the list with other entries of Groundwork. Without replicas, it records nothing. */
  ThrottledReplicas with(List<String> replicas, List<String> ratesOfOthers, OptionalInt minimum) {
    List<String> entries =
        replicas.isEmpty()
            ? replicas
            : Stream.concat(ratesOfOthers.stream(), replicas.stream()).toList();
    return isAll() ? this : new ThrottledReplicas(others, entries, minimum);
  }

  /** Returns the value of the setting; empty if it is not needed. */
  String text() {
    List<String> all = new ArrayList<>(others);
    if (!own.isEmpty()) {
      all.add(MARK);
      formerMinimum.ifPresent(minimum -> all.add(MINIMUM + minimum));
      all.addAll(own);
    }
    return String.join(",", all);
  }
}
