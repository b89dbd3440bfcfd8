package io.groundwork.probe.topics;

import io.groundwork.agent.query.TopicAnswer;
import io.groundwork.agent.query.TopicContents;
import io.groundwork.agent.query.TopicQuery;
import io.groundwork.probe.client.AdminFutures;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.QueryDeadline;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/** Reads the offsets, sizes and readers of topics. */
public final class TopicMeasurement {
  private final Admin admin;
  private final QueryDeadline deadline;
  private final List<TopicPartition> partitions = new ArrayList<>();
  private final Set<Integer> leaders = new TreeSet<>();

  public TopicMeasurement(Admin admin, QueryDeadline deadline) {
    this.admin = admin;
    this.deadline = deadline;
  }

  public TopicAnswer.Contents read(TopicQuery.Measure query)
      throws UnansweredException, InterruptedException {
    Collection<TopicDescription> topics =
        new TopicStates(admin, deadline).describe(query.names()).values();
    for (TopicDescription topic : topics) {
      addPartitions(topic);
    }
    long now = System.currentTimeMillis();
    var starts = offsets(topic -> OffsetSpec.earliest());
    // The end comes first: a message that arrives between the two requests must not count as old.
    var ends = offsets(topic -> OffsetSpec.latest());
    var recents =
        offsets(
            topic ->
                OffsetSpec.forTimestamp(Math.max(0, now - query.ages().getOrDefault(topic, now))));
    var newest = newest();
    Map<TopicPartition, Long> sizes = sizes();
    Map<String, List<TopicContents.Reader>> readers =
        new ReadingGroups(admin, deadline).of(Set.copyOf(query.names()));
    Map<String, TopicContents> contents = new TreeMap<>();
    for (TopicDescription topic : topics) {
      List<TopicContents.Partition> own = new ArrayList<>();
      long lastWrite = -1;
      for (TopicPartitionInfo each : topic.partitions()) {
        TopicPartition partition = new TopicPartition(topic.name(), each.partition());
        long start = of(starts, partition).offset();
        long end = Math.max(start, of(ends, partition).offset());
        long found = of(recents, partition).offset();
        long recent = found < 0 ? end : Math.max(start, Math.min(found, end));
        own.add(new TopicContents.Partition(start, recent, end, sizes.getOrDefault(partition, 0L)));
        if (newest.containsKey(partition)) {
          lastWrite = Math.max(lastWrite, of(newest, partition).timestamp());
        }
      }
      contents.put(
          topic.name(),
          new TopicContents(
              own,
              lastWrite < 0 ? null : lastWrite,
              readers.getOrDefault(topic.name(), List.of())));
    }
    return new TopicAnswer.Contents(contents);
  }

  /** Returns the newest message of each partition; none from Kafka 2, which cannot find it. */
  private Map<TopicPartition, ListOffsetsResultInfo> newest()
      throws UnansweredException, InterruptedException {
    Map<TopicPartition, OffsetSpec> wanted = new HashMap<>();
    partitions.forEach(partition -> wanted.put(partition, OffsetSpec.maxTimestamp()));
    var asked = admin.listOffsets(wanted).all();
    AdminFutures.await(asked, "reading offsets", UnsupportedVersionException.class, deadline);
    return asked.isCompletedExceptionally()
        ? Map.of()
        : AdminFutures.get(asked, "reading offsets", deadline);
  }

  private void addPartitions(TopicDescription topic) throws UnansweredException {
    for (TopicPartitionInfo each : topic.partitions()) {
      TopicPartition partition = new TopicPartition(topic.name(), each.partition());
      if (each.leader() == null || each.leader().id() < 0) {
        throw new UnansweredException("partition " + partition + " has no leader", false);
      }
      partitions.add(partition);
      leaders.add(each.leader().id());
    }
  }

  private Map<TopicPartition, ListOffsetsResultInfo> offsets(Function<String, OffsetSpec> byTopic)
      throws UnansweredException, InterruptedException {
    Map<TopicPartition, OffsetSpec> wanted = new HashMap<>();
    partitions.forEach(partition -> wanted.put(partition, byTopic.apply(partition.topic())));
    return AdminFutures.get(admin.listOffsets(wanted).all(), "reading offsets", deadline);
  }

  private static ListOffsetsResultInfo of(
      Map<TopicPartition, ListOffsetsResultInfo> offsets, TopicPartition partition) {
    return Objects.requireNonNull(offsets.get(partition));
  }

  private Map<TopicPartition, Long> sizes() throws UnansweredException, InterruptedException {
    Map<TopicPartition, Long> sizes = new HashMap<>();
    for (Map<String, LogDirDescription> directories :
        AdminFutures.get(
                admin.describeLogDirs(leaders).allDescriptions(), "reading sizes", deadline)
            .values()) {
      for (LogDirDescription directory : directories.values()) {
        directory
            .replicaInfos()
            .forEach((partition, replica) -> sizes.merge(partition, replica.size(), Long::max));
      }
    }
    return sizes;
  }
}
