package io.groundwork.probe.mirror;

import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.apache.kafka.common.TopicPartition;

/** Reads the topics in which MirrorMaker notes its pairs of offsets and its checkpoints. */
record MirrorMakerTopics(ClusterClient target, MirrorSelection selection) {
  /** Takes a few seconds, and covers some 50 million copied messages. */
  private static final int MOST_PAIRS = 500_000;

  /** The position of a group in the source, and MirrorMaker's translation of it. */
  record Checkpoint(long source, long target, String metadata) {}

  /** Returns the latest pairs by the partition of the source. */
  Map<TopicPartition, OffsetPairs> pairs() throws UnansweredException, InterruptedException {
    Map<TopicPartition, ClusterClient.Bounds> ranges =
        new HashMap<>(bounds(selection.pairsTopic()));
    ranges.replaceAll(
        (partition, all) ->
            new ClusterClient.Bounds(Math.max(all.start(), all.end() - MOST_PAIRS), all.end()));
    Map<TopicPartition, OffsetPairs> pairs = new HashMap<>();
    read(
        ranges,
        (key, value) ->
            pairs
                .computeIfAbsent(partition(key), partition -> new OffsetPairs(new ArrayList<>()))
                .all()
                .add(new OffsetPairs.OffsetPair(value.getLong(), value.getLong())));
    return pairs;
  }

  /** Returns the last checkpoints of the selected groups, by group and partition of the target. */
  SortedMap<String, Map<TopicPartition, Checkpoint>> checkpoints()
      throws UnansweredException, InterruptedException {
    SortedMap<String, Map<TopicPartition, Checkpoint>> groups = new TreeMap<>();
    read(
        bounds(selection.checkpointsTopic()),
        (key, value) -> {
          String group = text(key);
          TopicPartition partition = partition(key);
          if (value.getShort() != 0) {
            throw new IllegalStateException(
                selection.checkpointsTopic() + " has an unknown format");
          }
          if (selection.hasGroup(group) && selection.writes(partition.topic())) {
            groups
                .computeIfAbsent(group, name -> new HashMap<>())
                .put(partition, new Checkpoint(value.getLong(), value.getLong(), text(value)));
          }
        });
    return groups;
  }

  private Map<TopicPartition, ClusterClient.Bounds> bounds(String topic)
      throws UnansweredException, InterruptedException {
    return target.bounds(target.topics(topic::equals).values());
  }

  private void read(
      Map<TopicPartition, ClusterClient.Bounds> ranges, BiConsumer<ByteBuffer, ByteBuffer> reader)
      throws UnansweredException {
    target.read(
        ranges,
        message -> {
          if (message.key() != null && message.value() != null) {
            reader.accept(ByteBuffer.wrap(message.key()), ByteBuffer.wrap(message.value()));
          }
          return true;
        });
  }

  private static TopicPartition partition(ByteBuffer bytes) {
    return new TopicPartition(text(bytes), bytes.getInt());
  }

  private static String text(ByteBuffer bytes) {
    byte[] text = new byte[bytes.getShort()];
    bytes.get(text);
    return new String(text, StandardCharsets.UTF_8);
  }
}
