package io.groundwork.agent.resource.system;

import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Runs the account tools of the shadow suite: useradd, groupadd, usermod and others. */
public final class AccountTools {
  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final int TRIES = 20;
  private static final long PAUSE_MILLIS = 250;

  private AccountTools() {}

  /**
   * Runs a tool, and repeats it for up to five seconds while another process locks the account
   * files.
   */
  public static void run(Node node, List<String> argv) throws IOException {
    CommandResult commandResult = node.run(LIMIT, argv);
    for (int i = 1; i < TRIES && isLocked(commandResult); i++) {
      Polling.pause(PAUSE_MILLIS, "interrupted while the account files were locked");
      commandResult = node.run(LIMIT, argv);
    }
    commandResult.orThrow(
        String.join(" ", argv) + " failed (exit " + commandResult.exitCode() + ")");
  }

  private static boolean isLocked(CommandResult commandResult) {
    return !commandResult.ok() && commandResult.output().contains("cannot lock");
  }

  /** Returns the shell that refuses logins; its path depends on the distribution. */
  public static String noLogin(NodeView node) throws IOException {
    for (String shell : List.of("/usr/sbin/nologin", "/sbin/nologin")) {
      if (node.stat(shell) != null) {
        return shell;
      }
    }
    return "/bin/false";
  }
}
