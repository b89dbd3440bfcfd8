package io.groundwork.controller.engine.review;

import static io.groundwork.controller.component.shared.installed.InstalledHost.DIRECTORIES;
import static io.groundwork.controller.component.shared.installed.InstalledHost.KEPT;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.node.DirectoryState.Content;
import io.groundwork.agent.resource.ExistingDisk;
import io.groundwork.agent.resource.RecordedData.Declared;
import io.groundwork.controller.component.DeferredCheck;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.HostData;
import io.groundwork.controller.component.shared.check.PathFileSystem;
import io.groundwork.controller.component.shared.installed.InstalledHost;
import io.groundwork.controller.component.shared.installed.InstalledMachine;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.facts.MissingData;
import io.groundwork.controller.engine.plan.ClusterPlan;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which of the inventory's marks the hosts may record at one moment of a run.
 *
 * @param unreviewed the components whose edits a gate may still refuse. They keep their recorded
 *     roles and settings, and only gain directories, which the run may fill before it ends
 * @param foreign by host, the directories that the run leaves out, and whose files may be anybody's
 */
record RecordableMarks(
    UncheckedDisks disks, Set<String> unreviewed, Map<String, List<Declared>> foreign) {
  static RecordableMarks before(RunContext context, ClusterPlan plan) {
    Set<String> unreviewed =
        plan.phaseList().phases().stream()
            .flatMap(phase -> phase.gates().stream())
            .filter(gate -> gate instanceof DeferredCheck check && check.judgesInstalledValues())
            .map(Gate::component)
            .collect(Collectors.toSet());
    return new RecordableMarks(
        UncheckedDisks.before(context, plan), unreviewed, foreign(context, plan));
  }

  static RecordableMarks after(RunContext context, ClusterPlan plan) {
    return new RecordableMarks(
        UncheckedDisks.after(context, plan), Set.of(), foreign(context, plan));
  }

  private static Map<String, List<Declared>> foreign(RunContext context, ClusterPlan plan) {
    MissingData data = new MissingData(context, plan.planContext());
    Map<String, List<Declared>> foreign = new TreeMap<>();
    for (Host host : plan.planContext().reached()) {
      boolean isPlanned = plan.itemsByHost().containsKey(host.name());
      foreign.put(
          host.name(),
          data.declared(host).stream()
              .filter(
                  each -> !isPlanned || !context.selectedComponents().contains(each.component()))
              .filter(each -> hasForeignFiles(context, plan.planContext().facts(host), each))
              .toList());
    }
    return foreign;
  }

  /** Checks whether a directory has files, and nothing on the host shows that they are its own. */
  private static boolean hasForeignFiles(RunContext context, Facts facts, Declared declared) {
    String path = declared.directory().path();
    HostData data = HostData.of(facts);
    return data.state(path).filter(now -> now.content() == Content.FILLED).isPresent()
        && data.entry(path).isEmpty()
        && !new InstalledMachine(facts)
            .usedDirectories(context.runInputs().components().get(declared.component()))
            .contains(path);
  }

  /** Returns what to record for a host, given the inventory's values and the recorded ones. */
  InstalledHost of(InstalledHost listed, InstalledHost recorded) {
    Set<String> roles = new TreeSet<>(listed.roles());
    recorded.roles().stream().filter(unreviewed::contains).forEach(roles::add);
    return new InstalledHost(
        listed.name(),
        listed.address(),
        List.copyOf(roles),
        marks(listed.name(), listed.marks(), recorded.marks()));
  }

  private Map<String, List<String>> marks(
      String host, Map<String, List<String>> listed, Map<String, List<String>> recorded) {
    Map<String, List<String>> marks = new TreeMap<>(disks.leaveOut(host, listed, recorded));
    for (Declared each : foreign.getOrDefault(host, List.of())) {
      String key = each.component() + "." + InstalledHost.DIRECTORIES;
      String path = each.directory().path();
      if (!recorded.getOrDefault(key, List.of()).contains(path)) {
        marks.computeIfPresent(
            key, (_, paths) -> paths.stream().filter(other -> !other.equals(path)).toList());
      }
    }
    marks.values().removeIf(List::isEmpty);
    marks.keySet().removeIf(key -> isUnreviewed(key) && InstalledHost.isSetting(key));
    recorded.forEach((key, old) -> {
      if (isUnreviewed(key)) {
        marks.merge(
            key,
            old,
            (now, _) ->
                key.endsWith(InstalledHost.DIRECTORIES)
                    ? Stream.concat(old.stream(), now.stream()).distinct().toList()
                    : now);
      }
    });
    return marks;
  }

  private boolean isUnreviewed(String key) {
    return unreviewed.stream().anyMatch(component -> key.startsWith(component + "."));
  }

  /**
   * Paths whose data Groundwork has not checked, because a disk may still be mounted there. That
   * disk could hold another cluster's data. Directories at these paths are not recorded yet, since
   * {@code --delete-data} deletes every recorded directory.
   *
   * @param mountPoints the paths by host
   */
  record UncheckedDisks(Map<String, List<String>> mountPoints) {
    /**
     * Returns what is unchecked after a run: empty directories of components that it leaves out.
     */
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
            .forEach(path ->
                mountPoints.computeIfAbsent(host.name(), name -> new ArrayList<>()).add(path));
      }
      return new UncheckedDisks(mountPoints);
    }

    /**
     * Returns what is unchecked before a run: also the mount points of the disks that it mounts.
     */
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
      rest.replaceAll((key, values) ->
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
          .anyMatch(mount ->
              PathFileSystem.isWithin(path, mount) || PathFileSystem.isWithin(mount, path));
    }
  }
}
