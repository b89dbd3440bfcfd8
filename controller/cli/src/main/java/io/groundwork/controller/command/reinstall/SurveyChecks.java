package io.groundwork.controller.command.reinstall;

import io.groundwork.agent.node.MachineLayout;
import io.groundwork.agent.node.MachineLayout.DataLocation;
import io.groundwork.agent.node.MachineLayout.KeptFileSystem;
import io.groundwork.agent.resource.RecordedData.Declared;
import io.groundwork.controller.checklist.ProgramChecklist;
import io.groundwork.controller.command.checklist.MaintenanceChecklist;
import io.groundwork.controller.command.rebuild.RebuildOperation;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.MemberRecovery;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.MetadataDirectory;
import io.groundwork.controller.component.nfs.VolumeProvider.NodeVolume;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Issue;
import java.util.List;
import java.util.Optional;

/** Finds what a reinstall of one host would lose, and what would keep the host from coming back. */
final class SurveyChecks {
  private final RunContext context;
  private final HostSurvey survey;
  private final String host;
  private final List<MemberRecovery> recoveries;
  private final Findings findings = new Findings();

  SurveyChecks(RunContext context, PlanContext hosts, HostSurvey survey) {
    this.context = context;
    this.survey = survey;
    this.host = survey.host().name();
    this.recoveries = RebuildOperation.recoveries(context, hosts, survey.host());
  }

  /** Returns all findings, for the review. */
  List<Finding> all() {
    recoveries.forEach(this::checkReturn);
    checkTraps();
    checkOwnFiles();
    return losses();
  }

  /** Returns the errors about data. They can arise at any time, so each turn asks again. */
  List<Finding> losses() {
    for (DataLocation each : survey.layout().directories()) {
      if (each.isKept()
          && survey.mounts().stream().noneMatch(mount -> mount.path().equals(each.mountPoint()))) {
        refuseMount(
            survey.withClaims(each.path()),
            "it is reached through a link or a bind mount, or "
                + each.mountPoint()
                + " is no file system with a UUID on a disk");
      } else if (!each.isKept() && each.hasFiles()) {
        survey.uses(each).forEach(this::checkCopy);
      }
    }
    survey.volumes().stream().filter(each -> each.directory().isEmpty()).forEach(this::checkDriver);
    for (KeptFileSystem each : survey.mounts()) {
      Optional.ofNullable(each.obstacle()).ifPresent(why -> refuseMount(each.path(), why));
    }
    return findings.all();
  }

  private void refuseMount(String path, String why) {
    new HostCheck(findings, host, MaintenanceChecklist.REINSTALL_MOUNT)
        .error(
            "Groundwork could not mount " + path + " again",
            why,
            "Reinstall this machine by hand, mount its disks, and run groundwork rebuild. "
                + leaveOut(host));
  }

  private void checkCopy(Declared use) {
    if (use.component().equals(Broker.NAME)
        && MetadataDirectory.holdsOnlyACopy(
            Broker.settings(survey.host()), use.directory().path())) {
      return;
    }
    Optional<String> loss =
        use.directory().kind().isRestoredByRebuild()
            ? recoveries.stream()
                .filter(each -> each.component().equals(use.component()))
                .findAny()
                .flatMap(each -> each.soleData(context.sessionPool()))
            : Optional.of("no other host has its files");
    loss.ifPresent(why ->
        new HostCheck(findings, host, MaintenanceChecklist.REINSTALL_LOSS)
            .error(
                survey.withClaims(use.directory().path()) + " would be lost with the system disk",
                why,
                "Move it to a disk of its own (docs/guides/disks.md); a topic can get more replicas instead, and a volume that is not needed can be deleted. "
                    + leaveOut(host)));
  }

  /** Judges a volume that is no directory. Only its driver knows where its data are. */
  private void checkDriver(NodeVolume volume) {
    HostCheck check = new HostCheck(findings, host, MaintenanceChecklist.REINSTALL_LOSS);
    String seen = "it has the volume of the claim " + volume.claim();
    if (volume.path() == null && survey.layout().otherDisks().isEmpty()) {
      check.error(
          seen,
          "the machine has no disk with data but the system disk",
          "Move the data, and delete the volume and its claim. Or reinstall by hand, and run groundwork rebuild. "
              + leaveOut(host));
    } else {
      check.warning(
          seen,
          "Groundwork cannot tell on which disk its data are, and does not restore its driver's setup",
          "Save the data, unless they are on a disk that your program keeps and sets up again.");
    }
  }

