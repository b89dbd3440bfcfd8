package io.groundwork.controller.command.recover;

import io.groundwork.controller.checklist.DiskChecklist;
import io.groundwork.controller.command.rebuild.AbsentDisks;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.RollingRestartPolicy;
import io.groundwork.controller.component.baseline.DataDisks;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.process.StorageFormat;
import io.groundwork.controller.component.kafka.recovery.ControllerOnly;
import io.groundwork.controller.component.kafka.recovery.CopyHolder;
import io.groundwork.controller.component.kafka.recovery.MetadataQuorum;
import io.groundwork.controller.component.kafka.recovery.PresentStage;
import io.groundwork.controller.component.kafka.recovery.QuorumSurvey;
import io.groundwork.controller.component.shared.installed.InstalledCluster;
import io.groundwork.controller.component.shared.installed.InstalledMachine;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.facts.MissingData;
import io.groundwork.controller.engine.facts.MissingData.GoneDirectory;
import io.groundwork.controller.engine.members.ComponentMembers;
import io.groundwork.controller.engine.members.MemberReader;
import io.groundwork.controller.engine.members.NextCommand;
import io.groundwork.controller.engine.review.Target;
import io.groundwork.controller.report.Advice;
import io.groundwork.controller.report.Advice.Premise;
import io.groundwork.controller.report.AdviceStep;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a cluster has lost.
 *
 * @param hosts without the members' damaged ids, which a recovery writes again
 * @param surveys of all quorums
 * @param lost those of the quorums that need a recovery
 */
