package io.groundwork.controller.command.rebuild;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.resource.Service;
import io.groundwork.controller.command.rebuild.RebuildOperation.RebuildOptions;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.MemberRecovery;
import io.groundwork.controller.component.MemberRecovery.DataLoss;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.RollingRestartPolicy;
import io.groundwork.controller.component.RunControl;
import io.groundwork.controller.component.Step;
import io.groundwork.controller.component.baseline.MountStage;
import io.groundwork.controller.component.kafka.accounts.ClusterAccounts;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.topics.TopicPhases;
import io.groundwork.controller.component.kafka.topics.UsedAcceptances;
import io.groundwork.controller.component.kubernetes.WorkloadChecklist;
import io.groundwork.controller.component.nfs.ClientMounts;
import io.groundwork.controller.component.nfs.VolumeProvider;
import io.groundwork.controller.component.security.HostKeyRetirement;
import io.groundwork.controller.component.security.KeyRetirement;
import io.groundwork.controller.component.security.PendingUsers;
import io.groundwork.controller.component.shared.service.TarballService;
import io.groundwork.controller.engine.RecordFiles;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.UserConsent;
import io.groundwork.controller.engine.apply.CatchUpThrottles;
import io.groundwork.controller.engine.apply.StageControl;
import io.groundwork.controller.engine.apply.StageRunner;
import io.groundwork.controller.engine.facts.ChangeableHosts;
import io.groundwork.controller.engine.facts.ChangeableHosts.Absence;
import io.groundwork.controller.engine.facts.ClusterReader;
import io.groundwork.controller.engine.gate.GateRunner;
import io.groundwork.controller.engine.gate.GateTimeout;
import io.groundwork.controller.engine.gate.LiveCheckRunner;
import io.groundwork.controller.engine.plan.ClusterPlan;
import io.groundwork.controller.engine.plan.PhaseList;
import io.groundwork.controller.engine.plan.Planner;
import io.groundwork.controller.engine.review.ChangeReview;
import io.groundwork.controller.engine.review.ConfirmedChange;
import io.groundwork.controller.engine.review.GivenUpRecords;
import io.groundwork.controller.engine.review.GivenUpRecords.Leaving;
import io.groundwork.controller.engine.review.IntendedChange;
import io.groundwork.controller.engine.review.ReviewedChange;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.RunAbortedException;
import io.groundwork.inventory.Host;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;

/** Installs a reinstalled machine again, after login, with its old ids. */
final class RebuildHost {
  private static final Duration STILL = Duration.ofMinutes(30);
  private static final Duration LONGEST = Duration.ofDays(7);

  private final RunContext context;
  private final Host host;
  private final List<MemberRecovery> recoveries;
  private final RebuildOptions options;

  private boolean isInRound;
  private HostDamage damage = HostDamage.NONE;
  private boolean isConfirmed;
  private OptionalMounts optionalMounts = new OptionalMounts(List.of());

  /**
   * @param context a context whose inventory contains the host's ids
   */
  RebuildHost(
      RunContext context, Host host, List<MemberRecovery> recoveries, RebuildOptions options) {
    this.context = context;
    this.host = host;
    this.recoveries = recoveries;
    this.options = options;
  }

  /**
   * Takes the machine for reinstalled whatever runs there, and leaves its old key to the caller.
   */
  RebuildHost inRound() {
    isInRound = true;
    return this;
  }

  /** Sets these damaged parts aside first. The facts that it is run with must lack them. */
  RebuildHost repairing(HostDamage found) {
    damage = found;
    return this;
  }

  void run(ChangeReview review, Map<String, Facts> facts) {
    PlanContext hosts = changeable(context, inOrder(facts));
    if (!hosts.facts().containsKey(host.name())) {
      throw new RunAbortedException("a member of its cluster cannot be reached");
    }
    run(review, hosts);
    if (!options.dryRun()) {
      optionalMounts.report(context);
      context.report(ClientMounts.afterRebuild(hosts, host, context.sessionPool()));
    }
  }

  /** Returns the hosts that a rebuild may change. Those without facts count as unreachable. */
  static PlanContext changeable(RunContext context, Map<String, Facts> facts) {
    PlanContext reached = new ClusterReader(context).withArchives(facts);
    return new ChangeableHosts(context, Absence.REPLACEMENT).select(reached);
  }

