package io.groundwork.controller.component.kafka.moves;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.PartitionLayout;
import io.groundwork.agent.query.PartitionMove;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.moves.MoveProgress.Unfinished;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;

/** Polls a batch once a second, with a throttle of 50 MB/s. */
class MoveProgressTest {
  private static final long MB = 1_000_000;
  private static final long DAY = 86_400;
  private static final Verdict MOVING = new Verdict.NotYet("1 of 1 partitions still moving");

  private final List<String> warnings = new ArrayList<>();
  private long second;
  private final MoveProgress progress =
      new MoveProgress(() -> Duration.ofSeconds(second).toNanos(), 50 * MB, warnings::add);

  /** Returns the verdict that ends the wait, or the last one. */
  private Verdict poll(long seconds, LongFunction<Unfinished> at) {
    Verdict verdict = MOVING;
    for (long end = second + seconds; second < end && verdict.equals(MOVING); second++) {
      progress.add(at.apply(second));
      verdict = progress.judge(MOVING);
    }
    return verdict;
  }

  @Test
  void aMoveFarBelowItsThrottleIsAwaitedWithItsTimeLeft() {
    assertThat(poll(DAY, s -> new Unfinished(1, (2 * DAY - s) * MB, s * MB))).isEqualTo(MOVING);
    assertThat(progress.timeFor(3599 * MB)).contains(Duration.ofHours(1));
    assertThat(warnings).isEmpty();
  }

  @Test
  void aMoveThatProducersOutrunIsExplainedAfterAMinuteAndStoppedAfterTen() {
    LongFunction<Unfinished> outrun = s -> new Unfinished(1, (1000 + 20 * s) * MB, 10 * s * MB);
    assertThat(poll(61, outrun)).isEqualTo(MOVING);
    assertThat(progress.timeFor(MB)).isEmpty();

    Verdict verdict = poll(DAY, outrun);
    assertThat(warnings)
        .singleElement()
        .asString()
        .startsWith("no progress for 1 min: 2.2 GB are left");
    assertThat(verdict).isInstanceOf(Verdict.Never.class);
    assertThat(verdict.why())
        .contains(
            "no progress for 10 min",
            "producers add 30.0 MB/s, and 10.0 MB/s are copied",
            "--throttle 120MB/s");
  }

  @Test
  void bytesThatRiseAndFallAroundOneValueAreNoProgress() {
    assertThat(poll(700, s -> new Unfinished(1, (1000 + s % 11) * MB, s * MB)))
        .isInstanceOf(Verdict.Never.class);
  }

  @Test
  void aReplicaThatStartsAgainIsAwaited() {
    assertThat(poll(DAY, s -> new Unfinished(1, (s < 5000 ? 6000 - s : DAY - s) * MB, 0)))
        .isEqualTo(MOVING);
  }

  @Test
  void emptyPartitionsThatArriveAreProgress() {
    assertThat(poll(6000, s -> new Unfinished(200 - (int) s / 50, 0, 0))).isEqualTo(MOVING);
    assertThat(poll(700, s -> new Unfinished(80, 0, 0)).why()).contains("all is copied");
  }

  @Test
  void producersAreNotBlamedIfNothingIsWritten() {
    assertThat(poll(700, s -> new Unfinished(1, MB, MB)).why())
        .contains("nothing is copied", "--throttle")
        .doesNotContain("producers");
  }

  @Test
  void aClusterThatStopsAnsweringEndsTheWaitWithItsReason() {
    assertThat(poll(100, s -> new Unfinished(1, (1000 - s) * MB, s * MB))).isEqualTo(MOVING);
    second += 600;
    assertThat(progress.judge(new Verdict.NotYet("listing topics failed")))
        .isEqualTo(new Verdict.Never("listing topics failed; no progress for 10 min"));
  }

  @Test
  void aClusterThatStopsAnsweringIsReportedAfterAMinute() {
    poll(1, s -> new Unfinished(1, 1000 * MB, 0));
    second += 60;
    progress.judge(new Verdict.NotYet("listing topics failed"));
    assertThat(warnings).containsExactly("no progress for 1 min: listing topics failed");
  }

  @Test
  void aMoveThatTheBrokersDoNotShowYetHasAllItsBytesLeft() {
    PartitionLayout before =
        new PartitionLayout("t", 0, 0, List.of(0), List.of(0), List.of(), List.of(), List.of(70L));
    assertThat(
            Unfinished.of(
                List.of(new PartitionMove("t", 0, List.of(0), List.of(1, 2))),
                new Answer.Layout(List.of(0, 1, 2), List.of(before))))
        .isEqualTo(new Unfinished(1, 140, 0));
  }
}
