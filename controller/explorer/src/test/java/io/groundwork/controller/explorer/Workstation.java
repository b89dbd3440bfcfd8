package io.groundwork.controller.explorer;

import io.groundwork.controller.explorer.Violation.Check;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.RunningCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Runs Groundwork's command line with the operator's folder: inventories, CA, saved plan and logs.
 */
record Workstation(Lab lab) {
  /** Longer than Groundwork's longest wait without progress, the 30 minutes of a rebuild. */
  private static final Duration HANG = Duration.ofMinutes(35);

  private static final Set<String> WITHOUT_QUESTION =
      Set.of("plan", "verify", "status", "client", "backup");
  private static final Pattern EVENT =
      Pattern.compile("\"outcome\":\"changed\"|\"event\":\"(gate|note)\"");

  Path folder() {
    return lab.directory().resolve("operator");
  }

  /** Returns the file with all inventories and all output since the sequence began. */
  Path transcript() {
    return lab.directory().resolve("transcript.log");
  }

  RunResult run(InventoryVersion inventory, String arguments) throws IOException {
    return await(start(inventory, arguments), arguments, false);
  }

  RunningCommand start(InventoryVersion inventory, String arguments) throws IOException {
    Placeholders placeholders = new Placeholders(lab);
    Path file =
        Files.createDirectories(folder())
            .resolve(inventory.equals(World.source()) ? "source.yaml" : "hosts.yaml");
    Files.writeString(file, placeholders.fill(Yaml.text(inventory.tree())));
    List<String> words =
        new ArrayList<>(Stream.of(arguments.split(" ", -1)).map(placeholders::fill).toList());
    words.addAll(List.of("-i", file.toString(), "--output", "json"));
    if (!WITHOUT_QUESTION.contains(words.get(0))) {
      words.add("--yes");
    }
    if (words.getFirst().equals("install")) {
      words.add("--go-back"); // The operator means every inventory, also an earlier one.
    }
    append("=== " + arguments + " with " + inventory.tree());
    return Groundwork.start(
        Map.of(
            "XDG_STATE_HOME",
            folder().toString(),
            "GROUNDWORK_BACKUP_PASSPHRASE",
            "passphrase of the explorer",
            "EXPLORED_LAB",
            lab.directory().getFileName().toString()),
        words.toArray(String[]::new));
  }

  /** Waits for the nth event, and returns whether the command still runs. */
  static boolean reaches(RunningCommand command, int event) throws InterruptedException {
    Instant deadline = Instant.now().plus(HANG);
    while (!command.endsWithin(Duration.ofMillis(50)) && Instant.now().isBefore(deadline)) {
      if (EVENT.matcher(command.outputSoFar()).results().count() >= event) {
        return true;
      }
    }
    return false;
  }

  RunResult await(RunningCommand command, String arguments, boolean faulted) throws IOException {
    CommandOutput output;
    try {
      output = command.await(HANG);
    } catch (AssertionError hang) {
      append(hang.getMessage());
      throw new Violation(Check.EXIT, arguments + " hangs");
    }
    append(output.toString());
    System.out.printf(
        "    %s: exit %d after %d s%n", arguments, output.exit(), output.millis() / 1000);
    // A killed run can end in the middle of a line.
    String lines = output.out().substring(0, output.out().lastIndexOf('\n') + 1);
    List<JsonNode> events =
        new CommandOutput(output.command(), output.exit(), lines, output.err(), output.millis())
            .events();
    return new RunResult(arguments, output.exit(), events, faulted);
  }

  private void append(String text) throws IOException {
    Files.writeString(
        transcript(), text + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }
}
