package io.groundwork.controller.command.execution;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Knows the commands by name, without loading them. */
public final class CommandNames {
  /** Commands for one stage of a cluster's life. */
  public record Group(String title, List<String> names) {}

  /** In the order of a cluster's life, as the help lists them. */
  public static final List<Group> GROUPS =
      List.of(
          new Group(
              "Describe a cluster", List.of("init", "adopt", "explain", "validate", "bundle")),
          new Group("Install or change it", List.of("check", "plan", "install", "verify")),
          new Group(
              "Connect clients and tools",
              List.of("kafka", "client", "requests", "metrics", "kubeconfig", "manifests")),
          new Group("Watch it", List.of("status", "logs", "console", "facts", "history", "report")),
          new Group(
              "Maintain it",
              List.of("restart", "stop", "start", "rebalance", "reboot", "reinstall", "exec")),
          new Group("Repair it", List.of("rebuild", "recover", "failover")),
          new Group("Back it up", List.of("backup", "restore")),
          new Group("Take it apart", List.of("remove", "reset")),
          new Group(
              "Try Groundwork, and set up your tools",
              List.of("demo", "lab", "schema", "completion", "manual")));

  public static final List<String> NAMES = names();

  /** Options that may stand before the command and take the next argument as their value. */
  private static final Set<String> VALUED =
      Set.of("-i", "--inventory", "--limit", "--only", "--forks", "--output", "--bundle");

  private CommandNames() {}

  private static List<String> names() {
    List<String> names = new ArrayList<>();
    for (Group group : GROUPS) {
      names.addAll(group.names());
    }
    return List.copyOf(names);
  }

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
