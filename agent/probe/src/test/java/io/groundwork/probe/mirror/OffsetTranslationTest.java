package io.groundwork.probe.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.mirror.GroupPosition.Basis;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.mirror.OffsetTranslation.Place;
import io.groundwork.probe.mirror.SimulatedMirror.Copy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OffsetTranslationTest {
  private static final int SEEDS = 400;

  /** What must hold for one group. */
  private interface Property {
    boolean holds(SimulatedMirror mirror, long offset, Place place);
  }

  private static void assertForAll(
      LongFunction<SimulatedMirror> mirrors, int mostKeys, Property property)
      throws UnansweredException {
    for (long seed = 0; seed < SEEDS; seed++) {
      SimulatedMirror mirror = mirrors.apply(seed);
      List<Long> offsets = mirror.groupOffsets();
      Map<Long, Place> places = mirror.translate(offsets, mostKeys);
      for (long offset : offsets) {
        Place place = Objects.requireNonNull(places.get(offset));
        assertThat(property.holds(mirror, offset, place))
            .as("seed %d, offset %d, %s", seed, offset, place)
            .isTrue();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, OffsetTranslation.MOST_KEYS})
  void withoutACrashEveryGroupReadsExactlyItsUnreadMessages(int mostKeys)
      throws UnansweredException {
    assertForAll(
        seed -> new SimulatedMirror(seed, 20, true).copy(0, true),
        mostKeys,
        (mirror, offset, place) ->
            place.repeats() == 0
                && mirror.readFrom(place.offset()).stream()
                    .map(Copy::origin)
                    .toList()
                    .equals(
                        mirror.unreadFrom(offset).stream().map(LoggedMessage::offset).toList()));
  }

  @Test
  void afterCrashesNoMessageIsSkippedAndTheRepeatsAreCounted() throws UnansweredException {
    assertForAll(
        seed -> new SimulatedMirror(seed, 20, false).copy(1 + (int) (seed % 3), true),
        0,
        (mirror, offset, place) -> {
          List<Long> unread =
              mirror.unreadFrom(offset).stream().map(LoggedMessage::offset).toList();
          return mirror.originsFrom(place.offset()).containsAll(unread)
              && (unread.isEmpty() || !mirror.originsFrom(place.offset() + 1).containsAll(unread))
              && place.repeats() == mirror.readFrom(place.offset()).size() - unread.size();
        });
  }

  /** No consumer can tell which of two equal messages it gets, so their number and order count. */
  @Test
  void afterCrashesWithinEqualMessagesAGroupStillGetsAllItsMessagesInOrder()
      throws UnansweredException {
    assertForAll(
        seed -> new SimulatedMirror(seed, 20, true).copy(1 + (int) (seed % 3), true),
        0,
        (mirror, offset, place) -> {
          Deque<LoggedMessage> unread = new ArrayDeque<>(mirror.unreadFrom(offset));
          long others = 0;
          for (Copy copy : mirror.readFrom(place.offset())) {
            if (!unread.isEmpty() && unread.getFirst().isSameAs(copy.message())) {
              unread.removeFirst();
            } else {
              others++;
            }
          }
          return unread.isEmpty() && others == place.repeats();
        });
  }

  @ParameterizedTest
  @CsvSource({"5, 1000000", "300, 1000000", "300, 20"})
  void inCompactedTopicsNoMessageThatBothHaveIsSkipped(int keys, int mostKeys)
      throws UnansweredException {
    assertForAll(
        seed -> new SimulatedMirror(seed, keys, false).copy((int) (seed % 3), true).compact(),
        mostKeys,
        (mirror, offset, place) -> {
          Set<Long> needed = mirror.originsFrom(0);
          needed.retainAll(
              new HashSet<>(
                  mirror.unreadFrom(offset).stream().map(LoggedMessage::offset).toList()));
          return place.basis() != Basis.INCOMPLETE
              && mirror.originsFrom(place.offset()).containsAll(needed)
              && place.repeats() >= mirror.readFrom(place.offset()).size() - needed.size();
        });
  }

  @Test
  void inCompactedTopicsEqualMessagesHideNoOtherOne() throws UnansweredException {
    assertForAll(
        seed -> new SimulatedMirror(seed, 40, true).copy((int) (seed % 3), true).compact(),
        OffsetTranslation.MOST_KEYS,
        (mirror, offset, place) -> {
          Set<UUID> needed = contents(mirror.readFrom(0));
          Set<Long> copied = mirror.originsFrom(0);
          needed.retainAll(
              new HashSet<>(
                  mirror.unreadFrom(offset).stream()
                      .filter(each -> copied.contains(each.offset()))
                      .map(LoggedMessage::content)
                      .toList()));
          return contents(mirror.readFrom(place.offset())).containsAll(needed);
        });
  }

  private static Set<UUID> contents(List<Copy> copies) {
    return copies.stream()
        .map(copy -> copy.message().content())
        .collect(Collectors.toCollection(HashSet::new));
  }

  @Test
  void aCompactedTargetCostsOnlyTheMessagesSinceTheLastOneThatStays() throws UnansweredException {
    List<LoggedMessage> source =
        List.of(
            message(0, 1, 10),
            message(1, 2, 11),
            message(2, 3, 12),
            message(3, 4, 13),
            message(4, 3, 14));
    List<LoggedMessage> target =
        List.of(source.get(0), source.get(1), source.get(3), source.get(4));

    assertThat(translate(source, 0, target, 0, 100, 2)).isEqualTo(new Place(2, 0, Basis.COMPARED));
  }

  @Test
  void aGroupAtTheEndGetsWhatProducersHaveWrittenToTheTargetAlready() throws UnansweredException {
    List<LoggedMessage> target = numbered(0, 12);
    for (int copied : List.of(0, 10)) {
      var translation =
          new OffsetTranslation(
              SimulatedMirror.reader(target, 0, copied),
              SimulatedMirror.reader(target, 0, 12),
              0,
              false);

      assertThat(translation.of(List.of((long) copied)).values())
          .extracting(Place::offset)
          .containsExactly((long) copied);
    }
  }

  @Test
  void aTargetThatLacksAnUnreadMessageIsNamed() throws UnansweredException {
    List<LoggedMessage> source = numbered(0, 10);

    assertThat(translate(source, 0, source.subList(5, 10), 5, 0, 4).basis())
        .isEqualTo(Basis.INCOMPLETE);
    assertThat(translate(source, 0, source.subList(5, 10), 5, 0, 5))
        .isEqualTo(new Place(5, 0, Basis.COMPARED));
  }

  @Test
  void aGroupThatTheSourcesRetentionHasOvertakenGetsWhatTheTargetStillHas()
      throws UnansweredException {
    List<LoggedMessage> target = numbered(0, 10);

    assertThat(translate(target.subList(6, 10), 6, target, 0, 0, 2))
        .isEqualTo(new Place(0, 6, Basis.BEGINNING));
  }

  @Test
  void aRehearsalDoesNotCountWhatWasCopiedAfterTheStoredPosition() throws UnansweredException {
    List<LoggedMessage> all = numbered(0, 10);
    var translation =
        new OffsetTranslation(
            SimulatedMirror.reader(all, 0, 7), SimulatedMirror.reader(all, 0, 10), 0, true);

    assertThat(translation.of(List.of(3L))).containsEntry(3L, new Place(3, 0, Basis.COMPARED));
  }

  @Test
  void messagesDifferByKeyValueHeadersAndTimestampUnlessTheTargetReplacesThat() {
    LoggedMessage.Hasher hasher = new LoggedMessage.Hasher();
    LoggedMessage original =
        hasher.of(consumed("k", "v", "h", 5, TimestampType.CREATE_TIME), false);

    assertThat(
            Stream.of(
                    consumed("k", "v", "h", 5, TimestampType.CREATE_TIME),
                    consumed("k", "v", "h", 9, TimestampType.LOG_APPEND_TIME),
                    consumed("k", "v", "h", 9, TimestampType.CREATE_TIME),
                    consumed("", "kv", "h", 5, TimestampType.CREATE_TIME),
                    consumed("k", "v", "x", 5, TimestampType.CREATE_TIME))
                .map(copy -> hasher.of(copy, true).isSameAs(original)))
        .containsExactly(true, true, false, false, false);
  }

  private static ConsumerRecord<byte[], byte[]> consumed(
      String key, String value, String header, long time, TimestampType type) {
    var headers = new RecordHeaders().add("trace", header.getBytes(StandardCharsets.UTF_8));
    return new ConsumerRecord<>(
        "orders",
        0,
        0,
        time,
        type,
        0,
        0,
        key.getBytes(StandardCharsets.UTF_8),
        value.getBytes(StandardCharsets.UTF_8),
        headers,
        Optional.empty());
  }

  private static Place translate(
      List<LoggedMessage> source,
      long start,
      List<LoggedMessage> target,
      long targetStart,
      int mostKeys,
      long offset)
      throws UnansweredException {
    long end = source.get(source.size() - 1).offset() + 1;
    return Objects.requireNonNull(
        new OffsetTranslation(
                SimulatedMirror.reader(source, start, end),
                SimulatedMirror.reader(target, targetStart, end),
                mostKeys,
                false)
            .of(List.of(offset))
            .get(offset));
  }

  private static List<LoggedMessage> numbered(int from, int to) {
    return IntStream.range(from, to).mapToObj(i -> message(i, i, i)).toList();
  }

  private static LoggedMessage message(long offset, long key, long value) {
    return new LoggedMessage(offset, 7, key, new UUID(key, value), false);
  }
}
