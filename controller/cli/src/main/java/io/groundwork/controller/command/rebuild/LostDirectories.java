package io.groundwork.controller.command.rebuild;

import io.groundwork.agent.node.DirectoryState.Content;
import io.groundwork.agent.resource.RecordedData.Declared;
import io.groundwork.controller.checklist.DiskChecklist;
import io.groundwork.controller.command.checklist.MaintenanceChecklist;
import io.groundwork.controller.component.HostData;
import io.groundwork.controller.component.MemberRecovery.DataLoss;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.facts.MissingData;
import io.groundwork.controller.engine.facts.MissingData.GoneDirectory;
import io.groundwork.controller.report.Advice.Premise;
import io.groundwork.controller.report.AdviceStep;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The data directories of a host that a rebuild finds without their data. Members copy theirs from
 * their clusters. All others, such as exports and volumes, must be given up by their paths.
 */
record LostDirectories(List<GoneDirectory> all) {

  /**
   * Finds them. A reinstalled machine has lost its record, too, so there every export and volume
   * without files counts.
   *
   * @param isInUse whether the host's services run, so that it was not reinstalled
   */
  static LostDirectories of(RunContext context, PlanContext hosts, Host host, boolean isInUse) {
    MissingData missing = new MissingData(context, hosts);
    HostData data = HostData.of(hosts.facts(host));
    List<GoneDirectory> all = new ArrayList<>(missing.on(host));
    for (Declared each : isInUse ? List.<Declared>of() : missing.declared(host)) {
      String path = each.directory().path();
      if (each.directory().kind().isRestoredByRebuild()
          || data.entry(path).isPresent()
          || all.stream().anyMatch(gone -> gone.path().equals(path))) {
        continue;
      }
      data.state(path)
          .filter(now -> now.content() != Content.FILLED)
          .ifPresent(now -> {
            String seen = path + (now.content() == Content.EMPTY ? " is empty" : " is gone");
            all.add(new GoneDirectory(host.name(), each, null, now, seen));
          });
    }
    return new LostDirectories(all);
  }

  boolean needsConsent() {
    return all.stream().anyMatch(LostDirectories::needsConsent);
  }

  /** Files on another file system may be an outdated copy, which a member would start with. */
  private static boolean needsConsent(GoneDirectory gone) {
    return gone.hasFiles() || !gone.kind().isRestoredByRebuild();
  }

  /** Returns the errors for a host whose services run, so that it is not rebuilt. */
  List<Finding> whileInUse() {
    return all.stream().map(gone -> gone.finding(Level.ERROR)).toList();
  }

  /** Returns a finding for each directory: an error if {@code --lose} must name it and does not. */
  List<Finding> findings(Set<String> accepted) {
    return all.stream().map(gone -> finding(gone, accepted)).toList();
  }

  private static Finding finding(GoneDirectory gone, Set<String> accepted) {
    if (!needsConsent(gone)) {
      return Finding.warning(
          gone.host(),
          MaintenanceChecklist.REBUILD_DIRECTORY,
          gone.seen(),
          "rebuild starts its service with an empty directory",
          "If its disk is only not mounted, mount it, and run groundwork install instead.");
    }
    DataLoss loss =
        new DataLoss(
            Finding.error(
                gone.host(),
                DiskChecklist.REBUILD_LOSS,
                gone.seen(),
                gone.hasFiles()
                    ? "the files there may be outdated, or only a part of the data"
                    : "rebuild cannot bring back the files that it had",
                gone.recovery().or(Premise.LOSS_ACCEPTED, AdviceStep.again("--lose", gone.path()))),
            Set.of(gone.path()));
    return accepted.contains(gone.path()) || accepted.contains(gone.name())
        ? loss.accepted()
        : loss.finding();
  }
}
