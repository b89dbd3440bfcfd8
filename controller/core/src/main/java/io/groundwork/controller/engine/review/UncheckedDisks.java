package io.groundwork.controller.engine.review;

import static io.groundwork.controller.component.shared.service.ClusterRecord.DIRECTORIES;
import static io.groundwork.controller.component.shared.service.ClusterRecord.KEPT;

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
 * The existing file systems that a run or a later one mounts. Nobody has seen their data yet, which
 * may be another cluster's. A record of a directory on one of them would let {@code --delete-data}
 * delete that.
 *
 * @param mountPoints by host
 */
record UncheckedDisks(Map<String, List<String>> mountPoints) {
  /** Returns the empty directories of components that the run leaves out: any may get a disk. */
  static UncheckedDisks after(RunContext context, ClusterPlan plan) {
    MissingData data = new MissingData(context, plan.planContext());
    Map<String, List<String>> mountPoints = new TreeMap<>();
    for (Host host : data.reached()) {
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

  /** Returns the same, and the file systems that the plan mounts. */
  static UncheckedDisks before(RunContext context, ClusterPlan plan) {
    Map<String, List<String>> mountPoints = new TreeMap<>(after(context, plan).mountPoints);
    for (String host : plan.itemsByHost().keySet()) {
      for (ClusterPlan.Item item : plan.items(host)) {
        if (item.resource() instanceof ExistingDisk disk
            && item.observation().drift().has("mounted")) {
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
                    .filter(path -> known.contains(path) || !touch(host, path))
                    .toList()
                : values);
    rest.values().removeIf(List::isEmpty);
    return rest;
  }

  private boolean touch(String host, String path) {
    return mountPoints.getOrDefault(host, List.of()).stream()
        .anyMatch(
            mount -> PathFileSystem.isWithin(path, mount) || PathFileSystem.isWithin(mount, path));
  }
}
