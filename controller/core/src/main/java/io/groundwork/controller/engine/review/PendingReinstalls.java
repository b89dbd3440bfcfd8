package io.groundwork.controller.engine.review;

import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.service.ClusterRecord;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.facts.InstalledHosts;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.inventory.Host;
import java.util.List;

/**
 * The check {@link ReviewCheck#REINSTALL_PENDING}: no service starts on a system that may be wiped
 * at any moment, or that lacks its data disks. It only warns while another host is missing, because
 * the round cannot continue then, and the cluster may need this one.
 */
record PendingReinstalls(RunContext context, PlanContext hosts) {
  private static final String CHECK = "reinstall-pending";

  List<Finding> findings(ChangingCommand command, Target target) {
    if (hosts.facts().values().stream().noneMatch(ReinstallRecord::hasFormerSystem)) {
      return List.of();
    }
    ReinstallRecord record = ReinstallRecord.newest(context, hosts.facts());
    InstalledHosts installed = InstalledHosts.join(hosts.inventory(), hosts.facts());
    return hosts.inventory().hosts().values().stream()
        .filter(host -> hosts.facts().containsKey(host.name()))
        .filter(host -> record.of(host).mayBeReplaced(hosts.facts(host)))
        // A rebuild repairs new systems and other hosts, so only its own old system is refused.
        .filter(
            host ->
                command != ChangingCommand.REBUILD
                    || (target.hosts().contains(host.name()) && awaitsWipe(host, record.of(host))))
        // Version 1.3.0 kept the entry of a removed host, and a new one may have its address.
        .filter(
            host -> installed.serial() == 0 || installed.find(hosts.inventory(), host).isPresent())
        .map(host -> finding(host, record.of(host)))
        .toList();
  }

  private boolean awaitsWipe(Host host, HostProgress progress) {
    return !progress.hasNewSystem() && progress.formerSystem().matches(hosts.facts(host));
  }

  private Finding finding(Host host, HostProgress progress) {
    String name = host.name();
    String seen = "its reinstall is not finished";
    String resume = "Finish it: groundwork reinstall --with PROGRAM --limit " + name + ".";
    boolean isOld = progress.formerSystem().matches(hosts.facts(host));
    boolean wasRebuilt = !isOld && ClusterRecord.of(hosts.facts(host)) != null;
    if (progress.state() == HostProgress.State.REBUILDING || wasRebuilt) {
      return Finding.warning(name, CHECK, seen, "this run does not end the round", resume);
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
            CHECK,
            seen,
            why,
            action + " To repair other hosts first, name them with --limit.")
        : Finding.warning(name, CHECK, seen, why, action);
  }
}
