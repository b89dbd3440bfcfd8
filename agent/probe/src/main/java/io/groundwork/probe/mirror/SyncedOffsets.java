package io.groundwork.probe.mirror;

import io.groundwork.probe.client.ClientErrors.UnansweredException;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Tells the offsets that MirrorMaker has committed in the target from those of consumers there.
 * MirrorMaker never lowers an offset, so that of a rewound group stems from an earlier checkpoint.
 * This reads all checkpoints, but only on demand.
 */
final class SyncedOffsets {
  private record Reader(String group, TopicPartition copy) {}

  private final MirrorMakerTopics notes;
  private final Map<TopicPartition, Map<String, OffsetAndMetadata>> committed;
  private @Nullable Set<Reader> synced;

  /**
   * @param committed the offsets in the target, by partition and group
   */
  SyncedOffsets(
      MirrorMakerTopics notes, Map<TopicPartition, Map<String, OffsetAndMetadata>> committed) {
    this.notes = notes;
    this.committed = committed;
  }

  /** Returns at most how many messages from an offset on a group has read in the target. */
  long readSince(String group, TopicPartition copy, long offset)
      throws UnansweredException, InterruptedException {
    long ahead = present(group, copy) - offset;
    if (ahead <= 0) {
      return 0;
    }
    if (synced == null) {
      Set<Reader> found = new HashSet<>();
      notes.readCheckpoints(
          Long.MAX_VALUE,
          (name, partition, checkpoint) -> {
            if (checkpoint.target() == present(name, partition)) {
              found.add(new Reader(name, partition));
            }
          });
      synced = found;
    }
    return synced.contains(new Reader(group, copy)) ? 0 : ahead;
  }

  private long present(String group, TopicPartition copy) {
    OffsetAndMetadata offset = committed.getOrDefault(copy, Map.of()).get(group);
    return offset == null ? -1 : offset.offset();
  }
}
