package io.groundwork.controller.command.remove;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.report.InvalidInputException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks that a host's data is deleted only if the user repeats the host's name. */
@Timeout(20)
class DataDeletionConsentTest {
  private final RunScenario scenario = new RunScenario();

  private RemoveOperation remove(DataDeletionConsent data) {
    return new RemoveOperation(
        new RemoveOperation.RemoveOptions("a", 1, false, data, question -> true));
  }

  @Test
  void aDifferentHostNameIsAnErrorBeforeAnyConnection() {
    scenario.host("a", "kafka");
    DataDeletionConsent other = new DataDeletionConsent("b", question -> "");

    assertThatThrownBy(() -> scenario.run(remove(other)))
        .isInstanceOf(InvalidInputException.class)
        .hasMessageContaining("the host to remove is a");
    assertThat(scenario.journal.lines()).isEmpty();
  }

  @Test
  void theRepeatedHostNameIsSufficient() {
    DataDeletionConsent given = new DataDeletionConsent("a", question -> "");
    assertThatCode(() -> given.requireHostName("a")).doesNotThrowAnyException();
  }
}