  private void run(ChangeReview review, PlanContext reached) {
    ReviewedChange<Rebuild> reviewed =
        review.require(
            HostKeyRetirement.withNewKey(reached, host),
            hosts ->
                new Rebuild(
                    new Planner(context).plan(phases(hosts), hosts),
                    !options.acceptedLosses().isEmpty(),
                    isInRound
                        || !damage.members().isEmpty()
                        || recoveries.stream().anyMatch(r -> r.isAway(hosts.facts(host)))));
    Rebuild rebuild = reviewed.change();
    ClusterPlan plan = rebuild.plan();
    PlanContext planContext = plan.planContext();
    planContext.facts().keySet().stream()
        .filter(name -> !name.equals(host.name()))
        .forEach(context.hostOutcomes()::markComplete);
    if (!damage.members().isEmpty()) {
      repairFirst(review, reviewed);
      return;
    }
    LostDirectories lost = LostDirectories.of(context, planContext, host, rebuild.isEmpty());
    if (rebuild.isEmpty() && !lost.needsConsent()) {
      context.stopAtError(lost.whileInUse());
      ClusterPlan whole =
          new FormerMembership(context, planContext, host, List.of())
              .withRegistration(plan, recoveries);
      GateRunner gates = new GateRunner(context, whole.phaseList()).withTimeouts(this::timeout);
      boolean hasCopied = !options.dryRun() && reviewed.resume(() -> resumeCopy(plan));
      boolean finishes = !options.dryRun() && rebuild.lacksOnlyLastPhase();
      if (!finishes) {
        new RunningHost(context, host.name(), whole, gates).verify(hasCopied);
      }
      if (!options.dryRun()) {
        reviewed.confirm(options.consent());
        if (finishes) {
          new StageRunner(context, gates).finish(whole);
          note("the host has got its last files, and is back in its cluster");
        }
        new KeyRetirement(new StageControl(context)).lockOut(planContext);
        if (!isInRound) {
          new LiveCheckRunner(context).reportFailedTasks(planContext);
        }
      }
      return;
    }
    // A member that an earlier rebuild has started has already joined its cluster again.
    List<MemberRecovery> away =
        recoveries.stream()
            .filter(
                r -> r.isAway(planContext.facts(host)) || !rebuild.serves(r.component()::equals))
            .toList();
    new OtherMembers(context, planContext, host.name()).require(away);
    Optional<Phase> mounts = MountStage.phase(planContext, Set.of(host.name()));
    if (mounts.isPresent()) {
      mountFirst(review, reviewed, mounts.get());
      return;
    }
    AbsentDisks disks = new AbsentDisks(context, planContext, host);
    context.stopAtError(disks.unmounted(options.ignoredDisks()));
    if (!isInRound) {
      // A round has mounted the disks that its survey found.
      context.stopAtError(disks.onOtherFileSystem(options.acceptedLosses()));
    }
    context.stopAtError(lost.findings(options.acceptedLosses()));
    List<String> question = new ArrayList<>();
    if (!isConfirmed) {
      question.addAll(PendingEdits.announce(context, planContext, host.name()));
      question.addAll(ReplicationNotice.announce(context, host.name(), away));
    }
    if (!isInRound) {
      nameVolumes(context, planContext, host);
    }
    GivenUpRecords givenUp = new GivenUpRecords(context, planContext.facts());
    List<Leaving> replaced = givenUp.replacedBy(planContext, host).stream().toList();
    for (Leaving each : isConfirmed ? List.<Leaving>of() : replaced) {
      note(each.sentence());
      question.add(each.sentence());
    }
    HostKeyRetirement keys =
        HostKeyRetirement.ofRebuilt(new StageControl(context), planContext, host);
    FormerMembership former = new FormerMembership(context, planContext, host, away);
    if (options.dryRun()) {
      former.reportCleanup();
      plan.report(context, true);
      requireLossesAccepted(away, planContext);
      return;
    }
    ConfirmedChange confirmed =
        reviewed.confirm(isConfirmed ? UserConsent.GIVEN : options.consent(), question);
    givenUp.remember(replaced);
    if (former.cleanUp()) {
      run(review, new ClusterReader(context).refresh(planContext));
      return;
    }
    GateRunner gateRunner = new GateRunner(context, plan.phaseList());
    former.deregister(gateRunner);
    requireLossesAccepted(away, planContext);
    context.throwIfCancelled();
    away.forEach(each ->
        gateRunner.run(each.salvageSteps(planContext.facts(host), options.acceptedLosses())));
    confirmed.forgetData(lost.all());
    keys.record();
    keys.lockOutEarly();
    if (!isThrottled()) {
      resumeCopy(plan);
    }
    new StageRunner(context, gateRunner.withTimeouts(this::timeout))
        .finish(former.withRegistration(plan, recoveries));
    confirmed.recordData();
    if (isThrottled()) {
      resumeCopy(plan); // A broker that was away at the end of the copy still has its rate.
    }
    new RecordFiles(context).apply(List.of(UsedAcceptances.copyFor(planContext, host)));
    note(
        "the host is back in its cluster: all gates (health checks) passed"
            + (keys.isNeeded() ? "" : ", and no other host was changed"));
    if (!isInRound) {
      keys.lockOut();
      new LiveCheckRunner(context).reportFailedTasks(planContext);
    }
  }

