package io.groundwork.agent.guard;

import io.groundwork.agent.node.CommandRunner;
import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.HostAnswer.Guard;
import io.groundwork.agent.query.HostAnswer.Guard.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Reads the state of a guarded change, and confirms it. */
public final class Confirmation {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private final Path root;
  private final CommandRunner commands;

  /**
   * @param root root directory of the machine: / except in tests
   */
  public Confirmation(Path root, CommandRunner commands) {
    this.root = root;
    this.commands = commands;
  }

  /** Returns the state of the change. */
  public Answer state(String name) {
    try {
      return new Guard(stateOf(new RevertTimer(name)));
    } catch (IOException e) {
      return new Answer.Failure(String.valueOf(e.getMessage()), false);
    }
  }

  /** Stops the timer, so that the change is kept. It may have been reverted already. */
  public Answer confirm(String name) {
    RevertTimer revertTimer = new RevertTimer(name);
    try {
      if (stateOf(revertTimer) == State.NONE) {
        return new Guard(State.NONE);
      }
      run("systemctl", "stop", revertTimer.timer());
      // The timer may have expired after the state was read.
      boolean undone = stateOf(revertTimer) == State.REVERTED;
      if (undone) {
        run("systemctl", "stop", revertTimer.service());
      }
      for (String file : revertTimer.files()) {
        Files.deleteIfExists(root.resolve(file.substring(1)));
      }
      run("systemctl", "daemon-reload");
      return new Guard(undone ? State.REVERTED : State.CONFIRMED);
    } catch (IOException e) {
      return new Answer.Failure(String.valueOf(e.getMessage()), false);
    }
  }

  private State stateOf(RevertTimer revertTimer) throws IOException {
    if (!Files.exists(root.resolve(revertTimer.files().get(0).substring(1)))) {
      return State.NONE;
    }
    CommandResult commandResult =
        commands.run(
            LIMIT, List.of("systemctl", "show", "-p", "ActiveState", revertTimer.service()));
    commandResult.orThrow("systemctl show " + revertTimer.service());
    return commandResult.output().contains("=inactive") ? State.WAITING : State.REVERTED;
  }

  private void run(String... argv) throws IOException {
    commands.run(LIMIT, List.of(argv)).orThrow(String.join(" ", argv) + " failed");
  }
}
