package io.groundwork.controller.lab.changes;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.docs.Page;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.RunningCommand;
import io.groundwork.controller.lab.Suite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows docs/guides/first-hour.md as a reader does. It runs each block of shell commands, applies
 * each diff to the inventory, and looks for each block of text in the output before it. Only the
 * name of the lab differs, so that a developer's own demo is left alone.
 */
@Tag(Suite.CHANGES)
@OnLab(own = true)
class FirstHourIT {
  /** The demo may have to build the lab's root image and its tarballs. */
  private static final Duration TIMEOUT = Duration.ofMinutes(20);

  private final Lab lab;

  @TempDir private Path checkout;

  FirstHourIT(Lab lab) {
    this.lab = lab;
  }

  @Test
  void everyCommandOfThePageEndsAndPrintsAsThePageSays() throws IOException {
    Files.createSymbolicLink(checkout.resolve("groundwork"), Lab.sources().resolve("groundwork"));
    SoftAssertions outputs = new SoftAssertions();
    String output = "";

    for (Page.Block block : Page.read("docs/guides/first-hour.md").blocks()) {
      switch (block.language()) {
        case "sh" -> output = run(block.text());
        case "diff" -> edit(block.text());
        case "text" -> {
          for (String line : block.text().lines().toList()) {
            outputs.assertThat(output).containsPattern(shortened(line));
          }
        }
        default -> throw new AssertionError("a block that is not sh, diff or text: " + block);
      }
    }

    outputs.assertAll();
    assertThat(output).as("the output of the last commands").isNotEmpty();
    assertThat(lab.directory()).doesNotExist();
  }

  /** Runs commands until one fails. A comment names the exit code if it is not 0. */
  private String run(String commands) {
    String name = lab.directory().getFileName().toString();
    String script =
        commands
            .replace("groundwork demo", "groundwork demo --name " + name)
            .replace("groundwork lab ", "groundwork lab --name " + name + " ")
            .replace("lab-authority", name + "-authority")
            .replace("/var/lib/groundwork-lab/lab", lab.directory().toString())
            .replace("--delete-data lab", "--delete-data " + name);
    List<String> exit = Page.matches("# exit code (\\d+)", commands);
    // Only at a terminal is the status a table.
    String atTerminal =
        script.replaceAll(
            "(?m)^(\\./groundwork status [^#\\n]*)", "TERM=dumb script -qec '$1' /dev/null ");
    CommandOutput result =
        RunningCommand.start(
                Map.of("GROUNDWORK_BUILD", "no"),
                List.of("env", "--chdir=" + checkout, "bash", "-ec", atTerminal))
            .await(TIMEOUT)
            .expectExit(exit.isEmpty() ? 0 : Integer.parseInt(exit.get(0)));
    System.out.println(result);
    return result.out() + result.err();
  }

  private void edit(String diff) throws IOException {
    Path inventory = checkout.resolve("lab.yaml");
    String text = Files.readString(inventory);
    String before = linesWithout("+", diff);
    assertThat(text).containsOnlyOnce(before);
    Files.writeString(inventory, text.replace(before, linesWithout("-", diff)));
  }

  /** Returns one side of a diff, as whole lines. */
  private static String linesWithout(String mark, String diff) {
    return diff.lines()
        .filter(line -> !line.startsWith(mark))
        .map(line -> line.substring(1))
        .collect(joining("\n", "\n", "\n"));
  }

  /** Returns the pattern of a line in which an ellipsis stands for any text. */
  private static String shortened(String line) {
    return Stream.of(line.split(" ?… ?", -1)).map(Pattern::quote).collect(joining(".*"));
  }
}
