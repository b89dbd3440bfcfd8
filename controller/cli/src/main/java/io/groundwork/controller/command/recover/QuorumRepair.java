package io.groundwork.controller.command.recover;

import io.groundwork.agent.data.DataHold;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.facts.HungProcess;
import io.groundwork.agent.query.LogEnd;
import io.groundwork.agent.recovery.RecoveryFiles;
import io.groundwork.agent.resource.Directory;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.FilesSetAside;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Service.ServiceStopped;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.controller.ActiveController;
import io.groundwork.controller.component.kafka.recovery.CopyHolder;
import io.groundwork.controller.component.kafka.recovery.CopyTransfer;
import io.groundwork.controller.component.kafka.recovery.MetadataQuorum;
import io.groundwork.controller.component.kafka.recovery.QuorumSurvey;
import io.groundwork.controller.component.kafka.recovery.SurvivingCopy;
import io.groundwork.controller.engine.RecordFiles;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.apply.StageRunner;
import io.groundwork.controller.engine.facts.ClusterReader;
import io.groundwork.controller.engine.facts.MissingData;
import io.groundwork.controller.engine.facts.MissingData.GoneDirectory;
import io.groundwork.controller.engine.gate.GateRunner;
import io.groundwork.controller.engine.plan.PhaseList;
import io.groundwork.controller.engine.plan.Planner;
import io.groundwork.controller.engine.review.ConfirmedChange;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Gives the voters of a lost quorum the newest copy, and starts them. The copy is chosen and
 * checked twice: for the plan, and once the members have stopped and nothing can change any more.
 */
record QuorumRepair(RunContext context, RecoverOptions options, RecoveryMarks marks) {
  private static final DateTimeFormatter LABEL =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

  /** Returns the phases for the review and the dry run. */
  List<Phase> preview(PlanContext hosts, List<QuorumSurvey> lost) {
    List<Phase> all = new ArrayList<>();
    for (QuorumSurvey survey : lost) {
      QuorumPhases phases = phases(hosts, survey.quorum().name());
      all.add(phases.stop());
      all.addAll(phases.preparation());
      all.add(phases.replacement(survey, label(hosts)));
      all.addAll(phases.start());
    }
    return all;
  }

  /**
   * A quorum that serves again.
   *
   * @param inSync by partition, the complete in-sync replicas in the copy that it started from
   */
  record Repaired(PlanContext hosts, Map<String, Set<Integer>> inSync) {}

  Repaired run(ConfirmedChange confirmed, PlanContext before, String name) {
    StageRunner stages = new StageRunner(context);
    QuorumPhases first = phases(before, name);
    stages.applyIfDrifted(before, List.of(first.stop()));
    stages.applyIfDrifted(before, first.preparation());

    PlanContext stopped = new ClusterReader(context).refresh(before);
    CopyReader reader = new CopyReader(context, stopped);
    QuorumSurvey read = reader.read(first.quorum());
    PlanContext hosts = reader.withoutDamagedIds(List.of(read));
    QuorumPhases phases = phases(hosts, name);
    QuorumSurvey survey = new QuorumSurvey(phases.quorum(), read.copies());
    CopyChecks checks = new CopyChecks(context, hosts, survey, options);
    context.stopAtError(checks.findings().stream().filter(RunContext::isError).toList());
    var inSync = checks.newer(survey.newest().orElseThrow()).inSyncOn();
    new EmptyBrokers(context, options).holdBack(hosts, marks);

    Resource staged = new Directory.Reverted(RecoveryFiles.STAGED, true);
    new RecordFiles(context).apply(List.of(RecoveryMarks.on(phases.names(), staged)));
    new GateRunner(context).run(List.of(new CopyTransfer(survey)));
    Set<String> voters =
        survey.ofVoters().stream().map(each -> each.holder().name()).collect(Collectors.toSet());
    marks.markFilling(voters);
    replace(hosts, survey, phases);
    requireSameCopy(hosts, survey);
    PlanContext filled =
        forgetFormerDisks(confirmed, new ClusterReader(context).refresh(hosts), phases);
    marks.markFilled(voters);
    return new Repaired(start(filled, name), inSync);
  }

  /** The host with the newest copy comes last: until then, it may be the only one that has it. */
  private void replace(PlanContext hosts, QuorumSurvey survey, QuorumPhases phases) {
    Phase all = phases.replacement(survey, label(hosts));
    String source = survey.newest().orElseThrow().holder().name();
    Map<String, List<Resource>> others = new LinkedHashMap<>(all.resourcesByHost());
    List<Resource> own = Objects.requireNonNullElse(others.remove(source), List.of());
    StageRunner stages = new StageRunner(context);
    stages.applyIfDrifted(hosts, List.of(all.with(others)));
    stages.applyIfDrifted(hosts, List.of(all.with(Map.of(source, own))));
    for (SurvivingCopy each : survey.ofVoters()) {
      if (survey.receivers().contains(each.holder()) && each.copy().knownEpoch() > 0) {
        FilesSetAside files = survey.replacement(each, label(hosts)).replaced();
        String directory = each.holder().directories().get(0);
        context.note(
            each.holder().name(),
            each.holder().component(),
            "its former metadata are kept in %s, or as %s/%s*; delete them when you no longer need them"
                .formatted(files.folder(directory), directory, files.prefix()));
      }
    }
  }