  private boolean isThrottled() {
    return context.scope().copyRate().isPresent();
  }

  private boolean resumeCopy(ClusterPlan plan) {
    return new CatchUpThrottles(context).resume(plan);
  }

  /** Warns of the volumes that only this host had. It must be called while its node is listed. */
  static void nameVolumes(RunContext context, PlanContext hosts, Host host) {
    var volumes = VolumeProvider.on(hosts, host, context.sessionPool());
    List<String> names =
        volumes.orElse(List.of()).stream()
            .map(each -> each.claim() + (each.path() == null ? "" : " in " + each.path()))
            .toList();
    if (!names.isEmpty() || !volumes.isAnswered()) {
      context.report(
          Finding.warning(
              host.name(),
              WorkloadChecklist.VOLUME_IN_USE,
              volumes.isAnswered()
                  ? "it has the volumes of the claims " + String.join(", ", names)
                  : "its volumes cannot be listed: " + volumes.why(),
              "rebuild restores no volume: a pod whose volume is gone starts empty, or not at all",
              "Put lost files back from your backup, or delete the claim and its volume."));
    }
  }

  /** Sets the damaged parts aside, and begins again with what is left. */
  private void repairFirst(ChangeReview review, ReviewedChange<Rebuild> reviewed) {
    PlanContext before = reviewed.change().plan().planContext();
    FileRepair repair =
        new FileRepair(context, before, host, damage, recoveries, options.acceptedLosses());
    repair.review();
    List<String> question = PendingEdits.announce(context, before, host.name());
    if (options.dryRun()) {
      repair.report();
      return;
    }
    reviewed.confirm(options.consent(), question);
    isConfirmed = true;
    repair.run();
    damage = HostDamage.NONE;
    run(review, new ClusterReader(context).refresh(before));
  }

  /** Mounts the inventory's disks that have a file system, and begins again with their data. */
  private void mountFirst(ChangeReview review, ReviewedChange<Rebuild> reviewed, Phase mounts) {
    ClusterPlan plan = reviewed.change().plan();
    PlanContext before = plan.planContext();
    if (options.dryRun()) {
      PendingEdits.announce(context, before, host.name());
      plan.report(context, true);
      note("rebuild first mounts the disks; a dry run cannot tell what they hold, or what is lost");
      return;
    }
    reviewed.confirmPreparation(options.consent());
    new StageRunner(context).applyIfDrifted(before, List.of(mounts));
    PlanContext mounted = new ClusterReader(context).refresh(before);
    if (MountStage.phase(mounted, Set.of(host.name())).isPresent()) {
      throw context.refuse(
          host.name(),
          "not rebuilt",
          "a disk of baseline.disks did not stay mounted",
          "See why in the journal of the host (journalctl -b), then run this command again.");
    }
    review.identifyWithDisks(mounted);
    run(review, mounted);
  }

  private Map<String, Facts> inOrder(Map<String, Facts> facts) {
    Map<String, Facts> ordered = new LinkedHashMap<>();
    for (String name : context.runInputs().inventory().hosts().keySet()) {
      Facts of = facts.get(name);
      if (of != null) {
        ordered.put(name, of);
      }
    }
    return ordered;
  }

  /** Returns the phases of this host only. */
  private PhaseList phases(PlanContext planContext) {
    List<Phase> all =
        PhaseList.of(context, planContext, Set.of(host.name()), context.selectedComponents())
            .phases();
    optionalMounts = OptionalMounts.of(host.name(), all);
    List<Phase> phases = new ArrayList<>();
    RunControl run = new StageControl(context);
    for (Phase phase : ClusterAccounts.leaveToInstall(planContext, TopicPhases.leaveTopics(all))) {
      Phase relaxed = optionalMounts.relax(phase);
      phases.add(
          relaxed.withPolicy(
              phase.rollingRestartPolicy() == null
                  ? null
                  : new RebuildRestartPolicy(phase.rollingRestartPolicy(), run, run.nanos())));
    }
    return new PhaseList(phases);
  }

