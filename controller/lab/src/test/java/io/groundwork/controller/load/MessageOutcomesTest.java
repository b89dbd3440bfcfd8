package io.groundwork.controller.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class MessageOutcomesTest {
  private long now;
  private final MessageOutcomes outcomes = new MessageOutcomes(2, () -> now);

  @Test
  void anAcknowledgedMessageMissingFromTheLogIsLost() {
    int there = outcomes.send(0);
    int lost = outcomes.send(0);
    outcomes.acknowledge(0, there);
    outcomes.acknowledge(0, lost);
    LoadReport report = outcomes.report(new int[] {1, 0});
    assertThat(report.lost()).isEqualTo(1);
    assertThat(report.notConsumed()).isEqualTo(2);
    assertThat(report.duplicates()).isZero();
  }

  @Test
  void aRefusedMessageIsNotLostEvenIfItIsInTheLog() {
    outcomes.send(0);
    outcomes.send(1);
    outcomes.refuse(0, "NotEnoughReplicas");
    outcomes.refuse(1, "Timeout");
    LoadReport report = outcomes.report(new int[] {0, 1});
    assertThat(report.lost()).isZero();
    assertThat(report.refused()).isEqualTo(2);
    assertThat(report.refusal()).isEqualTo("NotEnoughReplicas");
  }

  @Test
  void eachFurtherCopyInTheLogIsADuplicate() {
    outcomes.acknowledge(0, outcomes.send(0));
    outcomes.acknowledge(0, outcomes.send(0));
    assertThat(outcomes.report(new int[] {3, 1}).duplicates()).isEqualTo(2);
  }

  @Test
  void aPartitionIsUnavailableOnlyWhileMessagesWait() {
    int first = outcomes.send(0);
    now = millis(5);
    outcomes.acknowledge(0, first);
    now = millis(900);
    int second = outcomes.send(0);
    now = millis(910);
    outcomes.send(0);
    now = millis(930);
    outcomes.acknowledge(0, second);
    now = millis(1000);
    assertThat(outcomes.report(new int[3]).unavailable())
        .containsEntry(0, Duration.ofMillis(70))
        .containsEntry(1, Duration.ZERO);
  }

  @Test
  void aRefusalDoesNotMakeAPartitionAvailable() {
    outcomes.send(1);
    now = millis(400);
    outcomes.refuse(1, "Timeout");
    now = millis(500);
    int next = outcomes.send(1);
    now = millis(600);
    outcomes.acknowledge(1, next);
    assertThat(outcomes.report(new int[2]).longestUnavailable()).isEqualTo(Duration.ofMillis(600));
  }

  @Test
  void consumptionIsCompleteWhenAllAcknowledgedMessagesArrived() {
    int number = outcomes.send(0);
    assertThat(outcomes.isComplete()).isFalse();
    outcomes.acknowledge(0, number);
    assertThat(outcomes.isComplete()).isFalse();
    outcomes.markConsumed(number);
    assertThat(outcomes.isComplete()).isTrue();
  }

  private static long millis(long millis) {
    return Duration.ofMillis(millis).toNanos();
  }
}
