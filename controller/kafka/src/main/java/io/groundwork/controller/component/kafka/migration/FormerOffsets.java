package io.groundwork.controller.component.kafka.migration;

import io.groundwork.agent.query.MigrationAnswer.GroupOffsets;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The offsets of a group before a step, in arrays: a cluster has millions.
 *
 * <p>Kafka deletes the offsets of a topic that no member of the group has read for {@code
 * offsets.retention.minutes}, and does not tell their age. So a missing offset is lost only if
 * members were reading its topic before the step, and Kafka cannot have deleted it since. Or if its
 * group keeps others, although all of them would expire together.
 */
final class FormerOffsets {
  private final Set<String> assigned;

  /** Whether all offsets have one age: the time since the group's last member left. */
  private final boolean expiresAsOne;

  private final String[] topics;
  private final int[] partitions;
  private final long[] offsets;

  /**
   * @param isStandalone whether the group never has members, so that each offset has its own age
   * @param sharedName returns the one copy of a topic's name that all groups share
   */
  FormerOffsets(GroupOffsets group, boolean isStandalone, UnaryOperator<String> sharedName) {
    expiresAsOne = !isStandalone && !group.hasMembers();
    Collection<String> read = isRebalancing(group) ? group.byTopic().keySet() : group.assigned();
    assigned = read.stream().map(sharedName).collect(Collectors.toUnmodifiableSet());
    topics = new String[group.count()];
    partitions = new int[topics.length];
    offsets = new long[topics.length];
    int at = 0;
    for (Map.Entry<String, Map<Integer, Long>> topic : group.byTopic().entrySet()) {
      String name = sharedName.apply(topic.getKey());
      for (Map.Entry<Integer, Long> each : topic.getValue().entrySet()) {
        topics[at] = name;
        partitions[at] = each.getKey();
        offsets[at++] = each.getValue();
      }
    }
  }

  /** Members have no partitions meanwhile, and may read any of the group's topics. */
  private static boolean isRebalancing(GroupOffsets group) {
    return group.hasMembers() && group.assigned().isEmpty();
  }

  int count() {
    return offsets.length;
  }

  /**
   * Names the offsets that are lower now, or lost.
   *
   * @param isRetentionOver whether the step has lasted as long as Kafka keeps unused offsets
   * @return the number of missing offsets that Kafka may have deleted itself
   */
  int compare(GroupOffsets now, boolean isRetentionOver, Consumer<String> differences) {
    Set<String> stillAssigned = isRebalancing(now) ? assigned : Set.copyOf(now.assigned());
    boolean keepsOthers = expiresAsOne && !now.hasMembers() && hasUnchangedOffset(now);
    // Without members, the time counts from when the last one left. With members, it counts from
    // the last commit for a topic that they no longer read.
    boolean hasJustLeft = !now.hasMembers() && !isRetentionOver;
    int expired = 0;
    for (int at = 0; at < offsets.length; at++) {
      Long offset = present(now, at);
      if (offset != null && offset < offsets[at]) {
        differences.accept(describe(now, at) + " was " + offsets[at] + ", is " + offset);
      } else if (offset == null) {
        if (keepsOthers
            || (assigned.contains(topics[at])
                && (hasJustLeft || stillAssigned.contains(topics[at])))) {
          differences.accept(describe(now, at) + " is missing");
        } else {
          expired++;
        }
      }
    }
    return expired;
  }

  /** A group that has expired may have been used again, and then has only new offsets. */
  private boolean hasUnchangedOffset(GroupOffsets now) {
    return IntStream.range(0, offsets.length)
        .anyMatch(at -> Objects.equals(present(now, at), offsets[at]));
  }

  private @Nullable Long present(GroupOffsets now, int at) {
    return now.byTopic().getOrDefault(topics[at], Map.of()).get(partitions[at]);
  }

  private String describe(GroupOffsets group, int at) {
    return "offset of group " + group.name() + " in " + topics[at] + "-" + partitions[at];
  }
}
