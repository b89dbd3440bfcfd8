package io.groundwork.controller.command.reinstall;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.node.DirectoryState.Content;
import io.groundwork.controller.command.reset.ResetOperation;
import io.groundwork.controller.engine.Cancellation;
import io.groundwork.controller.engine.UserConsent;
import io.groundwork.controller.report.ExitCodes;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Deletes the data after a round has stopped before the new system of a got its disk back. */
class KeptDataDeletionTest extends ReinstallScenario {
  @BeforeEach
  void interruptTheRound() {
    program =
        host -> {
          scenario.cancellation.cancel(Cancellation.CancelReason.INTERRUPTED);
          return Optional.empty();
        };
    assertThat(reinstall()).isEqualTo(130);
    assertThat(replaceSystem("a")).isEmpty();
  }

  private int deleteData(String... lost) {
    scenario.exit = new ExitCodes(ExitCodes.FAILED);
    scenario.events.clear();
    scenario.forgetCancellation();
    scenario.run(new ResetOperation(true, "test", true, UserConsent.GIVEN).losing(Set.of(lost)));
    return scenario.exit();
  }

  @Test
  void dataOnAKeptDiskThatIsNotMountedDoesNotCountAsDeleted() {
    assertThat(deleteData()).isEqualTo(3);
    assertThat(output()).contains("on /data, which is not mounted", "--lose a:" + DATA);
  }

  @Test
  void theDeletionGoesOnOnceTheDiskIsMounted() {
    dataIs("a", "/data", Content.FILLED);

    assertThat(deleteData()).isZero();
  }

  @Test
  void theDeletionGoesOnWithoutADiskThatIsGoneForGood() {
    assertThat(deleteData("a:" + DATA)).isZero();
    assertThat(output()).contains("erase it yourself");
  }
}
