package io.groundwork.controller.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.command.execution.CommandNames;
import io.groundwork.controller.docs.GoldenFile;
import io.groundwork.controller.docs.Page;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Help.Ansi;

class HelpTest {
  private final String help = CommandLineFactory.line("--help").getUsageMessage(Ansi.OFF);

  @Test
  void theHelpListsTheCommandsInGroups() throws IOException {
    GoldenFile.expect(Path.of("src/test/resources/golden/help.txt"), help, HelpTest.class);
  }

  @Test
  void aWideTerminalGetsLongerLines() throws IOException {
    System.setProperty("groundwork.columns", "120");
    try {
      String wide = CommandLineFactory.line("--help").getUsageMessage(Ansi.OFF);
      GoldenFile.expect(Path.of("src/test/resources/golden/help-120.txt"), wide, HelpTest.class);
    } finally {
      System.clearProperty("groundwork.columns");
    }
  }

  @Test
  void everyCommandHasOneLineThatFitsEightyColumns() {
    assertThat(help.lines()).filteredOn(line -> line.length() > 80).isEmpty();
    assertThat(Page.matches("(?m)^  ([a-z]+) +[A-Z].*\\.$", help)).isEqualTo(CommandNames.NAMES);
  }

  @Test
  void theManualQuotesTheChoiceAmongSimilarCommands() {
    Page choice = Page.read("docs/reference/commands.md").section("Choose among similar commands");
    assertThat(help).contains("situation:\n" + choice.blocks().get(0).text() + "\n");
  }

  @Test
  void onlyTheTypedCommandIsCreated() {
    assertThat(CommandLineFactory.line("status").getSubcommands()).containsOnlyKeys("status");
    assertThat(CommandLineFactory.line("--help", "status").getUsageMessage(Ansi.OFF))
        .contains("Watch it:\n  status ")
        .doesNotContain("Maintain it");
  }
}
