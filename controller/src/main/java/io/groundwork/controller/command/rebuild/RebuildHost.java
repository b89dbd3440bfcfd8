package io.groundwork.controller.command.rebuild;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.resource.Service;
import io.groundwork.controller.command.security.HostKeyRetirement;
import io.groundwork.controller.command.security.KeyRetirement;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.MemberRecovery;
import io.groundwork.controller.component.MemberRecovery.DataLoss;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.RollingRestartPolicy;
import io.groundwork.controller.component.Step;
import io.groundwork.controller.component.kafka.topics.TopicPhases;
import io.groundwork.controller.engine.Cancellation.RunAbortedException;
import io.groundwork.controller.engine.ClusterPlan;
import io.groundwork.controller.engine.GateRunner;
import io.groundwork.controller.engine.GateTimeout;
import io.groundwork.controller.engine.GatherConditions;
import io.groundwork.controller.engine.LiveCheckRunner;
import io.groundwork.controller.engine.LiveVerification;
import io.groundwork.controller.engine.PhaseList;
import io.groundwork.controller.engine.PhaseScheduler;
import io.groundwork.controller.engine.Planner;
import io.groundwork.controller.engine.Preflight;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.RunInputs;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.inventory.Host;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiConsumer;

/** Installs a reinstalled machine again, after login, with its old ids. */
final class RebuildHost {
  private static final Duration STILL = Duration.ofMinutes(30);
  private static final Duration LONGEST = Duration.ofDays(7);

  private final RunContext context;
  private final Host host;
  private final List<MemberRecovery> recoveries;
  private final Set<String> acceptedLosses;
  private final BiConsumer<RunContext, List<MemberRecovery>> healthCheck;

  /**
   * @param context a context whose inventory contains the host's ids
   * @param acceptedLosses names of the data that may be lost
   * @param healthCheck checks whether the cluster can do without the host, and aborts the run if
   *     not
   */
  RebuildHost(
      RunContext context,
      Host host,
      List<MemberRecovery> recoveries,
      Set<String> acceptedLosses,
      BiConsumer<RunContext, List<MemberRecovery>> healthCheck) {
    this.context = context;
    this.host = host;
    this.recoveries = recoveries;
    this.acceptedLosses = acceptedLosses;
    this.healthCheck = healthCheck;
  }

