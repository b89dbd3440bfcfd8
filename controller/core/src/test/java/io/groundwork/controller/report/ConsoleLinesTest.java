package io.groundwork.controller.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.report.ConsoleLines.Detail;
import io.groundwork.controller.report.Event.Outcome;
import io.groundwork.controller.report.Terminal.Style;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConsoleLinesTest {
  @Test
  void aFailedResourceIsNamedOnce() {
    String error = "packages cron could not be applied · no repository has it · Add one.";
    Event failed =
        new Event.ResourceDone(
            "node1", "playbook", "Cron", "packages cron", Outcome.STUCK, List.of(), 7, error);
    assertThat(new ConsoleLines(new Style(false, false), Detail.NORMAL).of(failed))
        .containsOnlyOnce("packages cron")
        .contains("failed · no repository has it · Add one.");
  }
}
