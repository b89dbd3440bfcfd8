package io.groundwork.probe.mirror;

import io.groundwork.agent.mirror.GroupPosition.Basis;
import io.groundwork.probe.mirror.ClusterClient.Bounds;
import io.groundwork.probe.mirror.MirrorMakerTopics.Checkpoint;
import io.groundwork.probe.mirror.OffsetPairs.OffsetPair;
import io.groundwork.probe.mirror.OffsetTranslation.Place;
import org.jspecify.annotations.Nullable;

/**
 * Finds where a group continues in one partition without the source, and how many unread messages
 * the target has deleted. MirrorMaker translates by 64 pairs. All of them give a closer place, and
 * a safer one after a crash.
 */
final class CheckpointPlace {
  private CheckpointPlace() {}

  static Place of(@Nullable Checkpoint last, OffsetPairs pairs, Bounds here) {
    if (last == null) {
      return first(here, here.start(), Basis.BEGINNING);
    }
    if (pairs.wasDeleted(here)) {
      long skipped = Math.max(0, firstOriginal(pairs.last(), here) - last.source());
      return first(here, skipped, skipped > 0 ? Basis.INCOMPLETE : Basis.BEGINNING);
    }
    OffsetPair pair = pairs.before(last.source());
    long offset = pair == null ? last.target() : pair.targetFor(last.source());
    if (pair == null && !pairs.all().isEmpty()) {
      offset = Math.min(offset, pairs.all().get(0).target());
    }
    long needed = pair == null ? offset : pairs.lowestCopy(pair, last.source());
    if (needed < here.start()) {
      return first(here, here.start() - needed, Basis.INCOMPLETE);
    }
    offset = Math.max(here.start(), Math.min(here.end(), offset));
    return new Place(offset, here.end() - offset, Basis.CHECKPOINT);
  }

  /** Returns the highest offset of the source with which a copy that was deleted can begin now. */
  static long firstOriginal(OffsetPair newest, Bounds here) {
    return newest.target() < here.end()
        ? newest.source() - (newest.target() - here.start())
        : newest.source() + 1;
  }

  private static Place first(Bounds here, long skipped, Basis basis) {
    return new Place(here.start(), here.end() - here.start(), skipped, basis);
  }
}
