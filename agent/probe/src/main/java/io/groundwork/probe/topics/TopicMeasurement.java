package io.groundwork.probe.topics;

import io.groundwork.agent.query.TopicAnswer;
import io.groundwork.agent.query.TopicContents;
import io.groundwork.agent.query.TopicQuery;
import io.groundwork.probe.client.AdminPages;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.GroupList;
import io.groundwork.probe.client.QueryDeadline;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/** Reads the offsets, sizes and readers of topics. */
public final class TopicMeasurement {
  /** Partitions whose offsets are read together. */
  private static final int PARTITIONS = 5000;

  private final Admin admin;
  private final QueryDeadline deadline;
  private final AdminPages pages;

  private final Set<Integer> leaders = new TreeSet<>();
  private final Map<String, List<TopicContents.Partition>> measured = new HashMap<>();
  private final Map<String, Long> lastWrites = new HashMap<>();

  public TopicMeasurement(Admin admin, QueryDeadline deadline) {
    this.admin = admin;
    this.deadline = deadline;
    this.pages = new AdminPages(admin, deadline);
  }

  public TopicAnswer.Contents read(TopicQuery.Measure query)
      throws UnansweredException, InterruptedException {
    List<TopicPartition> partitions = new ArrayList<>();
    pages.topics(
        new TreeSet<>(query.names()), topic -> partitions.addAll(led(topic, query.skipsOffline())));
    Set<String> topics = Set.copyOf(query.names());
    ReplicaSizes sizes = ReplicaSizes.read(admin, leaders, topics, deadline);
    for (List<TopicPartition> page : AdminPages.split(partitions, PARTITIONS)) {
      measure(page, query.ages(), sizes);
    }
    GroupList listed = GroupList.read(admin, pages.topicNames(), deadline);
    Map<String, List<TopicContents.Reader>> readers =
        new ReadingGroups(admin, deadline).of(topics, listed.groups());
    Map<String, TopicContents> contents = new TreeMap<>();
    measured.forEach((topic, own) ->
        contents.put(
            topic,
            new TopicContents(
                own, lastWrites.get(topic), readers.getOrDefault(topic, List.of()), listed.gap())));
    return new TopicAnswer.Contents(contents);
  }

  private List<TopicPartition> led(TopicDescription topic, boolean skipsOffline)
      throws UnansweredException {
    measured.put(topic.name(), new ArrayList<>());
    List<TopicPartition> partitions = new ArrayList<>();
    for (TopicPartitionInfo each : topic.partitions()) {
      TopicPartition partition = new TopicPartition(topic.name(), each.partition());
      if (each.leader() != null && each.leader().id() >= 0) {
        partitions.add(partition);
        leaders.add(each.leader().id());
      } else if (!skipsOffline) {
        throw new UnansweredException("partition " + partition + " has no leader", false);
      }
    }
    return partitions;
  }

  private void measure(List<TopicPartition> partitions, Map<String, Long> ages, ReplicaSizes sizes)
      throws UnansweredException, InterruptedException {
    long now = System.currentTimeMillis();
    // The local start comes first: a deletion between the requests must not look like tiering.
    Map<TopicPartition, Long> localStarts = localStarts(partitions);
    var starts = offsets(partitions, partition -> OffsetSpec.earliest());
    // The end comes first: a message that arrives between the two requests must not count as old.
    var ends = offsets(partitions, partition -> OffsetSpec.latest());
    // A search by time reads from the remote tier, so it is made only where an age is asked for.
    var recents =
        offsets(
            partitions.stream().filter(each -> ages.containsKey(each.topic())).toList(),
            partition ->
                OffsetSpec.forTimestamp(
                    Math.max(0, now - ages.getOrDefault(partition.topic(), now))));
    readLastWrites(partitions);
    for (TopicPartition partition : partitions) {
      long start = Objects.requireNonNull(starts.get(partition));
      long end = Math.max(start, Objects.requireNonNull(ends.get(partition)));
      long found = recents.getOrDefault(partition, start);
      long recent = found < 0 ? end : Math.max(start, Math.min(found, end));
      long bytes = sizes.largest(partition.topic(), partition.partition());
      long remote = Math.max(0, Math.min(localStarts.getOrDefault(partition, start), end) - start);
      measured
          .computeIfAbsent(partition.topic(), topic -> new ArrayList<>())
          .add(new TopicContents.Partition(start, recent, end, bytes, remote));
    }
  }

  /** Releases before 3.5 have no tiered storage, and cannot answer this. */
  private Map<TopicPartition, Long> localStarts(List<TopicPartition> partitions)
      throws UnansweredException, InterruptedException {
    Map<TopicPartition, Long> starts = new HashMap<>();
    pages.offsets(
        partitions,
        partition -> OffsetSpec.earliestLocal(),
        List.of(UnsupportedVersionException.class),
        (partition, at) -> starts.put(partition, at.offset()));
    return starts;
  }

  /** Kafka 2 cannot find the newest message of a partition. */
  private void readLastWrites(List<TopicPartition> partitions)
      throws UnansweredException, InterruptedException {
    pages.offsets(
        partitions,
        partition -> OffsetSpec.maxTimestamp(),
        List.of(UnsupportedVersionException.class),
        (partition, newest) -> {
          if (newest.timestamp() >= 0) {
            lastWrites.merge(partition.topic(), newest.timestamp(), Long::max);
          }
        });
  }

  private Map<TopicPartition, Long> offsets(
      List<TopicPartition> partitions, Function<TopicPartition, OffsetSpec> which)
      throws UnansweredException, InterruptedException {
    Map<TopicPartition, Long> offsets = new HashMap<>();
    pages.offsets(
        partitions, which, List.of(), (partition, at) -> offsets.put(partition, at.offset()));
    return offsets;
  }
}