  /** Makes the gates of the clusters wait as long as the host makes progress with copying. */
  private GateTimeout timeout(Gate gate) {
    return gate.host() != null || gate.writes()
        ? GateTimeout.of(gate)
        : new GateTimeout(STILL, LONGEST, nodeQueries -> left(gate, nodeQueries));
  }

  private OptionalLong left(Gate gate, NodeQueries nodeQueries) {
    return recoveries.stream()
        .filter(memberRecovery -> memberRecovery.component().equals(gate.component()))
        .map(memberRecovery -> memberRecovery.bytesToCopy(nodeQueries))
        .findFirst()
        .orElse(OptionalLong.empty());
  }

  /** Aborts the run if data would be lost that the user has not given up by name. */
  private void requireLossesAccepted(List<MemberRecovery> away, PlanContext planContext) {
    boolean accepted = true;
    for (MemberRecovery memberRecovery : away) {
      for (DataLoss dataLoss :
          memberRecovery.dataLosses(planContext.facts(host), context.sessionPool())) {
        boolean given =
            !dataLoss.names().isEmpty() && options.acceptedLosses().containsAll(dataLoss.names());
        accepted &= given;
        context.report(given ? dataLoss.accepted() : dataLoss.finding());
      }
    }
    if (!accepted) {
      throw new RunAbortedException("data would be lost");
    }
  }

  private void note(String text) {
    context.note(host.name(), "", text);
  }

  /**
   * The installation of the one host, as the review sees it.
   *
   * @param isAway whether the host has yet to join a cluster, even if its services run
   */
  private record Rebuild(ClusterPlan plan, boolean deletesData, boolean isAway)
      implements IntendedChange {
    /** A host whose services all run is in use and was not reinstalled, even if it has drifted. */
    @Override
    public boolean isEmpty() {
      return !isAway && (!plan.hasDrift() || serves(component -> true));
    }

    /** It changes one host, whose own gates say what it needs of the others. */
    @Override
    public boolean isRepair() {
      return true;
    }

    @Override
    public List<Finding> ownFindings() {
      boolean isBroker =
          plan.phaseList().phases().stream()
              .anyMatch(each ->
                  each.component().equals(Broker.NAME) && !each.resourcesByHost().isEmpty());
      return isBroker ? PendingUsers.refuseUnlisted(plan.planContext()) : List.of();
    }

    /** A run that ends during the copy leaves out the phase that follows it. */
    boolean lacksOnlyLastPhase() {
      return plan.hasDrift()
          && plan.drifted()
              .allMatch(item -> item.hostPhase().phase().title().equals(TarballService.FINISH));
    }

    /** Checks whether these components have services on the host, and all of them run. */
    boolean serves(Predicate<String> components) {
      List<ClusterPlan.Item> services =
          plan.items()
              .filter(item -> item.resource() instanceof Service)
              .filter(item -> components.test(item.component()))
              .toList();
      return !services.isEmpty()
          && services.stream()
              .map(ClusterPlan.Item::observation)
              .allMatch(seen -> seen.error() == null && !seen.drift().needsStart());
    }
  }

  /**
   * Starts members during a rebuild without checking that they have their data. The rebuild has run
   * stricter checks before, and the user has given up by name what would be lost.
   */
  private record RebuildRestartPolicy(
      RollingRestartPolicy rollingRestartPolicy, RunControl run, long plannedNanos)
      implements RollingRestartPolicy {

    @Override
    public List<String> restartOrder(List<String> hosts, NodeQueries nodeQueries) {
      return rollingRestartPolicy.restartOrder(hosts, nodeQueries);
    }

    @Override
    public List<Step> stepsBetweenRestarts(String host) {
      return rollingRestartPolicy.stepsBetweenRestarts(host);
    }

    @Override
    public List<Gate> stopGates(String host) {
      return rollingRestartPolicy.stopGates(host);
    }

    @Override
    public List<Gate> startGates(String host) {
      return rollingRestartPolicy.rebuildGates(host, run, plannedNanos);
    }

    @Override
    public Optional<ThrottledCopy> throttleCopies(RunControl run, Set<String> hosts) {
      return rollingRestartPolicy.throttleCopies(run, hosts);
    }

    @Override
    public boolean needsAllHosts() {
      return rollingRestartPolicy.needsAllHosts();
    }

    @Override
    public List<Finding> availabilityRisks(List<String> hosts, NodeQueries nodeQueries) {
      return rollingRestartPolicy.availabilityRisks(hosts, nodeQueries);
    }
  }
}
