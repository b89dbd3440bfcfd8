package io.groundwork.probe.mirror;

import io.groundwork.agent.mirror.GroupPosition.Basis;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.mirror.ClusterClient.Bounds;
import io.groundwork.probe.mirror.OffsetPairs.OffsetPair;
import io.groundwork.probe.mirror.OffsetTranslation.Place;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Finds where the copies end in partitions of the target, by MirrorMaker's pairs. Producers that
 * have moved early write after that. A partition may have been quiet for long, so it reads all
 * pairs, but only on demand.
 */
final class CopyEnds {
  private final MirrorMakerTopics notes;
  private @Nullable Map<TopicPartition, OffsetPair> lastPairs;

  CopyEnds(MirrorMakerTopics notes) {
    this.notes = notes;
  }

  /** Returns the place after the last noted copy; the first offset if none is noted. */
  Place of(TopicPartition copy, Bounds here) throws UnansweredException, InterruptedException {
    if (lastPairs == null) {
      lastPairs = notes.lastPairs(Long.MAX_VALUE);
    }
    long offset =
        Math.max(here.start(), lastPairs.getOrDefault(copy, OffsetPair.BEFORE_FIRST).target() + 1);
    return new Place(offset, Math.max(0, here.end() - offset), Basis.COMPARED);
  }
}
