package io.groundwork.controller.command.reinstall;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.report.FailureKind;
import io.groundwork.controller.session.SessionException;
import io.groundwork.controller.session.SessionException.RejectedPasswordException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class SystemWaiterTest extends ReinstallScenario {
  private final AtomicInteger refusals = new AtomicInteger();

  private void newSystemAnswers(SessionException refusal) {
    afterReplacing(replaced ->
        onLogin =
            host -> {
              refusals.incrementAndGet();
              throw refusal;
            });
  }

  @Test
  void aRejectedPasswordEndsTheWaitAndTheSameCommandContinues() {
    newSystemAnswers(new RejectedPasswordException("a", FailureKind.SUDO_PASSWORD, "", ""));
    assertThat(reinstall()).isEqualTo(4);
    assertThat(refusals).hasValue(1);
    assertThat(output()).contains("could lock the account", "run the same command again");

    onLogin = host -> {};
    program = this::replaceSystem;
    assertThat(reinstall()).as(this::output).isZero();
    assertThat(calledFor()).isEqualTo(HOSTS);
  }

  @Test
  void aRejectedKeyIsOfferedEveryTenSecondsWithoutFurtherScans() {
    newSystemAnswers(new SessionException("a", FailureKind.LOGIN_REFUSED, "", ""));

    assertThat(reinstall()).isEqualTo(4);
    assertThat(refusals).hasValue(1 + 5 * 6);
    assertThat(keyScans).as("one for each system").hasValue(2);
  }

  @Test
  void aSudoThatWantsAPasswordIsNamedWithTheWayOutOfTheWait() {
    newSystemAnswers(
        new SessionException("a", FailureKind.SUDO_PASSWORD, "ops needs one", "Set it."));

    assertThat(reinstall()).isEqualTo(4);
    assertThat(output())
        .contains("sudo password: ops needs one. Set it.", "first end this wait with Ctrl-C")
        .doesNotContain("no new system has been seen");

    onLogin = host -> {};
    program = this::replaceSystem;
    assertThat(reinstall()).as(this::output).isZero();
  }
}
