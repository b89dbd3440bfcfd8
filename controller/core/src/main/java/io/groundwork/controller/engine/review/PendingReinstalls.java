package io.groundwork.controller.engine.review;

import io.groundwork.controller.checklist.MemberChecklist;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.installed.HostProgress;
import io.groundwork.controller.component.shared.installed.InstalledCluster;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The check {@link ReviewCheck#REINSTALL_PENDING}: no service starts on a system that may be wiped
 * at any moment, or that lacks its data disks. It only warns while another host is missing, because
 * the round cannot continue then, and the cluster may need this one.
 */
record PendingReinstalls(RunContext context, PlanContext hosts) {

  List<Finding> findings(ChangingCommand command, Target target) {
    InstalledCluster cluster = InstalledCluster.of(hosts);
    Map<String, HostProgress> unfinished = cluster.unfinishedReinstalls(context::refuse);
    List<Finding> findings = new ArrayList<>();
    for (Host host : hosts.inventory().hosts().values()) {
      HostProgress progress = unfinished.get(host.name());
      if (progress != null
          && hosts.facts().containsKey(host.name())
          && progress.mayBeReplaced(hosts.facts(host))
          // A rebuild repairs new systems and other hosts, so only its own old system is refused.
          && (command != ChangingCommand.REBUILD
              || (target.hosts().contains(host.name()) && awaitsWipe(host, progress)))) {
        findings.add(finding(host, progress));
      }
    }
    return findings;
  }

  private boolean awaitsWipe(Host host, HostProgress progress) {
    return !progress.hasNewSystem() && progress.formerSystem().matches(hosts.facts(host));
  }

  private Finding finding(Host host, HostProgress progress) {
    String name = host.name();
    String seen = "its reinstall is not finished";
    String resume = "Finish it: groundwork reinstall --with PROGRAM --limit " + name + ".";
    boolean isOld = progress.formerSystem().matches(hosts.facts(host));
    boolean wasRebuilt = !isOld && InstalledCluster.of(hosts).machine(name).isInstalled();
    if (progress.state() == HostProgress.State.REBUILDING || wasRebuilt) {
      return Finding.warning(
          name, MemberChecklist.REINSTALL_PENDING, seen, "this run does not end the round", resume);
    }
    String why =
        isOld
            ? "its old system may be wiped at any moment, with all that is written to its system disk"
            : "its new system may lack the disks and the owners of its data";
    String action =
        resume
            + (isOld
                ? " If no installation is coming, add --boot-timeout 1s."
                : " If a disk is lost: groundwork rebuild --host " + name + ".");
    boolean canContinue = hosts.facts().keySet().containsAll(hosts.inventory().hosts().keySet());
    return canContinue && context.changeableHosts().contains(name)
        ? Finding.error(
            name,
            MemberChecklist.REINSTALL_PENDING,
            seen,
            why,
            action + " To repair other hosts first, name them with --limit.")
        : Finding.warning(name, MemberChecklist.REINSTALL_PENDING, seen, why, action);
  }
}