  /** A gate that is only not open yet may be waiting for this host to stop. */
  private void checkReturn(MemberRecovery recovery) {
    HostCheck check = new HostCheck(findings, host, MaintenanceChecklist.REINSTALL_MEMBER);
    String seen = "its " + recovery.component() + " could not be rebuilt";
    Issue refusal = recovery.refusal().orElse(null);
    if (refusal != null) {
      check.error(seen, refusal.why(), refusal.next() + " " + leaveOut(host));
      return;
    }
    for (Gate gate : recovery.othersHealthyGates()) {
      if (gate.check(context.sessionPool()) instanceof Verdict.Never never) {
        check.error(
            seen,
            never.why(),
            "Give the cluster at least three healthy members. " + leaveOut(host));
      }
    }
  }

  private void checkTraps() {
    MachineLayout layout = survey.layout();
    if (!layout.sharedDisks().isEmpty()) {
      new HostCheck(findings, host, MaintenanceChecklist.SYSTEM_VOLUMES)
          .warning(
              "the system disk shares a volume group or an array with "
                  + String.join(", ", layout.sharedDisks()),
              "clearing the system disk breaks it, so its volumes there are not kept",
              "Save their files, or give them a group of their own with vgsplit.");
    }
    if (!survey.hasStableSystemDisk()
        || !layout.otherDisks().stream().allMatch(HostSurvey::isStable)) {
      new HostCheck(findings, host, MaintenanceChecklist.DISK_NAMES)
          .warning(
              layout.systemDisks().isEmpty()
                  ? "the system disk cannot be determined"
                  : "a disk has no name below /dev/disk/by-id or by-path",
              "sda and sdb can swap at a boot, so an installer could take a data disk",
              "Make sure that your program finds the system disk in another way.");
    }
    for (KeptFileSystem each : layout.fileSystems()) {
      if (each.isOldXfs()) {
        new HostCheck(findings, host, MaintenanceChecklist.XFS_VERSION)
            .warning(
                each.path() + " has XFS version 4",
                "EL10 cannot mount it, and no tool converts it",
                "Install EL9 or earlier, or move the data to a new file system first.");
      }
      if (!each.packages().isEmpty()) {
        new HostCheck(findings, host, MaintenanceChecklist.VOLUME_TOOLS)
            .warning(
                each.path() + " is on a logical volume or an array",
                "the new system needs " + String.join(" and ", each.packages()) + " to find it",
                "Have the installer add that, as the kickstart fragment does.");
      }
    }
    Integer level = layout.processorLevel();
    if (level != null && level < 3) {
      new HostCheck(findings, host, MaintenanceChecklist.PROCESSOR_LEVEL)
          .warning(
              "the processor lacks x86-64-v" + (level + 1),
              (level == 1 ? "EL9 and EL10 do" : "EL10 does") + " not boot on it",
              "Choose a system that supports it. Give a virtual machine the processor type of its host.");
    }
  }

  private void checkOwnFiles() {
    if (survey.ownFiles().isEmpty()) {
      return;
    }
    HostCheck check = new HostCheck(findings, host, ProgramChecklist.KEPT_FILES);
    String seen = "its services read " + String.join(", ", survey.ownFiles());
    if (ProgramChecklist.KEPT_FILES.isAcceptedBy(survey.host())) {
      check.warning(
          seen,
          "Groundwork has no copy of these files, nor of those that they name",
          "Save them now, and let your program put them back.");
    } else {
      check.error(
          seen,
          "nothing would bring these files back before the services start on the new system",
          "Put them into a playbook, at a path outside of unpacked archives such as /opt/kafka/current, and run install; a command or package needs 'before: services' in its play (docs/guides/playbooks.md). If the new system or your program brings them, set hosts.%s.accept: [%s]. %s"
              .formatted(host, ProgramChecklist.KEPT_FILES.id(), leaveOut(host)));
    }
  }

  static String leaveOut(String host) {
    return "--limit '!" + host + "' leaves the machine out.";
  }
}
