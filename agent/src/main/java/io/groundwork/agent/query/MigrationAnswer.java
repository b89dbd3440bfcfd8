package io.groundwork.agent.query;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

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

  /** The values that must come across, by the descriptions of {@link MigrationQuery.Contents}. */
  record Contents(Map<String, String> byDescription) implements MigrationAnswer {}

  /**
   * What the log of a controller says.
   *
   * @param state null if the controller has received nothing yet
   * @param lastChange offset of the last change; -1 if only a snapshot has it
   */
  record LogState(MigrationQuery.@Nullable State state, long lastChange)
      implements MigrationAnswer {}

  /**
   * What ZooKeeper has of the migration.
   *
   * @param reached the offset in the controllers' log that it has reached; -1 before the copy, and
   *     null if it knows no migration
   * @param brokers ids of the brokers that are registered there, separated by commas
   */
  record ZooKeeperProgress(@Nullable Long reached, String brokers) implements MigrationAnswer {
    public OptionalLong offset() {
      return reached == null ? OptionalLong.empty() : OptionalLong.of(reached);
    }
  }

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
