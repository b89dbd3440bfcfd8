package io.groundwork.probe.mirror;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The pairs of offsets that MirrorMaker has noted for one partition, oldest first. It notes one at
 * the start of a task, after each gap in the source, and about every hundred messages; some are
 * left out under load.
 */
record OffsetPairs(List<OffsetPair> all) {
  static final OffsetPairs NONE = new OffsetPairs(List.of());

  /** The offsets of one message in both clusters. */
  record OffsetPair(long source, long target) {
    static final OffsetPair BEFORE_FIRST = new OffsetPair(-1, -1);

    /**
     * Returns how many offsets of the source since an earlier pair have no copy; negative if some
     * have two.
     */
    long gapSince(OffsetPair earlier) {
      return (source - earlier.source) - (target - earlier.target);
    }

    /** Returns the first offset of the target that a group at an offset of the source may need. */
    long targetFor(long offset) {
      return offset == source ? target : target + 1;
    }
  }

  OffsetPair last() {
    return all.get(all.size() - 1);
  }

  /**
   * Checks whether the copy was deleted or cut short, so that older pairs name other messages. A
   * new topic begins at 0. A small step back may be the late pair of a worker that was cut off.
   */
  boolean wasDeleted(ClusterClient.Bounds copy) {
    for (int i = 0; i < all.size(); i++) {
      if (all.get(i).target() >= copy.end()
          || (i > 0 && all.get(i).target() < all.get(i - 1).target() / 2)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the last pair after which every copied message from an offset on follows; null if none
   * is known.
   *
   * <p>After a crash the mirror goes back and copies again. The pairs of that second pass count
   * only once it has certainly got as far as the first, because the source may be lost before.
   */
  @Nullable OffsetPair before(long offset) {
    OffsetPair safe = null;
    OffsetPair candidate = null;
    OffsetPair previous = null;
    long reached = 0;
    long beyond = 0;
    long passedAt = -1;
    for (OffsetPair pair : all) {
      if (previous != null && pair.gapSince(previous) < 0) {
        // The first pass has reached this offset, and at most so many messages beyond it.
        reached = Math.max(reached, previous.source());
        beyond += pair.target() - previous.target();
        passedAt = -1;
      }
      if (beyond > 0 && passedAt < 0 && pair.source() >= reached) {
        passedAt = pair.target();
      }
      if (passedAt >= 0 && pair.target() - passedAt >= beyond) {
        beyond = 0;
      }
      candidate = pair.source() <= offset ? pair : candidate;
      safe = beyond == 0 ? candidate : safe;
      previous = pair;
    }
    return safe;
  }

  /**
   * Returns the lowest offset of the target that the message at an offset of the source can have.
   * The next pair narrows it, because no more messages lie before that than offsets of the source.
   *
   * @param pair the result of {@link #before}
   */
  long lowestCopy(OffsetPair pair, long offset) {
    long lowest = pair.targetFor(offset);
    int next = all.lastIndexOf(pair) + 1;
    if (next < all.size()
        && all.get(next).source() >= offset
        && all.get(next).gapSince(pair) >= 0) {
      return Math.max(lowest, all.get(next).target() - (all.get(next).source() - offset));
    }
    return lowest;
  }

  /**
   * Returns at most how many messages the source has deleted before they were copied.
   *
   * <p>The mirror jumps over them without an error, which leaves a gap between two pairs. So do
   * transactions and compaction. Where a partition has those, only a gap that ends at the source's
   * first offset counts.
   *
   * @param copied the offset of the last copied message; negative if there is none
   * @param sourceStart the first offset of the source
   * @param targetStart the first offset of the target; older gaps no longer matter
   */
  long lost(long copied, long sourceStart, long targetStart, boolean isCompacted) {
    boolean hasOwnGaps = isCompacted;
    long below = 0;
    long atStart = 0;
    for (int i = 1; i < all.size(); i++) {
      OffsetPair pair = all.get(i);
      long gap = pair.gapSince(all.get(i - 1));
      hasOwnGaps |=
          gap > 0 && (pair.source() > sourceStart || (gap == 1 && pair.source() < sourceStart));
      if (gap > 0 && pair.source() <= sourceStart && pair.target() >= targetStart) {
        below += gap;
        atStart += pair.source() == sourceStart ? gap : 0;
      }
    }
    long ahead = copied < 0 ? 0 : Math.max(0, sourceStart - copied - 1);
    // A single offset is the marker at the end of a transaction.
    return hasOwnGaps ? (atStart > 1 ? atStart : 0) + (ahead > 1 ? ahead : 0) : below + ahead;
  }
}
