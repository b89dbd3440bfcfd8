package io.groundwork.controller.engine.review;

import static io.groundwork.controller.component.shared.installed.InstalledHost.DIRECTORIES;
import static io.groundwork.controller.component.shared.installed.InstalledHost.KEPT;

import io.groundwork.agent.node.DirectoryState.Content;
import io.groundwork.agent.resource.ExistingDisk;
import io.groundwork.controller.component.HostData;
import io.groundwork.controller.component.shared.check.PathFileSystem;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.facts.MissingData;
import io.groundwork.controller.engine.plan.ClusterPlan;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Paths whose data Groundwork has not checked, because a disk may still be mounted there. That disk
 * could hold another cluster's data. Directories at these paths are not recorded yet, since {@code
 * --delete-data} deletes every recorded directory.
 *
 * @param mountPoints the paths by host
 */
record UncheckedDisks(Map<String, List<String>> mountPoints) {
  /** Returns what is unchecked after a run: empty directories of components that it leaves out. */
  static UncheckedDisks after(RunContext context, ClusterPlan plan) {
    MissingData data = new MissingData(context, plan.planContext());
    Map<String, List<String>> mountPoints = new TreeMap<>();
    for (Host host : plan.planContext().reached()) {
      HostData own = HostData.of(plan.planContext().facts(host));
      data.declared(host).stream()
          .filter(each -> !context.selectedComponents().contains(each.component()))
          .map(each -> each.directory().path())
          .filter(
              path -> own.state(path).filter(now -> now.content() != Content.FILLED).isPresent())
          .forEach(
              path ->
                  mountPoints.computeIfAbsent(host.name(), name -> new ArrayList<>()).add(path));
    }
    return new UncheckedDisks(mountPoints);
  }

  /** Returns what is unchecked before a run: also the mount points of the disks that it mounts. */
  static UncheckedDisks before(RunContext context, ClusterPlan plan) {
    Map<String, List<String>> mountPoints = new TreeMap<>(after(context, plan).mountPoints);
    for (String host : plan.itemsByHost().keySet()) {
      for (ClusterPlan.Item item : plan.items(host)) {
        if (item.resource() instanceof ExistingDisk disk && item.drift().has("mounted")) {
          mountPoints.computeIfAbsent(host, name -> new ArrayList<>()).add(disk.path());
        }
      }
    }
    return new UncheckedDisks(mountPoints);
  }

  /** Returns a host's marks without the directories on these disks that are not recorded yet. */
  Map<String, List<String>> leaveOut(
      String host, Map<String, List<String>> marks, Map<String, List<String>> recorded) {
    List<String> known =
        recorded.entrySet().stream()
            .filter(mark -> mark.getKey().endsWith(DIRECTORIES) || mark.getKey().endsWith(KEPT))
            .flatMap(mark -> mark.getValue().stream())
            .toList();
    Map<String, List<String>> rest = new TreeMap<>(marks);
    rest.replaceAll(
        (key, values) ->
            key.endsWith(DIRECTORIES)
                ? values.stream()
                    .filter(path -> known.contains(path) || !overlaps(host, path))
                    .toList()
                : values);
    rest.values().removeIf(List::isEmpty);
    return rest;
  }

  private boolean overlaps(String host, String path) {
    return mountPoints.getOrDefault(host, List.of()).stream()
        .anyMatch(
            mount -> PathFileSystem.isWithin(path, mount) || PathFileSystem.isWithin(mount, path));
  }
}
