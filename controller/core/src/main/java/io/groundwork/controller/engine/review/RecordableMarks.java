package io.groundwork.controller.engine.review;

import io.groundwork.controller.component.DeferredCheck;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.shared.service.ClusterRecord;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.facts.InstalledHost;
import io.groundwork.controller.engine.plan.ClusterPlan;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which of the inventory's marks the hosts may record at one moment of a run.
 *
 * @param unreviewed the components whose edits a gate may still refuse. They keep their recorded
 *     roles and settings, and only gain directories, which the run may fill before it ends
 */
record RecordableMarks(UncheckedDisks disks, Set<String> unreviewed) {
  static RecordableMarks before(RunContext context, ClusterPlan plan) {
    Set<String> unreviewed =
        plan.phaseList().phases().stream()
            .flatMap(phase -> phase.gates().stream())
            .filter(gate -> gate instanceof DeferredCheck check && check.judgesInstalledValues())
            .map(Gate::component)
            .collect(Collectors.toSet());
    return new RecordableMarks(UncheckedDisks.before(context, plan), unreviewed);
  }

  static RecordableMarks after(RunContext context, ClusterPlan plan) {
    return new RecordableMarks(UncheckedDisks.after(context, plan), Set.of());
  }

  /** Returns the marks to record for a host, given those of the inventory and the recorded ones. */
  Map<String, List<String>> of(
      String host, Map<String, List<String>> listed, Map<String, List<String>> recorded) {
    Map<String, List<String>> marks = new TreeMap<>(disks.leaveOut(host, listed, recorded));
    marks.keySet().removeIf(key -> isUnreviewed(key) && InstalledHost.isSetting(key));
    recorded.forEach(
        (key, old) -> {
          if (isUnreviewed(key)) {
            marks.merge(
                key,
                old,
                (now, unused) ->
                    key.endsWith(ClusterRecord.DIRECTORIES)
                        ? Stream.concat(old.stream(), now.stream()).distinct().toList()
                        : now);
          }
        });
    return marks;
  }

  /** Returns the roles to record for a host. */
  List<String> roles(List<String> listed, List<String> recorded) {
    return Stream.concat(listed.stream(), recorded.stream().filter(unreviewed::contains))
        .distinct()
        .sorted()
        .toList();
  }

  private boolean isUnreviewed(String key) {
    return unreviewed.stream().anyMatch(component -> key.startsWith(component + "."));
  }
}
