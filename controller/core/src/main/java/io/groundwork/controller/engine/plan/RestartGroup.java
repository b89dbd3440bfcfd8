package io.groundwork.controller.engine.plan;

import io.groundwork.controller.component.GroupRestartPolicy;
import io.groundwork.controller.component.NodeQueries;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Hosts that restart together.
 *
 * @param reasons why other hosts, which the inventory puts into the same group, are left for later
 */
public record RestartGroup(List<String> hosts, List<String> reasons) {

  /** Decides which hosts may restart together. */
  public interface Rules {
    /** Returns the group that the inventory gives a host; null if the host restarts alone. */
    @Nullable String groupOf(String host);

    /** Returns why two or more hosts must not stop at once; null if they may. */
    @Nullable String obstacle(Set<String> hosts);

    /** Returns how many hosts of this host's group may stop at once. */
    default int limit(String host) {
      return Integer.MAX_VALUE;
    }
  }

  /** Returns the rules for the members of one cluster. */
  public static Rules rules(GroupRestartPolicy policy, NodeQueries nodeQueries) {
    return new Rules() {
      @Override
      public String groupOf(String host) {
        return policy.groupOf(host);
      }

      @Override
      public @Nullable String obstacle(Set<String> hosts) {
        return policy.obstacle(hosts, nodeQueries);
      }
    };
  }

  /** Returns the first host, with as many others of its group as the rules allow. */
  public static RestartGroup first(List<String> order, Rules rules) {
    String first = order.get(0);
    String group = rules.groupOf(first);
    List<String> candidates =
        order.stream().filter(host -> group != null && group.equals(rules.groupOf(host))).toList();
    if (candidates.size() < 2) {
      return new RestartGroup(List.of(first), List.of());
    }
    List<String> most = candidates.stream().limit(rules.limit(first)).toList();
    if (rules.obstacle(new LinkedHashSet<>(most)) == null) {
      return new RestartGroup(most, List.of());
    }
    List<String> hosts = new ArrayList<>(List.of(first));
    Map<String, List<String>> leftByReason = new LinkedHashMap<>();
    for (String candidate : candidates.subList(1, candidates.size())) {
      if (hosts.size() == most.size()) {
        break;
      }
      Set<String> larger = new LinkedHashSet<>(hosts);
      larger.add(candidate);
      String obstacle = rules.obstacle(larger);
      if (obstacle == null) {
        hosts.add(candidate);
      } else {
        leftByReason.computeIfAbsent(obstacle, why -> new ArrayList<>()).add(candidate);
      }
    }
    List<String> reasons = new ArrayList<>();
    leftByReason.forEach((why, left) ->
        reasons.add(
            "%s: %s cannot go together with %s: %s"
                .formatted(group, String.join(", ", left), String.join(", ", hosts), why)));
    return new RestartGroup(List.copyOf(hosts), List.copyOf(reasons));
  }

  /** Returns all groups, as they would be formed now. */
  public static List<RestartGroup> all(List<String> order, Rules rules) {
    List<RestartGroup> groups = new ArrayList<>();
    List<String> waiting = new ArrayList<>(order);
    while (!waiting.isEmpty()) {
      RestartGroup group = first(waiting, rules);
      groups.add(group);
      waiting.removeAll(group.hosts());
    }
    return groups;
  }

  /** Describes the order of groups: {@code node1 + node4, node2, node5}. */
  public static String describe(List<RestartGroup> groups) {
    return String.join(", ", groups.stream().map(g -> String.join(" + ", g.hosts())).toList());
  }
}
