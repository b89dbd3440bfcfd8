package io.groundwork.probe.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.probe.mirror.MirrorMakerTopics.Checkpoint;
import io.groundwork.probe.mirror.OffsetPairs.OffsetPair;
import io.groundwork.probe.mirror.OffsetTranslation.Place;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OffsetPairsTest {
  private static final int SEEDS = 1000;

  /** The checkpoint's own translation is the worst: the end of the target. */
  private static Place place(SimulatedMirror mirror, long offset) {
    return CheckpointPlace.of(
        new Checkpoint(offset, mirror.targetEnd, ""),
        new OffsetPairs(mirror.pairs),
        new ClusterClient.Bounds(0, mirror.targetEnd));
  }

  @Test
  void withoutTheSourceNoCopiedMessageIsSkippedEvenIfItWasLostWhileTheMirrorCopiedAgain() {
    for (long seed = 0; seed < SEEDS; seed++) {
      SimulatedMirror mirror = new SimulatedMirror(seed, 20, false).copy((int) (seed % 4), false);
      for (long offset : mirror.groupOffsets()) {
        Place place = place(mirror, offset);
        Set<Long> skipped = mirror.originsFrom(0);
        skipped.removeAll(mirror.originsFrom(place.offset()));
        skipped.removeIf(origin -> origin < offset);

        assertThat(skipped).as("seed %d, offset %d", seed, offset).isEmpty();
        assertThat(place.repeats()).isEqualTo(mirror.readFrom(place.offset()).size());
      }
    }
  }

  @Test
  void noGroupSkipsMoreDeletedMessagesThanAnnounced() {
    for (long seed = 0; seed < SEEDS / 4; seed++) {
      SimulatedMirror mirror = new SimulatedMirror(seed, 20, false).copy((int) (seed % 3), false);
      var here = new ClusterClient.Bounds(mirror.targetEnd * (seed % 10) / 10, mirror.targetEnd);
      for (long offset : mirror.groupOffsets()) {
        Place place =
            CheckpointPlace.of(
                new Checkpoint(offset, mirror.targetEnd, ""), new OffsetPairs(mirror.pairs), here);
        Set<Long> skipped = mirror.originsFrom(0);
        skipped.removeAll(mirror.originsFrom(place.offset()));
        skipped.removeIf(origin -> origin < offset);

        assertThat(place.skipped())
            .as("seed %d, offset %d", seed, offset)
            .isGreaterThanOrEqualTo(skipped.size());
      }
    }
  }

  @Test
  void withoutACrashAGroupGoesBackAtMostToThePreviousPair() {
    for (long seed = 0; seed < SEEDS / 10; seed++) {
      SimulatedMirror mirror = new SimulatedMirror(seed, 20, false).copy(0, true);
      for (long offset : mirror.groupOffsets()) {
        assertThat(
                mirror.readFrom(place(mirror, offset).offset()).size()
                    - mirror.unreadFrom(offset).size())
            .isBetween(0, SimulatedMirror.BETWEEN_PAIRS);
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "nothing is lost                           | 500:0 600:100            | 650 | 500  | 0",
        "the mirror is down, and retention is ahead | 500:0 600:100            | 650 | 1000 | 349",
        "the mirror has jumped                     | 500:0 650:150 1000:151   | 1100 | 1000 | 349",
        "retention has gone on since               | 500:0 650:150 1000:151   | 3000 | 2000 | 349",
        "markers and aborted messages              | 0:0 11:10 40:20 51:30    | 60  | 45   | 0",
        "the last marker has expired               | 0:0 11:10 22:20          | 31  | 33   | 0",
        "a jump among transactions                 | 0:0 11:10 900:20         | 950 | 900  | 879",
        "a crash                                   | 0:0 100:100 50:130       | 200 | 150  | 0"
      })
  void messagesThatRetentionDeletedAreToldFromOtherGaps(
      String title, String pairs, long copied, long sourceStart, long lost) {
    List<OffsetPair> all =
        Stream.of(pairs.split(" ", -1))
            .map(each -> each.split(":", 2))
            .map(each -> new OffsetPair(Long.parseLong(each[0]), Long.parseLong(each[1])))
            .toList();

    assertThat(new OffsetPairs(all).lost(copied, sourceStart, 0, false)).as(title).isEqualTo(lost);
  }
}
