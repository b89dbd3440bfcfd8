package io.groundwork.controller.command.execution;

import io.groundwork.controller.report.DebugLog;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.ExitCodes;
import io.groundwork.controller.report.RunLogWriter;
import io.groundwork.controller.report.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.IntSupplier;

/** Opens the debug log if {@code --debug} asks for it. */
public final class DebugOption {
  private DebugOption() {}

  /** Runs a command, and returns its exit code. The file is named first, since a run may hang. */
  public static int around(GlobalOptions options, IntSupplier command) {
    // The demo runs install within itself.
    if (!options.debug || DebugLog.isOpen()) {
      return command.getAsInt();
    }
    String name =
        Objects.requireNonNullElse(
            CommandNames.command(CurrentRun.ProcessStart.arguments()), "run");
    Path file = LocalDirectories.runs().resolve(RunLogWriter.id(name) + ".debug.log");
    try {
      DebugLog.open(file);
    } catch (IOException e) {
      Terminal.warn(
          List.of(
              new Event.Failed(
                  null,
                  "--debug",
                  "the file cannot be written: " + e,
                  "Set XDG_STATE_HOME to a directory that you can write to.",
                  ExitCodes.BAD_INPUT)));
      return ExitCodes.BAD_INPUT;
    }
    Terminal.warn("Debug log: " + file);
    DebugLog.write("-", name, InventorySupportFiles.versions());
    try {
      return command.getAsInt();
    } finally {
      DebugLog.close();
    }
  }
}
