package io.groundwork.controller.command.reinstall;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.File;
import io.groundwork.controller.engine.Cancellation;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Runs reinstall after a round that was interrupted when its last host was done. */
class RoundEndTest extends ReinstallScenario {
  @BeforeEach
  void interruptBeforeTheLockOut() {
    var before = node("a").onApplied;
    node("a").onApplied =
        before.andThen(resource -> {
          if (resource instanceof File file && file.content().contains("\"lockOut\" : \"")) {
            scenario.cancellation.cancel(Cancellation.CancelReason.INTERRUPTED);
          }
        });
    assertThat(reinstall()).isEqualTo(130);
    node("a").onApplied = before;
  }

  @Test
  void theSameCommandClosesTheRound() {
    assertThat(reinstall()).isZero();
    assertThat(calledFor()).isEqualTo(HOSTS);
  }

  @Test
  void aRequestForANewRoundThatOnlyClosesTheFormerOneIsNoSuccess() {
    again = true;
    assertThat(survey()).isEqualTo(3);
    assertThat(reinstall()).isEqualTo(3);
    assertThat(output()).contains("no new round has begun", "It is closed now");
    assertThat(calledFor()).isEqualTo(HOSTS);

    assertThat(reinstall()).isZero();
    assertThat(calledFor()).containsExactly("a", "b", "c", "a", "b", "c");
  }
}
