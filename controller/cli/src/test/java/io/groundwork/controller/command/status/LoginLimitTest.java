package io.groundwork.controller.command.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.engine.ActionJournal;
import io.groundwork.controller.engine.FakeSession;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.FailureKind;
import io.groundwork.controller.session.SessionException;
import io.groundwork.inventory.Host;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoginLimitTest {
  private final Host host = PlanContextBuilder.kafka4().host("node1");
  private FailureKind failure;
  private int attempts;
  private long nanos;
  private final LoginLimit limit =
      new LoginLimit(
          each -> {
            attempts++;
            if (failure != null) {
              throw new SessionException(each.name(), failure, "why", "Next.");
            }
            return new FakeSession(each.name(), new ActionJournal());
          },
          () -> nanos);

  /** Connects every ten seconds for five minutes, and returns the last result. */
  private String keepTrying() {
    String result = "";
    attempts = 0;
    for (int i = 0; i < 30; i++) {
      try {
        result = limit.open(host).host();
      } catch (SessionException e) {
        result = e.nextStep();
      }
      nanos += Duration.ofSeconds(10).toNanos();
    }
    return result;
  }

  @ParameterizedTest
  @CsvSource({
    "LOGIN_REFUSED, false, 1, Next. Then start the command again.",
    "SUDO_PASSWORD, false, 1, Next. Then start the command again.",
    "LOGIN_REFUSED, true, 2, Next. Then start the command again.",
    "OTHER, false, 30, Next."
  })
  void onlyRefusedLoginsAreNotRepeated(
      FailureKind kind, boolean hasWorked, int tries, String next) {
    if (hasWorked) {
      assertThat(keepTrying()).isEqualTo("node1");
    }
    failure = kind;
    assertThat(keepTrying()).isEqualTo(next);
    assertThat(attempts).isEqualTo(tries);
  }
}
