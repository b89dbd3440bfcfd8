package io.groundwork.agent.query;

import java.util.Comparator;

/**
 * Where a replica's log ends. The greater one is the newer: a later leader has replaced what an
 * earlier one wrote beyond their common offset.
 *
 * @param leaderEpoch of its last message; -1 if there is none, or its format has none
 * @param offset the one after its last message
 */
public record LogEnd(int leaderEpoch, long offset) implements Comparable<LogEnd> {
  public static final LogEnd NONE = new LogEnd(-1, 0);

  @Override
  public int compareTo(LogEnd other) {
    return Comparator.comparingInt(LogEnd::leaderEpoch)
        .thenComparingLong(LogEnd::offset)
        .compare(this, other);
  }
}
