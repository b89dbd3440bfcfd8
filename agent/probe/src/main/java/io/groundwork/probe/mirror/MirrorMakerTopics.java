package io.groundwork.probe.mirror;

import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.mirror.OffsetPairs.OffsetPair;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Reads the topics in which MirrorMaker notes its pairs of offsets and its checkpoints. */
record MirrorMakerTopics(ClusterClient target, MirrorSelection selection) {
  /**
   * So many records take a few seconds to read. As pairs, they cover some 50 million copied
   * messages.
   */
  static final int RECENT = 500_000;

  /** The position of a group in the source, and MirrorMaker's translation of it. */
  record Checkpoint(long source, long target, String metadata) {}

  /** Takes one checkpoint. */
  interface CheckpointReader {
    void read(String group, TopicPartition copy, Checkpoint checkpoint);
  }

  /** Returns the latest pairs by the partition of the source. */
  Map<TopicPartition, OffsetPairs> pairs() throws UnansweredException, InterruptedException {
    Map<TopicPartition, OffsetPairs> pairs = new HashMap<>();
    read(
        last(selection.pairsTopic(), RECENT),
        (key, value) ->
            pairs
                .computeIfAbsent(partition(key), partition -> new OffsetPairs(new ArrayList<>()))
                .all()
                .add(new OffsetPair(value.getLong(), value.getLong())));
    return pairs;
  }

  /**
   * Returns the last noted copy, by the partition of the target. A worker tries to note its last
   * copy whenever it stores its positions. Later messages may be those of other producers.
   *
   * @param most how many of the topic's last records to read
   */
  Map<TopicPartition, OffsetPair> lastPairs(long most)
      throws UnansweredException, InterruptedException {
    Map<TopicPartition, OffsetPair> pairs = new HashMap<>();
    read(
        last(selection.pairsTopic(), most),
        (key, value) ->
            pairs.put(
                new TopicPartition(selection.prefix() + text(key), key.getInt()),
                new OffsetPair(value.getLong(), value.getLong())));
    return pairs;
  }

  /** Returns the newest timestamp among the last copies; null if the target has none of them. */
  @Nullable Long lastCopyMillis() throws UnansweredException, InterruptedException {
    Map<TopicPartition, OffsetPair> pairs = lastPairs(RECENT);
    Map<TopicPartition, ClusterClient.Bounds> ranges =
        target.bounds(target.topics(selection::writes).values());
    ranges.replaceAll((copy, all) -> {
      long last = pairs.getOrDefault(copy, OffsetPair.BEFORE_FIRST).target();
      return new ClusterClient.Bounds(Math.max(all.start(), last), Math.min(all.end(), last + 1));
    });
    AtomicLong newest = new AtomicLong(-1);
    target.read(
        ranges,
        message -> {
          newest.accumulateAndGet(message.timestamp(), Math::max);
          return false;
        });
    return newest.get() < 0 ? null : newest.get();
  }

  /**
   * Returns the last checkpoints of the selected groups, by group and partition of the target.
   *
   * @param most how many of the topic's last records to read
   */
  SortedMap<String, Map<TopicPartition, Checkpoint>> checkpoints(long most)
      throws UnansweredException, InterruptedException {
    SortedMap<String, Map<TopicPartition, Checkpoint>> groups = new TreeMap<>();
    readCheckpoints(
        most,
        (group, copy, checkpoint) ->
            groups.computeIfAbsent(group, name -> new HashMap<>()).put(copy, checkpoint));
    return groups;
  }

  /** Passes the checkpoints of the selected groups to a reader, oldest first. */
  void readCheckpoints(long most, CheckpointReader reader)
      throws UnansweredException, InterruptedException {
    read(
        last(selection.checkpointsTopic(), most),
        (key, value) -> {
          String group = text(key);
          TopicPartition partition = partition(key);
          if (value.getShort() != 0) {
            throw new IllegalStateException(
                selection.checkpointsTopic() + " has an unknown format");
          }
          if (selection.hasGroup(group) && selection.writes(partition.topic())) {
            reader.read(
                group, partition, new Checkpoint(value.getLong(), value.getLong(), text(value)));
          }
        });
  }

  /** Returns a number that grows whenever the mirror has received something from its source. */
  long progress() throws UnansweredException, InterruptedException {
    var both =
        target.topics(Set.of(selection.pairsTopic(), selection.checkpointsTopic())::contains);
    return target.bounds(both.values()).values().stream()
        .mapToLong(ClusterClient.Bounds::end)
        .sum();
  }

  private Map<TopicPartition, ClusterClient.Bounds> last(String topic, long most)
      throws UnansweredException, InterruptedException {
    Map<TopicPartition, ClusterClient.Bounds> ranges =
        target.bounds(target.topics(topic::equals).values());
    ranges.replaceAll((partition, all) ->
        new ClusterClient.Bounds(Math.max(all.start(), all.end() - most), all.end()));
    return ranges;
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