  private void requireSameCopy(PlanContext hosts, QuorumSurvey before) {
    LogEnd wanted = before.newest().orElseThrow().end();
    QuorumSurvey now = new CopyReader(context, hosts).read(before.quorum());
    for (SurvivingCopy each : now.ofVoters()) {
      if (!each.end().equals(wanted)) {
        throw context.refuse(
            each.holder().name(),
            "not recovered",
            "the copy has not arrived whole: " + now.describe(each),
            "Check the disks of the hosts, then run the command again.");
      }
    }
  }

  /** A directory on a new disk keeps its unit from starting. The host's rebuild records it anew. */
  private PlanContext forgetFormerDisks(
      ConfirmedChange confirmed, PlanContext hosts, QuorumPhases phases) {
    MissingData missing = new MissingData(context, hosts);
    List<GoneDirectory> gone =
        phases.members().stream()
            .flatMap(member ->
                missing.on(member.host()).stream()
                    .filter(each -> each.declared().component().equals(member.component())))
            .toList();
    if (gone.isEmpty()) {
      return hosts;
    }
    marks.write(List.of(), gone.stream().map(GoneDirectory::host).toList());
    confirmed.forgetData(gone);
    return new ClusterReader(context).refresh(hosts);
  }

  /** Starts the members that do not run, and returns the facts afterwards. */
  private PlanContext start(PlanContext hosts, String name) {
    QuorumPhases phases = phases(hosts, name);
    new StageRunner(context).apply(new Planner(context).plan(new PhaseList(phases.start()), hosts));
    if (phases.components().contains(Broker.NAME)) {
      new GateRunner(context)
          .requireOpen(List.of(new ActiveController(Controllers.of(hosts).orElseThrow())));
    }
    return new ClusterReader(context).refresh(hosts);
  }

  private QuorumPhases phases(PlanContext hosts, String name) {
    MetadataQuorum quorum =
        MetadataQuorum.of(hosts).stream()
            .filter(each -> each.name().equals(name))
            .findFirst()
            .orElseThrow();
    return new QuorumPhases(context, hosts, quorum, marks.toRebuild());
  }

  private static String label(PlanContext hosts) {
    long now = hosts.facts().values().stream().mapToLong(Facts::clockMillis).max().orElseThrow();
    return LABEL.format(Instant.ofEpochMilli(now));
  }

  /**
   * The phases with which a quorum comes back.
   *
   * @param toRebuild names of the hosts that are rebuilt
   */
  private record QuorumPhases(
      RunContext context, PlanContext hosts, MetadataQuorum quorum, Set<String> toRebuild) {

    /** Returns the members whose hosts answer. */
    List<CopyHolder> members() {
      return quorum.members().stream().filter(each -> !hosts.isUnreachable(each.host())).toList();
    }

    Set<String> names() {
      return members().stream()
          .map(CopyHolder::name)
          .collect(Collectors.toCollection(TreeSet::new));
    }

    Set<String> components() {
      return quorum.members().stream().map(CopyHolder::component).collect(Collectors.toSet());
    }

    /** The hold keeps systemd from starting a member, should its machine reboot meanwhile. */
    Phase stop() {
      Map<String, List<Resource>> work = new LinkedHashMap<>();
      for (CopyHolder member : members()) {
        String hold = new DataHold(member.unit()).paths().get(0);
        HungProcess hung = hosts.facts(member.host()).hung(member.unit());
        work.put(
            member.name(),
            List.of(File.ofRecord(hold, ""), new ServiceStopped(member.unit(), true, hung)));
      }
      return new Phase(quorum.name(), "Stop", work);
    }

    List<Phase> preparation() {
      return ofMembers().preparation();
    }

    private MemberPhases ofMembers() {
      return new MemberPhases(context, hosts, names(), components(), toRebuild);
    }

    /**
     * @param label names the place of what is set aside
     */
    Phase replacement(QuorumSurvey survey, String label) {
      Map<String, List<Resource>> work = new LinkedHashMap<>();
      survey
          .ofVoters()
          .forEach(
              each -> work.put(each.holder().name(), List.of(survey.replacement(each, label))));
      return new Phase(quorum.name(), "Recover", work);
    }

    /**
     * Returns the phases that start the members. No gate of a broker can pass before the quorum.
     */
    List<Phase> start() {
      if (!components().contains(Broker.NAME)) {
        return ofMembers().start();
      }
      List<Phase> phases = new ArrayList<>();
      ofMembers().startOnly().forEach(phase -> phases.add(phase.withPolicy(null)));
      return phases;
    }
  }
}