record ClusterLosses(
    RunContext context,
    RecoverOptions options,
    PlanContext hosts,
    List<QuorumSurvey> surveys,
    List<QuorumSurvey> lost) {

  /** Reads the copies, and aborts the run if a lost quorum cannot be recovered from them. */
  static ClusterLosses find(
      RunContext context, PlanContext reached, RecoverOptions options, RecoveryMarks marks) {
    CopyReader reader = new CopyReader(context, reached);
    List<QuorumSurvey> read = MetadataQuorum.of(reached).stream().map(reader::read).toList();
    PlanContext hosts = reader.withoutDamagedIds(read);
    List<QuorumSurvey> surveys = new ArrayList<>();
    List<QuorumSurvey> lost = new ArrayList<>();
    for (MetadataQuorum quorum : MetadataQuorum.of(hosts).subList(0, read.size())) {
      surveys.add(new QuorumSurvey(quorum, read.get(surveys.size()).copies()));
    }
    // Brokers and migrating controllers cannot start beside a quorum that stays stopped.
    boolean mustServe =
        !marks.unfinished().isEmpty()
            || hosts.inventory().keepsStages()
            || surveys.stream().anyMatch(each -> !each.isMajority(each.intact()));
    for (QuorumSurvey survey : surveys) {
      CopyChecks checks = new CopyChecks(context, hosts, survey, options);
      if (checks.isLost(mustServe)) {
        requireInstalled(context, hosts, survey);
        checks.reportCopies();
        context.stopAtError(checks.findings());
        lost.add(survey);
      }
    }
    return new ClusterLosses(context, options, hosts, surveys, lost);
  }

  private static void requireInstalled(RunContext context, PlanContext hosts, QuorumSurvey survey) {
    if (survey.newest().isEmpty()
        && StorageFormat.clusterIds(hosts).isEmpty()
        && hosts.facts().values().stream()
            .noneMatch(facts -> new InstalledMachine(facts).isInstalled())) {
      throw context.refuse(
          null,
          "nothing to recover",
          "no host has any data or record of the cluster",
          Advice.when(Premise.NEW_HOST, AdviceStep.run("install"))
              .or(
                  RollingRestartPolicy.dataBack(
                      survey.voters().get(0).name(), survey.voters().get(0).directories().get(0))));
    }
  }

  private List<ComponentMembers> members() {
    return new MemberReader(context, hosts).all();
  }

  private Stream<CopyHolder> lostMembers() {
    return lost.stream()
        .flatMap(survey -> survey.quorum().members().stream())
        .filter(member -> !hosts.isUnreachable(member.host()));
  }

  /** Returns the members that the recovery itself stops and starts. */
  Target target() {
    return new Target(
        lostMembers().map(CopyHolder::name).collect(Collectors.toSet()),
        lostMembers().map(CopyHolder::component).collect(Collectors.toSet()),
        false);
  }

  /** Returns the hosts that answer and have a member of a quorum. */
  Set<String> memberHosts() {
    return surveys.stream()
        .flatMap(survey -> survey.ofVoters().stream())
        .map(each -> each.holder().name())
        .collect(Collectors.toSet());
  }

  /** Returns the hosts that lack more than the metadata of a lost quorum. */
  Set<String> hostsToRebuild() {
    Set<String> all =
        NextCommand.rebuilds(new MemberReader(context, hosts).allBut(target().components()));
    hosts.hostsWith(Broker.NAME).stream()
        .filter(host -> !new InstalledMachine(hosts.facts(host)).hasStarted(Broker.UNIT))
        .forEach(host -> all.add(host.name()));
    lostMembers()
        .filter(member ->
            !new InstalledMachine(hosts.facts(member.host())).hasStarted(member.unit())
                || member.directories().stream()
                    .anyMatch(path ->
                        DataDisks.isNotMountedYet(member.host(), hosts.facts(member.host()), path)))
        .forEach(member -> all.add(member.name()));
    if (!lost.isEmpty()) {
      new ControllerOnly(hosts).needed().forEach(host -> all.add(host.name()));
    }
    return all;
  }

  /**
   * Returns the lost partitions of a cluster whose quorum is intact. Aborts the run if start or
   * rebuild suffice, or must come first.
   */
  Optional<PartitionRepair> partitions() {
    if (surveys.isEmpty()) {
      return Optional.empty();
    }
    List<ComponentMembers> members = members();
    Set<String> damaged = NextCommand.rebuilds(members);
    for (QuorumSurvey survey : surveys) {
      survey.ofVoters().stream()
          .filter(each -> !survey.intact().contains(each))
          .forEach(each -> damaged.add(each.holder().name()));
    }
    Optional<PartitionRepair> found =
        NextCommand.awaitsStart(members, damaged)
            ? Optional.empty()
            : PartitionRepair.find(context, hosts, options);
    List<AdviceStep> steps = NextCommand.startsAndRebuilds(members, damaged);
    if (found.isPresent() || steps.isEmpty()) {
      return found;
    }
    throw context.refuse(
        null,
        "no recovery needed",
        "a majority of the quorum has its data",
        Advice.of(steps.toArray(AdviceStep[]::new)));
  }

  /** Checks whether members are down that start and rebuild would refuse for their stage. */
  boolean isDownBetweenStages() {
    return hosts.inventory().keepsStages()
        && !(hostsToRebuild().isEmpty()
            && NextCommand.starts(members(), (component, host) -> true).isEmpty());
  }

  /** Call it after the review, which says so if only the id of a member is unknown. */
  void requireQuorumRole() {
    if (surveys.isEmpty()) {
      throw new InvalidInputException(
          "nothing to recover",
          "no host has the role kafka-controller or zookeeper",
          "recover is for Kafka and ZooKeeper on plain machines. For a lost machine, run groundwork rebuild.");
    }
  }

  /** Aborts the run if data that counts as lost may be on a disk that is only not mounted. */
  void requireDisks(RecoveryMarks marks) {
    Set<String> names = new TreeSet<>(marks.toRebuild());
    names.addAll(target().hosts());
    List<Finding> findings = new ArrayList<>();
    for (String name : names) {
      Host host = Objects.requireNonNull(hosts.inventory().hosts().get(name));
      findings.addAll(
          new AbsentDisks(context, hosts, host)
              .findings(options.acceptedLosses(), options.ignoredDisks()));
      new MissingData(context, hosts)
          .on(host).stream()
              // An earlier run may have filled a new disk.
              .filter(gone -> !marks.filling().contains(name))
              .filter(gone -> gone.hasFiles() && !options.acceptedLosses().contains(gone.path()))
              .forEach(gone -> findings.add(onOtherDisk(gone)));
    }
    context.stopAtError(findings);
  }

  private Finding onOtherDisk(GoneDirectory gone) {
    return Finding.error(
        gone.host(),
        DiskChecklist.DATA_GONE,
        gone.seen(),
        "the recorded disk may have newer data",
        gone.recovery().or(Premise.LOSS_ACCEPTED, options.againLosing(List.of(gone.path()))));
  }

  /** Says what the recovery does, and what it costs. */
  List<String> sentences(RecoveryMarks marks, Optional<PartitionRepair> partitions) {
    List<String> all = new ArrayList<>();
    if (!marks.unfinished().isEmpty()) {
      all.add("An interrupted recovery continues.");
    }
    lost.forEach(each -> all.add(new CopyChecks(context, hosts, each, options).sentence()));
    partitions.ifPresent(each -> all.add(each.sentence()));
    if (hosts.inventory().keepsStages()) {
      all.add(new PresentStage(hosts).sentence());
    }
    if (InstalledCluster.of(hosts).hasOtherInventory()) {
      all.add(
          "This inventory is not the one that was installed last, and members start with the files"
              + " that they have. If it changes ports or listeners, run recover without these"
              + " edits, and install them afterwards.");
    }
    if (!marks.toRebuild().isEmpty()) {
      all.add(
          "These hosts are rebuilt with the inventory's values, and their brokers copy what they lack: "
              + String.join(", ", marks.toRebuild())
              + ".");
    }
    if (partitions.isEmpty() && !options.acceptedLosses().isEmpty()) {
      all.add(
          "What no host has any more of "
              + String.join(", ", new TreeSet<>(options.acceptedLosses()))
              + " is given up.");
    }
    return all;
  }
}
