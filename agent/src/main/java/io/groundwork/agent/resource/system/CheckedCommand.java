package io.groundwork.agent.resource.system;

import io.groundwork.agent.node.Node;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Runs programs, and throws an exception with their output if they fail. */
public final class CheckedCommand {
  private static final Duration LIMIT = Duration.ofMinutes(5);

  private CheckedCommand() {}

  public static void run(Node node, List<String> argv) throws IOException {
    node.run(LIMIT, argv).orThrow(String.join(" ", argv) + " failed");
  }
}
