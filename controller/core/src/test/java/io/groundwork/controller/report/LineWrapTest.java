package io.groundwork.controller.report;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LineWrapTest {

  @Test
  void aLineForTheShellStaysWhole() {
    String line = "$ echo hello | groundwork kafka console-producer --topic hello";

    assertThat(LineWrap.wrap(line, 20)).isEqualTo(line);
  }

  @Test
  void linesBreakBetweenWordsButNotWithinACommand() {
    String text =
        "nothing was changed. Run: groundwork install --limit kafka-prod-euw1-2 -i a.yaml now";
    assertThat(LineWrap.wrap(text, 40).lines())
        .containsExactly(
            "nothing was changed. Run:",
            "  groundwork install --limit kafka-prod-euw1-2 -i a.yaml",
            "  now");
  }

  @Test
  void quotedTextBeginsNoLine() {
    String quoted = "  | " + " ".repeat(36) + "Done and verified";
    assertThat(LineWrap.wrap(quoted, 40).lines())
        .hasSize(2)
        .allMatch(line -> line.startsWith("  | ") && line.length() <= 40);
  }

  @Test
  void aCommandForAHostStaysOnOneLine() {
    String command = "systemctl unmask rpcbind.service rpcbind.socket";
    assertThat(LineWrap.wrap(AdviceStep.HostTask.RUN_AS_ROOT.on("node1", command).text(), 20))
        .contains(command);
  }
}
