package io.groundwork.controller.command.execution;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Knows the commands by name, without loading them. */
public final class CommandNames {
  public static final List<String> NAMES =
      List.of(
          "install",
          "rebuild",
          "reset",
          "plan",
          "check",
          "verify",
          "status",
          "console",
          "restart",
          "reboot",
          "reinstall",
          "stop",
          "start",
          "rebalance",
          "remove",
          "failover",
          "validate",
          "manifests",
          "metrics",
          "client",
          "requests",
          "facts",
          "kubeconfig",
          "report",
          "history",
          "init",
          "adopt",
          "schema",
          "completion",
          "manual",
          "lab",
          "demo");

  /** Options that may stand before the command and take the next argument as their value. */
  private static final Set<String> VALUED =
      Set.of("-i", "--inventory", "--limit", "--only", "--forks", "--output");

  private CommandNames() {}

  /**
   * Returns the command among the arguments: the first one that is neither an option nor an
   * option's value. Null if that is not a command.
   */
  public static @Nullable String command(List<String> args) {
    for (int i = 0; i < args.size(); i++) {
      if (VALUED.contains(args.get(i))) {
        i++;
      } else if (!args.get(i).startsWith("-")) {
        return NAMES.contains(args.get(i)) ? args.get(i) : null;
      }
    }
    return null;
  }
}
