package io.groundwork.controller.command;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CompletionCommandTest {
  private final CompletionScripts scripts = new CompletionScripts(CommandLineFactory.line());

  @Test
  void bashDoesNotTakeTheRoleKafkaForTheCommand() {
    assertThat(scripts.bash())
        .contains("if [ \"${COMP_WORDS[1]}\" = kafka ]; then _picocli_groundwork_kafka;");
  }

  @ParameterizedTest
  @ValueSource(strings = {"install", "status", "rebuild", "lab"})
  void everyShellCompletesCommands(String command) {
    assertThat(scripts.zsh()).contains("'" + command + ":").contains("  " + command + ")\n");
    assertThat(scripts.fish()).contains("-a " + command + " -d '");
  }

  @ParameterizedTest
  @ValueSource(strings = {"limit", "output", "inventory"})
  void everyShellCompletesOptionsWithValues(String option) {
    assertThat(scripts.zsh()).contains("'--" + option + "=[");
    assertThat(scripts.fish()).contains(" -l " + option + " -r -d '");
  }
}
