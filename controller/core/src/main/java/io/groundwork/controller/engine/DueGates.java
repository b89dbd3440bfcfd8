package io.groundwork.controller.engine;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.checklist.MemberChecklist;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.installed.InstalledCluster;
import io.groundwork.controller.report.Event;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Decides which gates that write a run without changes must still check. Gates that read run
 * always.
 *
 * <ol>
 *   <li>A gate is due while the record of any reached host lacks it.
 *   <li>A host's record is deleted before its first change, so a failed or killed run leaves all
 *       gates due. Deleting also works on a full disk.
 *   <li>A run that reaches its end records the gates that it has passed. Those that --only has left
 *       out stay due.
 * </ol>
 */
public record DueGates(RunContext context) {

  /** Returns the due gates of these phases. */
  public List<Gate> of(List<Phase> phases, PlanContext hosts) {
    read(hosts);
    return phases.stream()
        .flatMap(phase -> phase.gates().stream())
        .filter(gate -> gate.writes() && !gate.isPrecondition())
        .filter(context.passedGates()::isDue)
        .toList();
  }

  /** Makes the gates of some components due, because these hosts are about to change. */
  public void beforeChange(
      PlanContext hosts, Collection<String> changed, Predicate<String> components) {
    read(hosts);
    List<Map<String, Resource>> deletions = new ArrayList<>();
    for (String host : changed) {
      Facts facts = Objects.requireNonNull(hosts.facts().get(host));
      context.passedGates().read(host, facts);
      if (context.passedGates().expire(host, components)) {
        RecordFiles.deletions(facts, List.of(PassedGates.PATH))
            .forEach(deletion -> deletions.add(Map.of(host, deletion)));
      }
    }
    new RecordFiles(context).apply(deletions);
  }

  /** Writes the records at the end of a run, if it may change hosts. */
  void record() {
    Map<String, Resource> updates = context.passedGates().updates();
    updates.keySet().removeIf(host -> !context.sessionPool().mayChange(host));
    for (Event.Failed failed : new RecordFiles(context).attempt(List.of(updates))) {
      context.report(
          Event.Finding.warning(
              failed.host(),
              MemberChecklist.GATES_UNRECORDED,
              failed.what(),
              failed.why(),
              "Fix the cause. Until then, every install repeats the gates that write."));
    }
  }

  /** Skips the blank hosts that --limit leaves out: they must get no record. */
  private void read(PlanContext hosts) {
    hosts
        .facts()
        .forEach((host, facts) -> {
          if (context.isInScope(host) || InstalledCluster.of(hosts).machine(host).isInstalled()) {
            context.passedGates().read(host, facts);
          }
        });
  }
}
