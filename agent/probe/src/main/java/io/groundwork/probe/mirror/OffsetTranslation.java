package io.groundwork.probe.mirror;

import io.groundwork.agent.mirror.GroupPosition.Basis;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * Translates offsets of a source partition into the target, by comparing the messages of both.
 *
 * <p>It walks both logs backwards, and pairs each message of the source with the last equal one of
 * the target that is still free. An offset is translated to the partner of its message. All later
 * messages then have partners after that, in their order, so none is skipped. No later position has
 * this property. Whatever the walk passes in the target without a partner is read twice: the mirror
 * has copied it again after a crash. Without such messages the translation is exact.
 *
 * <p>A compacted target may lack a message whose key is written again later, and a tombstone. If
 * such a message has no partner right away, its place is unknown. The offset is then translated to
 * just after the partner of an earlier message that cannot be missing, because the mirror has
 * copied all later ones after that.
 */
final class OffsetTranslation {
  /** Needs some 60 MB. With more keys, an unknown place leads to the first offset. */
  static final int MOST_KEYS = 1_000_000;

  /**
   * An offset in the target.
   *
   * @param repeats the most messages from there on that a group does not need
   * @param skipped the most messages that it needs, and that the target lacks
   */
  record Place(long offset, long repeats, long skipped, Basis basis) {
    Place(long offset, long repeats, Basis basis) {
      this(offset, repeats, 0, basis);
    }
  }

  private final BackwardReader source;
  private final BackwardReader target;
  private final int mostKeys;
  private final Set<Long> laterKeys = new HashSet<>();
  private final Map<Long, Place> places = new HashMap<>();

  /** The offsets whose place is unknown so far, each with the number of its paired messages. */
  private final Map<Long, Long> waiting = new HashMap<>();

  private boolean ignoresTail;
  private long position;
  private long passed;
  private long paired;
  private long unpaired;
  private boolean isUnknown;
  private boolean hasTooManyKeys;
  private boolean isExhausted;

  /**
   * @param source ends after the last message that the mirror has copied for certain
   * @param mostKeys how many keys to remember; 0 unless both topics are compacted
   * @param isCopying whether the target may end with copies of later messages, which are no repeats
   */
  OffsetTranslation(BackwardReader source, BackwardReader target, int mostKeys, boolean isCopying) {
    this.source = source;
    this.target = target;
    this.mostKeys = mostKeys;
    this.ignoresTail = isCopying;
    this.position = target.end();
  }

  /** Returns the place of each offset. It reads both logs once, back to the lowest of them. */
  Map<Long, Place> of(Collection<Long> offsets) throws UnansweredException {
    for (long offset : new TreeSet<>(offsets).descendingSet()) {
      while (step(offset)) {
        // Each step pairs one message.
      }
      if (isExhausted) {
        places.put(
            offset, hasTooManyKeys ? beginning(paired, Basis.BEGINNING) : incomplete(offset));
      } else if (offset < source.start() && target.peek(0) != null) {
        // The target still has messages that the source has deleted, and some may be unread.
        places.put(offset, beginning(paired, Basis.BEGINNING));
      } else if (source.end() == 0) {
        // Nothing was copied, so all messages are those of producers that have moved already.
        places.put(
            offset,
            ignoresTail ? new Place(position, 0, Basis.COMPARED) : beginning(0, Basis.COMPARED));
      } else if (isUnknown || (paired == 0 && !ignoresTail && source.peek(0) != null)) {
        // A group at the end continues after the last copy, which such messages may follow.
        waiting.put(offset, paired);
      } else {
        places.put(offset, new Place(position, passed - paired, Basis.COMPARED));
      }
    }
    while (!waiting.isEmpty() && !hasTooManyKeys && step(0)) {
      // Looks for an earlier message that cannot be missing.
    }
    waiting.forEach((offset, needed) -> places.put(offset, beginning(needed, Basis.BEGINNING)));
    return places;
  }

  private Place beginning(long needed, Basis basis) {
    return new Place(target.start(), passed + target.left() - needed, basis);
  }

  /** Counts the messages from an offset on that have no partner. */
  private Place incomplete(long offset) throws UnansweredException {
    while (source.take(offset) != null) {
      unpaired++;
    }
    Place first = beginning(paired, Basis.INCOMPLETE);
    return new Place(first.offset(), first.repeats(), unpaired, Basis.INCOMPLETE);
  }

  /** Pairs the next message at or after an offset. Returns false if there is nothing to pair. */
  private boolean step(long lowest) throws UnansweredException {
    LoggedMessage message = isExhausted ? null : source.take(lowest);
    if (message == null) {
      return false;
    }
    if (mayBeMissing(message)) {
      LoggedMessage copy = target.peek(0);
      if (copy != null && copy.isSameAs(message)) {
        if (paired == 0 && !isUnknown) {
          settleAfter(copy);
        }
        pair(Objects.requireNonNull(target.take(0)));
      } else {
        isUnknown = true;
      }
      return true;
    }
    for (LoggedMessage copy = target.take(0); copy != null; copy = target.take(0)) {
      if (copy.isSameAs(message)) {
        settleAfter(copy);
        pair(copy);
        return true;
      }
      passed++;
    }
    isExhausted = true;
    unpaired++;
    return false;
  }

  private boolean mayBeMissing(LoggedMessage message) {
    if (mostKeys == 0) {
      return false;
    }
    if (laterKeys.contains(message.key())) {
      return true;
    }
    if (laterKeys.size() < mostKeys) {
      laterKeys.add(message.key());
    } else {
      hasTooManyKeys = true;
    }
    return message.isTombstone();
  }

  /** With forgotten keys, the partner may be the copy of an equal, later message. */
  private void settleAfter(LoggedMessage copy) {
    if (!hasTooManyKeys) {
      waiting.forEach((offset, needed) ->
          places.put(offset, new Place(copy.offset() + 1, passed - needed, Basis.COMPARED)));
      waiting.clear();
      isUnknown = false;
    }
  }

  private void pair(LoggedMessage copy) {
    passed = ignoresTail ? 1 : passed + 1;
    ignoresTail = false;
    paired++;
    position = copy.offset();
  }
}
