package io.groundwork.probe.mirror;

import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.mirror.OffsetPairs.OffsetPair;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

/** One partition in both clusters, written and copied at random as Kafka and MirrorMaker do. */
final class SimulatedMirror {
  /** MirrorMaker's offset.lag.max. */
  static final int BETWEEN_PAIRS = 100;

  /** A message in the target, with the offset of its original, which only a test can know. */
  record Copy(LoggedMessage message, long origin) {}

  final List<LoggedMessage> source = new ArrayList<>();
  final List<Copy> target = new ArrayList<>();
  final List<OffsetPair> pairs = new ArrayList<>();
  final long sourceStart;
  long sourceEnd;
  long targetEnd;

  private final Random random;

  /**
   * Writes the source: transactions with their markers, aborted ones, and rows of equal messages.
   *
   * @param keys how many different keys there are
   * @param hasEqualMessages whether messages repeat with the same key, value and timestamp
   */
  SimulatedMirror(long seed, int keys, boolean hasEqualMessages) {
    random = new Random(seed);
    sourceStart = random.nextBoolean() ? 0 : 1 + random.nextInt(5000);
    sourceEnd = sourceStart;
    for (int batch = random.nextInt(60); batch >= 0; batch--) {
      int kind = random.nextInt(4);
      int size = 1 + random.nextInt(random.nextInt(8) == 0 ? 400 : 12);
      boolean isEqual = hasEqualMessages && random.nextInt(3) == 0;
      for (int i = 0; i < size; i++, sourceEnd++) {
        long key = isEqual ? 0 : random.nextInt(keys);
        if (kind != 0) {
          source.add(
              new LoggedMessage(
                  sourceEnd,
                  7,
                  key,
                  new UUID(key, isEqual ? -1 : sourceEnd),
                  !isEqual && random.nextInt(30) == 0));
        }
      }
      sourceEnd += kind <= 1 ? 1 : 0;
    }
  }

  int nextInt(int bound) {
    return random.nextInt(bound);
  }

  /**
   * Copies the source. After each crash the next worker goes back to an earlier position.
   *
   * @param isComplete false if the source is lost during the last pass
   */
  SimulatedMirror copy(int crashes, boolean isComplete) {
    int next = 0;
    for (int pass = 0; pass <= crashes; pass++) {
      int until =
          pass == crashes && isComplete
              ? source.size()
              : next + random.nextInt(source.size() - next + 1);
      long noted = -1;
      for (int i = next; i < until; i++) {
        LoggedMessage each = source.get(i);
        if (i == next
            || each.offset() != source.get(i - 1).offset() + 1
            || targetEnd - noted > BETWEEN_PAIRS) {
          pairs.add(new OffsetPair(each.offset(), targetEnd));
          noted = targetEnd;
        }
        target.add(
            new Copy(
                new LoggedMessage(
                    targetEnd++, each.timestamp(), each.key(), each.content(), each.isTombstone()),
                each.offset()));
      }
      next += random.nextInt(until - next + 1);
    }
    return this;
  }

  /** Cleans both logs, each up to an offset of its own. */
  SimulatedMirror compact() {
    compact(source, each -> each);
    compact(target, Copy::message);
    return this;
  }

  private <T> void compact(List<T> log, Function<T, LoggedMessage> message) {
    List<T> cleaned = log.subList(0, random.nextInt(log.size() + 1));
    Map<Long, Long> last = new HashMap<>();
    cleaned.stream().map(message).forEach(each -> last.put(each.key(), each.offset()));
    boolean dropsTombstones = random.nextBoolean();
    cleaned.removeIf(entry -> {
      LoggedMessage each = message.apply(entry);
      return last.getOrDefault(each.key(), -1L) != each.offset()
          || (dropsTombstones && each.isTombstone());
    });
  }

  /** Returns positions of groups: the start, the end, and some between, also on markers. */
  List<Long> groupOffsets() {
    List<Long> offsets =
        new ArrayList<>(List.of(sourceStart, sourceEnd, Math.max(sourceStart, sourceEnd - 10)));
    random.longs(6, sourceStart, sourceEnd + 1).forEach(offsets::add);
    return offsets;
  }

  Map<Long, OffsetTranslation.Place> translate(List<Long> offsets, int mostKeys)
      throws UnansweredException {
    List<LoggedMessage> copies = target.stream().map(Copy::message).toList();
    return new OffsetTranslation(
            reader(source, sourceStart, sourceEnd), reader(copies, 0, targetEnd), mostKeys, false)
        .of(offsets);
  }

  static BackwardReader reader(List<LoggedMessage> log, long start, long end) {
    return new BackwardReader(
        (from, to) ->
            log.stream().filter(each -> each.offset() >= from && each.offset() < to).toList(),
        start,
        end);
  }

  List<LoggedMessage> unreadFrom(long offset) {
    return source.stream().filter(each -> each.offset() >= offset).toList();
  }

  List<Copy> readFrom(long offset) {
    return target.stream().filter(each -> each.message().offset() >= offset).toList();
  }

  /** Returns the offsets in the source of what the target has from an offset on. */
  Set<Long> originsFrom(long offset) {
    return readFrom(offset).stream()
        .map(Copy::origin)
        .collect(Collectors.toCollection(HashSet::new));
  }
}
