package io.groundwork.agent.query;

import java.util.List;
import java.util.Map;

/** The answer to a {@link MigrationQuery} about what a cluster stores. */
public sealed interface MigrationAnswer extends Answer {

  /**
   * The names of all topics and consumer groups.
   *
   * @param partitions the number of the topics' partitions
   * @param standalone those of the groups whose consumers choose their partitions themselves
   */
  record Names(List<String> topics, int partitions, List<String> groups, List<String> standalone)
      implements MigrationAnswer {}

  /** The offsets of some groups, in the order of the query. */
  record OffsetPage(List<GroupOffsets> groups) implements MigrationAnswer {}

  /**
   * The offsets of a consumer group. One that does not exist has neither offsets nor members.
   *
   * @param assigned the topics that its members have partitions of
   * @param byTopic the offsets of each topic by the number of the partition
   */
  record GroupOffsets(
      String name,
      boolean hasMembers,
      List<String> assigned,
      Map<String, Map<Integer, Long>> byTopic) {

    /** Returns the number of its offsets. */
    public int count() {
      return byTopic.values().stream().mapToInt(Map::size).sum();
    }
  }
}
