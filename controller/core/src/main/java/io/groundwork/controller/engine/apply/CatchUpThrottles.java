package io.groundwork.controller.engine.apply;

import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.RollingRestartPolicy;
import io.groundwork.controller.component.Step;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.gate.GateRunner;
import io.groundwork.controller.engine.gate.PolledStep;
import io.groundwork.controller.engine.plan.ClusterPlan;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Applies --throttle to the data that members copy from each other after their start. */
public final class CatchUpThrottles {
  private final RunContext context;
  private final Set<String> components = new HashSet<>();
  private boolean isCopying;

  public CatchUpThrottles(RunContext context) {
    this.context = context;
  }

  /** Sets the throttles, and returns the phases with the steps that remove them in the end. */
  List<Phase> addTo(List<Phase> phases) {
    return context.scope().copyRate().isEmpty()
        ? phases
        : phases.stream()
            .map(each -> begin(each).map(step -> with(each, step)).orElse(each))
            .toList();
  }

  /**
   * Gives the rate to members that are copying already, and waits for them. Without a rate, it
   * removes the throttles of an interrupted run.
   *
   * @return whether it has waited for a copy
   */
  public boolean resume(ClusterPlan plan) {
    List<Step> copies =
        plan.phaseList().phases().stream().flatMap(each -> begin(each).stream()).toList();
    new GateRunner(context).run(copies);
    return !copies.isEmpty();
  }

  /**
   * Waits for gates. Beside a throttled copy, the steps that open them come first, because the copy
   * may take longer than a gate waits.
   */
  void requireOpen(GateRunner runner, List<Gate> gates) {
    Map<Boolean, List<Gate>> byTurn =
        gates.stream()
            .collect(
                Collectors.partitioningBy(
                    each -> isCopying && each instanceof PolledStep && !each.writes()));
    runner.requireOpen(byTurn.getOrDefault(true, List.of()));
    runner.requireOpen(byTurn.getOrDefault(false, List.of()));
  }

  /** Follows the throttled copies of members that have restarted, before the next one stops. */
  void await(RollingRestartPolicy policy, Set<String> restarted) {
    if (isCopying && !restarted.isEmpty()) {
      new GateRunner(context)
          .run(policy.throttleCopies(new StageControl(context), restarted).stream().toList());
    }
  }

  /** A member copies after the first of its phases that starts it. */
  private Optional<Step> begin(Phase phase) {
    RollingRestartPolicy policy = phase.rollingRestartPolicy();
    return policy == null || !components.add(phase.component())
        ? Optional.empty()
        : policy.throttleCopies(new StageControl(context), phase.resourcesByHost().keySet());
  }

  private Phase with(Phase phase, Step step) {
    isCopying = true;
    List<Step> steps = new ArrayList<>(phase.steps());
    steps.add(step);
    return phase.withSteps(steps);
  }
}
