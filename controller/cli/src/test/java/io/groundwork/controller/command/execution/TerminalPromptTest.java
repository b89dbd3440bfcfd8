package io.groundwork.controller.command.execution;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TerminalPromptTest {

  @ParameterizedTest
  @ValueSource(strings = {"y", "Y", "yes", "Yes", "YES", " y "})
  void yesIsRecognized(String typed) {
    assertThat(TerminalPrompt.isYes(typed)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "n", "no", "yess", "ye", "node1"})
  void anyOtherAnswerMeansNo(String typed) {
    assertThat(TerminalPrompt.isYes(typed)).isFalse();
  }
}
