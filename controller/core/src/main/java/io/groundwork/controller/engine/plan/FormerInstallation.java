package io.groundwork.controller.engine.plan;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.former.FormerProcess;
import io.groundwork.agent.resource.ClusterFilesDeleted;
import io.groundwork.agent.resource.Directory;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Service.ServiceDisabled;
import io.groundwork.agent.resource.User;
import io.groundwork.agent.resource.takeover.DataEntries.Content;
import io.groundwork.agent.takeover.FormerMember;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.installed.InstalledMachine;
import io.groundwork.controller.engine.RunContext;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps a reset away from the installation that a cluster was taken over from. Its units, users and
 * directories often have the same names as Groundwork's.
 */
record FormerInstallation(List<AdoptedMember> members) {
  private static final String LOGS = "/var/log/";
  private static final String REFUSED = "--delete-data refused";

  /**
   * Refuses the deletion of data that were taken over, if the inventory no longer says so or the
   * former process uses them.
   *
   * @param install the install phases whose data are to be deleted
   */
  void requireDeletable(RunContext context, PlanContext planContext, PhaseList install) {
    for (Phase phase : install.phases()) {
      for (String host : phase.resourcesByHost().keySet()) {
        Facts facts = planContext.facts().get(host);
        if (facts != null) {
          requireDeletable(context, host, phase.component(), facts);
        }
      }
    }
  }

  private static void requireDeletable(
      RunContext context, String host, String component, Facts facts) {
    String unit = component + ".service";
    FormerMember former = facts.former(unit);
    if (former == null && new InstalledMachine(facts).isTakenOver(unit)) {
      throw context.refuse(
          host,
          REFUSED,
          component + " was taken over here, so its directories may hold more than its data",
          "Nothing was changed. Put 'adopted: true' back into the inventory.");
    }
    FormerProcess process = former == null ? null : former.process();
    if (process != null) {
      throw context.refuse(
          host,
          REFUSED,
          "the former installation runs " + component + " here, on the same data",
          "Nothing was changed. Stop process "
              + process.pid()
              + ", and keep "
              + FormerMember.startedBy(process)
              + " from starting it again.");
    }
  }

  /**
   * Returns what remains of the resources that revert a phase on a host.
   *
   * @param phase of the install
   */
  List<Resource> spare(Phase phase, String host, List<Resource> reverting) {
    return members.stream()
        .filter(each -> each.component().equals(phase.component()))
        .filter(each -> each.host().name().equals(host))
        .findFirst()
        .map(member -> spare(member, phase, reverting))
        .orElse(reverting);
  }

  private static List<Resource> spare(AdoptedMember member, Phase phase, List<Resource> reverting) {
    boolean isFormers = member.state() == AdoptedMember.State.FORMER;
    List<Resource> remaining = new ArrayList<>();
    for (Resource resource : reverting) {
      if (resource instanceof Directory.Reverted directory && isShared(member, directory.path())) {
        if (!isFormers && directory.content()) {
          remaining.addAll(deletions(member, directory.path()));
        }
      } else if (!(resource instanceof User.Reverted)
          && !(isFormers && isService(phase, resource))) {
        remaining.add(resource);
      }
    }
    return remaining.stream().distinct().toList();
  }

  /** Checks for the unit or one of its files, which a hand-back replaces by the former ones. */
  private static boolean isService(Phase phase, Resource reverting) {
    return reverting instanceof ServiceDisabled
        || (phase.waitsForRestart() && !(reverting instanceof Directory.Reverted));
  }

  private static boolean isShared(AdoptedMember member, String path) {
    return member.target().directories().contains(path) || path.startsWith(LOGS);
  }

  /** A directory for logs may be a data directory, too. */
  private static List<Resource> deletions(AdoptedMember member, String path) {
    List<Resource> deletions = new ArrayList<>();
    if (path.equals(LOGS + member.component())) {
      deletions.add(new ClusterFilesDeleted(path, Content.LOGS));
    }
    if (member.target().directories().contains(path)) {
      deletions.add(ClusterFilesDeleted.ofData(path, member.target().role()));
    }
    return deletions;
  }
}
