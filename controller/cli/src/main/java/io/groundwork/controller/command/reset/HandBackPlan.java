package io.groundwork.controller.command.reset;

import io.groundwork.agent.resource.HandBack;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.checklist.MemberChecklist;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.topics.RetentionChange;
import io.groundwork.controller.component.shared.check.MetricServed;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.apply.StageRunner;
import io.groundwork.controller.engine.plan.AdoptedMember;
import io.groundwork.controller.engine.plan.ClusterPlan;
import io.groundwork.controller.engine.plan.PhaseList;
import io.groundwork.controller.engine.plan.Planner;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.InvalidInputException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Hands an adopted cluster back to its former installation: a rolling restart for each component,
 * with the order and the gates of an install.
 *
 * <p>ZooKeeper and the controllers go first. A former broker's unit may require ZooKeeper's, and
 * would be stopped together with it, past all gates.
 *
 * @param plans one for each component, in that order
 */
record HandBackPlan(List<ClusterPlan> plans) {
  static final HandBackPlan NONE = new HandBackPlan(List.of());

  /**
   * Plans the hand-back.
   *
   * @param members in the order of the playbook
   * @param accepted the former values whose consequences the user accepts, by property
   */
  static HandBackPlan of(
      RunContext context,
      PlanContext planContext,
      PhaseList install,
      List<AdoptedMember> members,
      Map<String, String> accepted) {
    Map<String, Map<String, List<Resource>>> work = new LinkedHashMap<>();
    for (AdoptedMember member : members) {
      work.computeIfAbsent(member.component(), name -> new LinkedHashMap<>())
          .put(member.host().name(), List.of(new HandBack(member.target().unit(), accepted)));
    }
    List<ClusterPlan> plans = new ArrayList<>();
    work.forEach((component, resources) -> {
      List<Phase> phases = new ArrayList<>(guard(planContext, component, accepted));
      phases.add(phase(start(install, component), resources));
      ClusterPlan plan = new Planner(context).plan(new PhaseList(phases), planContext);
      if (plan.hasDrift()) {
        plans.add(plan);
      }
    });
    return new HandBackPlan(plans);
  }

  /** Returns the phase whose gate asks the cluster again before brokers get a lower default. */
  private static List<Phase> guard(
      PlanContext planContext, String component, Map<String, String> accepted) {
    return Brokers.of(planContext)
        .filter(brokers -> component.equals(Broker.NAME))
        .map(brokers -> RetentionChange.ofHandBack(planContext, brokers, accepted).gates())
        .filter(gates -> !gates.isEmpty())
        .map(gates -> new Phase(component, "Retention", Map.of()).withGates(gates))
        .stream()
        .toList();
  }

  private static Phase start(PhaseList install, String component) {
    return install.phases().stream()
        .filter(each -> each.component().equals(component) && each.rollingRestartPolicy() != null)
        .findFirst()
        .orElseThrow(() ->
            new InvalidInputException(
                "components." + component,
                "its members cannot be handed back, because the id of one is unknown",
                "Nothing was changed. Run 'groundwork check', which names it."));
  }

  private static Phase phase(Phase start, Map<String, List<Resource>> resources) {
    List<Gate> gates =
        start.gates().stream()
            .filter(gate -> !(gate instanceof MetricServed))
            .map(gate -> gate.startupProgress() == null ? gate : new FormerProcessGate(gate))
            .toList();
    return new Phase(start.component(), "Hand back", resources)
        .withPolicy(start.rollingRestartPolicy())
        .withGates(gates)
        .withSteps(start.steps());
  }

  boolean isEmpty() {
    return plans.isEmpty();
  }

  /** Applies the plans one after the other. The hosts are not complete afterwards. */
  void apply(RunContext context) {
    for (ClusterPlan plan : plans) {
      new StageRunner(context).apply(plan);
      plan.items()
          .filter(item -> item.drift().has(HandBack.BOOT))
          .forEach(item -> context.report(notStartedAtBoot(item)));
    }
  }

  private static Event.Finding notStartedAtBoot(ClusterPlan.Item item) {
    return new Event.Finding(
        item.host(),
        MemberChecklist.TAKEOVER,
        Event.Level.WARNING,
        "nothing is known to start the former " + item.component() + " at boot",
        "it had no unit, and now runs in a temporary one, whose name begins with groundwork-former-",
        "Give it a unit, or put it back into its manager after you have stopped the temporary unit.",
        false);
  }

  /**
   * A member's gate for a process outside of Groundwork's unit. Its start cannot be followed, so it
   * gets a long, fixed time.
   */
  private record FormerProcessGate(Gate gate) implements Gate {
    @Override
    public String name() {
      return gate.name();
    }

    @Override
    public String component() {
      return gate.component();
    }

    @Override
    public @Nullable String host() {
      return gate.host();
    }

    @Override
    public Duration timeout() {
      return Duration.ofMinutes(10);
    }

    @Override
    public List<String> probeHosts() {
      return gate.probeHosts();
    }

    @Override
    public Verdict check(NodeQueries nodeQueries) {
      return gate.check(nodeQueries);
    }
  }
}
