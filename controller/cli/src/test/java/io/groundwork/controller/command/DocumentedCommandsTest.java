package io.groundwork.controller.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.docs.Page;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Compares the tables of docs/reference/commands.md with the command line. */
class DocumentedCommandsTest {
  private final CommandLine program = CommandLineFactory.line();
  private final Page page = Page.read("docs/reference/commands.md");

  @Test
  void everyCommandHasARow() {
    assertThat(rowsByCommand().keySet())
        .as(
            "commands in the table of docs/reference/commands.md: add a row for each that is not found")
        .containsExactlyInAnyOrderElementsOf(program.getSubcommands().keySet());
  }

  @Test
  void theRowOfACommandNamesItsOptions() {
    Map<String, List<String>> rows = rowsByCommand();
    program
        .getSubcommands()
        .forEach((name, command) -> {
          // The options of lab belong to its script, and are described in vagrant/README.md.
          if (rows.containsKey(name) && !name.equals("lab")) {
            assertOptions(command, rows.get(name).get(2), "the row of " + name);
          }
        });
  }

  @Test
  void everyCommonOptionHasARow() {
    List<String> documented = page.section("Common options").firstColumn();
    assertOptions(program, "`" + String.join("` `", documented) + "`", "the common options");
  }

  private static void assertOptions(CommandLine command, String text, String place) {
    assertThat(Page.matches("`(--[\\w-]+|-\\w(?=`))", text))
        .as("options in %s in docs/reference/commands.md: add those that are not found", place)
        .containsExactlyInAnyOrderElementsOf(
            command.getCommandSpec().options().stream()
                .filter(option -> !option.inherited() && !option.hidden())
                .map(OptionSpec::longestName)
                .toList());
  }

  private Map<String, List<String>> rowsByCommand() {
    Map<String, List<String>> rows = new TreeMap<>();
    for (List<String> row : page.section("List of commands").rows()) {
      Page.matches("`([a-z-]+)", row.get(0)).forEach(name -> rows.put(name, row));
    }
    return rows;
  }
}
