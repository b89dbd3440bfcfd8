package io.groundwork.agent.resource.system;

import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.node.Node;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Runs programs, and throws an exception with their output if they fail. */
public final class CheckedCommand {
  private static final Duration LIMIT = Duration.ofMinutes(5);

  private CheckedCommand() {}

  public static void run(Node node, List<String> argv) throws IOException {
    CommandResult commandResult = node.run(LIMIT, argv);
    if (!commandResult.ok()) {
      throw new IOException(String.join(" ", argv) + " failed: " + commandResult.output().strip());
    }
  }
}
