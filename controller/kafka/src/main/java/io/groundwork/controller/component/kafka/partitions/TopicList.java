package io.groundwork.controller.component.kafka.partitions;

import io.groundwork.agent.query.Answer.PartitionCount;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Names of topics, with a count of further topics that are not named.
 *
 * @param more upper limit of further topics; a topic with partitions in several groups is counted
 *     more than once
 */
public record TopicList(SortedSet<String> names, int more) {
  public static TopicList of(List<PartitionCount> tallies) {
    SortedSet<String> names = new TreeSet<>();
    tallies.forEach(partitionCount -> names.addAll(partitionCount.topicNames()));
    return new TopicList(
        names,
        tallies.stream()
            .mapToInt(
                partitionCount -> partitionCount.topicCount() - partitionCount.topicNames().size())
            .sum());
  }

  TopicList and(TopicList others) {
    SortedSet<String> all = new TreeSet<>(names);
    all.addAll(others.names);
    return new TopicList(all, more + others.more);
  }

  public boolean isEmpty() {
    return names.isEmpty();
  }

  /** Describes the number of topics, as an estimate if not all are named. */
  public String count() {
    return more == 0 ? String.valueOf(names.size()) : "about " + (names.size() + more);
  }

  /** Returns the first names, with an ellipsis if there are more. */
  public String examples(int most) {
    String first = names.stream().limit(most).collect(Collectors.joining(", "));
    return isCut(most) ? first + " ..." : first;
  }

  /** Checks whether there are more topics than the limit. */
  public boolean isCut(int most) {
    return more > 0 || names.size() > most;
  }
}
