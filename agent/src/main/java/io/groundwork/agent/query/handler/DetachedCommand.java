package io.groundwork.agent.query.handler;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.groundwork.agent.node.CommandRunner;
import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.RebootQuery.StartCommand;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/**
 * Runs a user's command in a session of its own, so that it continues when the agent ends. Its
 * state is in files, from which a later agent reads it.
 */
final class DetachedCommand {
  private static final int LAST_BYTES = 4096;
  private static final int LAST_LINES = 10;

  // $1 the directory, $2 the script that runs the command
  private static final String DETACH =
      "setsid /bin/sh -c \"$2\" sh \"$1\" </dev/null >/dev/null 2>&1 & echo $! >\"$1/pid\"";

  private static final String RUN =
      "cd /; HOME=/root /bin/sh \"$1/command\" >\"$1/output\" 2>&1;"
          + " echo $? >\"$1/exit.new\"; mv \"$1/exit.new\" \"$1/exit\"";

  private final Path directory;
  private final String boot;
  private final CommandRunner commands;

  /**
   * @param boot the id of the present boot; process ids of another boot mean nothing
   */
  DetachedCommand(Path directory, String boot, CommandRunner commands) {
    this.directory = directory;
    this.boot = boot;
    this.commands = commands;
  }

  Answer start(StartCommand query) throws IOException {
    boolean isSame = read("attempt").equals(query.attempt());
    HostAnswer.Command state = describe();
    if (state.isRunning()) {
      return isSame
          ? new Answer.Text("the command of the interrupted run is still running")
          : new Answer.Failure(
              "the command of an earlier run is still running, as process " + read("pid"), false);
    }
    if (isSame && Objects.equals(state.exitCode(), 0)) {
      return new Answer.Text("the command has succeeded in the interrupted run");
    }
    Files.createDirectories(
        directory,
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    for (String name : List.of("exit", "pid", "output")) {
      Files.deleteIfExists(directory.resolve(name));
    }
    Files.writeString(directory.resolve("command"), query.command() + "\n");
    Files.writeString(directory.resolve("attempt"), query.attempt());
    Files.writeString(directory.resolve("boot"), boot);
    CommandResult started =
        commands.run(
            Duration.ofMillis(query.timeoutMillis()),
            List.of("/bin/sh", "-c", DETACH, "sh", directory.toString(), RUN));
    return started.ok() ? new Answer.Text("") : new Answer.Failure(started.output().strip(), true);
  }

  /** Looks for the process first, because it writes the exit code before it ends. */
  HostAnswer.Command describe() throws IOException {
    String pid = read("pid");
    boolean isAlive =
        read("boot").equals(boot)
            && pid.matches("[0-9]{1,9}")
            && ProcessHandle.of(Long.parseLong(pid)).isPresent();
    String exit = read("exit");
    return exit.matches("[0-9]{1,3}")
        ? new HostAnswer.Command(false, Integer.valueOf(exit), lastLines())
        : new HostAnswer.Command(isAlive, null, lastLines());
  }

  private String lastLines() throws IOException {
    Path output = directory.resolve("output");
    if (!Files.exists(output)) {
      return "";
    }
    try (InputStream in = Files.newInputStream(output)) {
      in.skipNBytes(Math.max(0, Files.size(output) - LAST_BYTES));
      List<String> lines = new String(in.readNBytes(LAST_BYTES), UTF_8).strip().lines().toList();
      return String.join("\n", lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size()));
    }
  }

  /** Returns the content of a file; empty if it is missing. */
  private String read(String name) throws IOException {
    Path file = directory.resolve(name);
    return Files.exists(file) ? new String(Files.readAllBytes(file), UTF_8).strip() : "";
  }
}
