package io.groundwork.controller.engine;

import io.groundwork.controller.component.ClusteredComponent;
import io.groundwork.controller.component.Component;
import io.groundwork.inventory.Inventory;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Holds the members of each cluster, by the name of the cluster. */
public final class ClusterMembers {
  private final Map<String, Set<String>> members = new LinkedHashMap<>();

  public ClusterMembers(Inventory inventory, Collection<Component> components) {
    for (Component component : components) {
      String cluster = ClusteredComponent.clusterOf(component, inventory);
      if (cluster != null) {
        Set<String> of = members.computeIfAbsent(cluster, name -> new TreeSet<>());
        inventory.with(component.schema().name()).forEach(host -> of.add(host.name()));
      }
    }
  }

  /** Returns the names of the members of a cluster. */
  public Set<String> members(String cluster) {
    return members.getOrDefault(cluster, Set.of());
  }

  /**
   * Returns the hosts that must not change because a member of their cluster cannot be reached.
   * Each is mapped to the unreachable host that causes this.
   */
  public Map<String, String> blockedHosts(Set<String> unreachable) {
    Map<String, String> stopped = new LinkedHashMap<>();
    Set<String> causes = new LinkedHashSet<>(unreachable);
    boolean grows = true;
    while (grows) {
      grows = false;
      for (Set<String> cluster : members.values()) {
        String cause = cluster.stream().filter(causes::contains).findFirst().orElse(null);
        if (cause == null) {
          continue;
        }
        for (String host : cluster) {
          if (causes.add(host)) {
            stopped.put(host, stopped.getOrDefault(cause, cause));
            grows = true;
          }
        }
      }
    }
    return stopped;
  }
}
