package io.groundwork.probe.quorum;

import io.groundwork.agent.query.RecoveryAnswer.KafkaState;
import io.groundwork.agent.query.RecoveryAnswer.KnownPartition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.MetadataRecordType;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.ProducerIdsRecord;
import org.apache.kafka.common.metadata.RemoveTopicRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/** Replays the records of a metadata log that concern topics, partitions and producer ids. */
final class PartitionRecords {
  static final Set<MetadataRecordType> TYPES_OF_TOPICS =
      Set.of(MetadataRecordType.TOPIC_RECORD, MetadataRecordType.REMOVE_TOPIC_RECORD);
  static final Set<MetadataRecordType> TYPES =
      Set.of(
          MetadataRecordType.TOPIC_RECORD,
          MetadataRecordType.REMOVE_TOPIC_RECORD,
          MetadataRecordType.PARTITION_RECORD,
          MetadataRecordType.PARTITION_CHANGE_RECORD,
          MetadataRecordType.PRODUCER_IDS_RECORD);

  private static final int NO_LEADER_CHANGE = -2;

  private record Partition(List<Integer> inSync, int leaderEpoch, int partitionEpoch) {}

  private final Map<Uuid, String> names = new HashMap<>();
  private final Map<Uuid, Map<Integer, Partition>> topics = new HashMap<>();
  private long nextProducerId;

  void apply(@Nullable ApiMessage message) {
    if (message instanceof TopicRecord topic) {
      names.put(topic.topicId(), topic.name());
    } else if (message instanceof RemoveTopicRecord removal) {
      names.remove(removal.topicId());
      topics.remove(removal.topicId());
    } else if (message instanceof PartitionRecord added) {
      var partition =
          new Partition(List.copyOf(added.isr()), added.leaderEpoch(), added.partitionEpoch());
      partitions(added.topicId()).put(added.partitionId(), partition);
    } else if (message instanceof PartitionChangeRecord change) {
      partitions(change.topicId())
          .computeIfPresent(change.partitionId(), (key, before) -> changed(before, change));
    } else if (message instanceof ProducerIdsRecord ids) {
      nextProducerId = ids.nextProducerId();
    }
  }

  /** Naming a leader begins a new leader epoch. */
  private static Partition changed(Partition before, PartitionChangeRecord change) {
    return new Partition(
        Objects.requireNonNullElse(change.isr(), before.inSync()),
        before.leaderEpoch() + (change.leader() == NO_LEADER_CHANGE ? 0 : 1),
        before.partitionEpoch() + 1);
  }

  private Map<Integer, Partition> partitions(Uuid topic) {
    return topics.computeIfAbsent(topic, id -> new TreeMap<>());
  }

  /** Returns the partition epochs by topic and partition. */
  Map<String, Map<Integer, Integer>> partitionEpochs() {
    Map<String, Map<Integer, Integer>> byName = new TreeMap<>();
    names.forEach((id, name) -> {
      Map<Integer, Integer> epochs = new TreeMap<>();
      partitions(id).forEach((number, each) -> epochs.put(number, each.partitionEpoch()));
      byName.put(name, epochs);
    });
    return byName;
  }

  Map<String, String> topicIds() {
    Map<String, String> byName = new TreeMap<>();
    names.forEach((id, name) -> byName.put(name, id.toString()));
    return byName;
  }

  KafkaState state() {
    Map<String, KnownPartition> all = new TreeMap<>();
    names.forEach((id, name) -> {
      String topicId = id.toString();
      partitions(id)
          .forEach((number, each) ->
              all.put(
                  name + "-" + number,
                  new KnownPartition(topicId, each.leaderEpoch(), each.inSync())));
    });
    return new KafkaState("", all, nextProducerId, false);
  }
}
