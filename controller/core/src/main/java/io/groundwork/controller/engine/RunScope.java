package io.groundwork.controller.engine;

import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.HostSelector;
import io.groundwork.inventory.Inventory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The limits of a run.
 *
 * @param changeableHosts names of the hosts that may be changed
 * @param selectedComponents names of the selected components
 * @param forks the maximum number of hosts to work on at the same time
 * @param isDryRun whether the run only says what it would do now, and so waits for no gate
 * @param copyRate the bytes per second at which a member may copy its data again; empty for no
 *     limit
 */
public record RunScope(
    Set<String> changeableHosts,
    Set<String> selectedComponents,
    int forks,
    boolean isDryRun,
    OptionalLong copyRate) {

  public RunScope asDryRun() {
    return new RunScope(changeableHosts, selectedComponents, forks, true, copyRate);
  }

  public RunScope withHosts(Set<String> others) {
    return new RunScope(others, selectedComponents, forks, isDryRun, copyRate);
  }

  public RunScope withCopyRate(OptionalLong rate) {
    return new RunScope(changeableHosts, selectedComponents, forks, isDryRun, rate);
  }

  /**
   * Parses the options of the user.
   *
   * @param limit patterns of hosts, roles and groups; empty for all
   * @param only components; empty for all
   * @throws InvalidInputException if a name is unknown
   */
  public static RunScope of(
      Inventory inventory,
      Collection<String> components,
      List<String> limit,
      List<String> only,
      int forks) {
    for (String name : only) {
      if (!components.contains(name)) {
        throw unknown(
            "--only",
            name,
            "Use one of these components: " + String.join(", ", sorted(components)));
      }
    }
    if (forks < 1) {
      throw new InvalidInputException(
          "--forks " + forks, "expected 1 or more", "Set --forks to 1 or more.");
    }
    Set<String> meant = only.isEmpty() ? Set.copyOf(components) : Set.copyOf(only);
    return new RunScope(hosts(inventory, limit), meant, forks, false, OptionalLong.empty());
  }

  /** Words that begin with ! leave out hosts that the others select. */
  private static Set<String> hosts(Inventory inventory, List<String> limit) {
    Set<String> hosts = new LinkedHashSet<>();
    if (limit.stream().allMatch(word -> word.startsWith("!"))) {
      hosts.addAll(inventory.hosts().keySet());
    }
    for (String word : limit) {
      if (!word.startsWith("!")) {
        hosts.addAll(matching(inventory, word, word));
      }
    }
    for (String word : limit) {
      if (word.startsWith("!")) {
        hosts.removeAll(matching(inventory, word, word.substring(1)));
      }
    }
    if (hosts.isEmpty() && !inventory.hosts().isEmpty()) {
      throw new InvalidInputException(
          "--limit " + String.join(",", limit), "selects no host", "Leave out fewer hosts.");
    }
    return hosts;
  }

  private static List<String> matching(Inventory inventory, String word, String pattern) {
    List<String> names;
    try {
      HostSelector selector = new HostSelector(pattern);
      names =
          inventory.hosts().values().stream().filter(selector::matches).map(Host::name).toList();
    } catch (IllegalArgumentException e) {
      throw new InvalidInputException(
          "--limit " + word, String.valueOf(e.getMessage()), "Correct the range.");
    }
    if (names.isEmpty()) {
      throw unknown(
          "--limit",
          word,
          "Use a role, a group or one of these hosts: "
              + String.join(", ", sorted(inventory.hosts().keySet())));
    }
    return names;
  }

  private static List<String> sorted(Collection<String> words) {
    List<String> sorted = new ArrayList<>(words);
    sorted.sort(null);
    return sorted;
  }

  private static InvalidInputException unknown(String option, String word, String next) {
    return new InvalidInputException(option + " " + word, "unknown name", next);
  }
}
