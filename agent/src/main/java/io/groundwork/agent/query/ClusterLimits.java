package io.groundwork.agent.query;

import java.util.Locale;

/**
 * The size of a Kafka cluster up to which its partitions and offsets can be listed, with the heaps
 * of the probe, the agent and 512 MB on the operator's machine. Queries that count on the node have
 * no limit.
 */
public final class ClusterLimits {
  public static final int PARTITIONS = 250_000;
  public static final int OFFSETS = 2_500_000;

  private ClusterLimits() {}

  /** Says that the cluster has too many partitions. */
  public static String tooManyPartitions() {
    return exceeded(PARTITIONS, "partitions");
  }

  /** Says that the cluster has too many offsets. */
  public static String tooManyOffsets() {
    return exceeded(OFFSETS, "committed offsets");
  }

  private static String exceeded(int limit, String what) {
    return String.format(
        Locale.ROOT,
        "the cluster has more than %,d %s, the most that Groundwork lists",
        limit,
        what);
  }
}
