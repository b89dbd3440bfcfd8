package io.groundwork.controller.engine.review;

import static io.groundwork.controller.component.shared.service.ClusterRecord.DIRECTORIES;
import static io.groundwork.controller.component.shared.service.ClusterRecord.KEPT;

import io.groundwork.agent.resource.ExistingDisk;
import io.groundwork.controller.component.shared.check.PathFileSystem;
import io.groundwork.controller.engine.plan.ClusterPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The existing file systems that a plan mounts. Nobody has seen their data yet, which may be
 * another cluster's. A record of a directory on one of them would let {@code --delete-data} delete
 * that.
 *
 * @param mountPoints by host
 */
record UncheckedDisks(Map<String, List<String>> mountPoints) {
  static final UncheckedDisks NONE = new UncheckedDisks(Map.of());

  static UncheckedDisks of(ClusterPlan plan) {
    Map<String, List<String>> mountPoints = new TreeMap<>();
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