  void run(Map<String, Facts> facts) {
    Preflight preflight = new Preflight(context);
    PlanContext planContext = preflight.preparePlanContext(inOrder(facts));
    if (!preflight.checkFacts(planContext)) {
      throw new RunAbortedException("preflight checks failed");
    }
    PhaseList phaseList = phases(planContext);
    ClusterPlan plan = new Planner(context).plan(phaseList, planContext);
    planContext.facts().keySet().stream()
        .filter(name -> !name.equals(host.name()))
        .forEach(context.hostOutcomes()::markComplete);
    if (!plan.hasDrift() || serves(plan)) {
      verifyUnchanged(plan);
      new KeyRetirement(context).lockOut(planContext);
      return;
    }
    new LiveCheckRunner(context).requireChanges(plan);
    // A member that an earlier rebuild has started has already joined its cluster again.
    List<MemberRecovery> away =
        recoveries.stream().filter(r -> !serves(plan, r.component())).toList();
    healthCheck.accept(context, away);
    GateRunner gateRunner = context.gateRunner(phaseList);
    away.forEach(memberRecovery -> gateRunner.run(memberRecovery.deregistrationSteps()));
    gateRunner.requireOpen(
        away.stream()
            .flatMap(memberRecovery -> memberRecovery.deregisteredGates().stream())
            .toList());
    requireLossesAccepted(away, planContext);
    if (!preflight.checkConditions(
        planContext, new GatherConditions(context, false).gatherConditions(planContext))) {
      throw new RunAbortedException("preflight checks failed");
    }
    context.cancellation().throwIfCancelled();
    HostKeyRetirement keys = HostKeyRetirement.ofRebuilt(context, planContext, host);
    keys.record();
    new PhaseScheduler(context, gateRunner.withTimeouts(this::timeout)).apply(plan);
    note(
        "the host is back in its cluster: all gates (health checks) passed"
            + (keys.isNeeded() ? "" : ", and no other host was changed"));
    keys.lockOut();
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
    RunInputs runInputs = context.runInputs();
    PhaseList phaseList =
        PhaseList.of(
            runInputs.playbook(),
            runInputs.components(),
            planContext,
            Set.of(host.name()),
            context.scope().selectedComponents());
    List<Phase> phases = new ArrayList<>();
    for (Phase phase : TopicPhases.leaveTopics(phaseList.phases())) {
      phases.add(
          new Phase(
              phase.component(),
              phase.title(),
              phase.runsAhead(),
              phase.waitsForRestart(),
              phase.resourcesByHost(),
              phase.rollingRestartPolicy() == null
                  ? null
                  : new RebuildRestartPolicy(phase.rollingRestartPolicy()),
              phase.gates(),
              phase.steps()));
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

  /**
   * Checks whether all services of the host run. If so, the host is in use and was not reinstalled,
   * even if it has drifted.
   */
  private static boolean serves(ClusterPlan plan) {
    return run(services(plan));
  }

  private static boolean serves(ClusterPlan plan, String component) {
    return run(
        services(plan).stream()
            .filter(item -> item.hostPhase().phase().component().equals(component))
            .toList());
  }

  private static List<ClusterPlan.Item> services(ClusterPlan plan) {
    return plan.itemsByHost().values().stream()
        .flatMap(List::stream)
        .filter(item -> item.resource() instanceof Service)
        .toList();
  }

  private static boolean run(List<ClusterPlan.Item> services) {
    return !services.isEmpty()
        && services.stream()
            .allMatch(
                i -> i.observation().error() == null && !i.observation().drift().has("running"));
  }

  private void verifyUnchanged(ClusterPlan plan) {
    if (plan.hasDrift()) {
      plan.report(context, true);
      throw context.refuse(
          host.name(),
          "not rebuilt",
          "its services are running, so the machine was not reinstalled, but it differs from the"
              + " inventory",
          "Nothing was changed. Run: groundwork install --limit " + host.name());
    }
    note("nothing to do: the machine was not reinstalled, or it has already been rebuilt");
    List<Gate> closed =
        new LiveVerification(context.gateRunner(plan.phaseList()).withTimeouts(this::timeout))
            .checkReadOnly(plan.phaseList());
    if (!closed.isEmpty()) {
      throw new RunAbortedException("a gate is closed");
    }
    context.hostOutcomes().markComplete(host.name());
  }

  /** Aborts the run if data would be lost that the user has not given up by name. */
  private void requireLossesAccepted(List<MemberRecovery> away, PlanContext planContext) {
    boolean accepted = true;
    for (MemberRecovery memberRecovery : away) {
      for (DataLoss dataLoss :
          memberRecovery.dataLosses(planContext.facts(host), context.sessionPool())) {
        boolean given = !dataLoss.names().isEmpty() && acceptedLosses.containsAll(dataLoss.names());
        accepted &= given;
        context.runInputs().events().add(given ? dataLoss.accepted() : dataLoss.finding());
      }
    }
    if (!accepted) {
      throw new RunAbortedException("data would be lost");
    }
  }

  private void note(String text) {
    context.runInputs().events().add(new Event.Note(host.name(), "", text));
  }

  /**
   * Starts members during a rebuild without checking that they have their data. The rebuild has run
   * stricter checks before, and the user has given up by name what would be lost.
   */
  private record RebuildRestartPolicy(RollingRestartPolicy rollingRestartPolicy)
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
    public boolean needsAllHosts() {
      return rollingRestartPolicy.needsAllHosts();
    }

    @Override
    public List<Finding> availabilityRisks(List<String> hosts, NodeQueries nodeQueries) {
      return rollingRestartPolicy.availabilityRisks(hosts, nodeQueries);
    }
  }
}
