package io.groundwork.controller.engine;

import io.groundwork.controller.component.ClusteredComponent;
import io.groundwork.controller.component.HostDrain;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Stage;
import io.groundwork.controller.component.Stage.Task;
import io.groundwork.controller.engine.Cancellation.RunAbortedException;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.session.SessionException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Shows and performs the {@link Stage} of the selected components, one task after the other.
 * Earlier components that form no cluster come first, because they may bring what it needs, such as
 * a repository.
 */
public final class MaintenanceRunner {
  private final RunContext context;
  private final PlanContext planContext;
  private final Map<String, List<Stage>> pending = new LinkedHashMap<>();

  public MaintenanceRunner(RunContext context, PlanContext planContext) {
    this.context = context;
    this.planContext = planContext;
    for (Playbook.Play play : context.runInputs().playbook().plays()) {
      String name = play.component();
      if (context.scope().selectedComponents().contains(name)
          && context.runInputs().components().get(name) instanceof ClusteredComponent clustered) {
        List<Stage> own =
            clustered.stages(planContext).stream()
                .filter(each -> each.timing() == Stage.Timing.MAINTENANCE && concerns(name, each))
                .toList();
        if (!own.isEmpty()) {
          pending.put(name, own);
        }
      }
    }
  }

  private boolean concerns(String component, Stage maintenance) {
    Set<String> changeable = context.scope().changeableHosts();
    return maintenance.ifLimited() == Stage.IfLimited.REFUSE
        ? planContext.hostsWith(component).stream().anyMatch(h -> changeable.contains(h.name()))
        : changeable.containsAll(maintenance.hosts());
  }

  private Stream<Stage> all() {
    return pending.values().stream().flatMap(List::stream);
  }

  public boolean isRequired() {
    return !pending.isEmpty();
  }

  /**
   * Returns the phases followed by the resources of the maintenance, so that a plan shows them.
   * That plan must not be applied: it has neither their gates nor the drains.
   */
  public PhaseList addPreview(PhaseList phaseList) {
    List<Phase> phases = new ArrayList<>(phaseList.phases());
    for (Task task : all().flatMap(each -> each.tasks().stream()).toList()) {
      var resources = new LinkedHashMap<>(task.phase().resourcesByHost());
      resources.keySet().retainAll(context.scope().changeableHosts());
      phases.add(task.phase().with(resources).withGates(List.of()).withSteps(List.of()));
    }
    return new PhaseList(phases);
  }

  /** Plans everything that the run may change, with the preview. */
  public ClusterPlan planWithPreview() {
    return new Planner(context).plan(addPreview(PhaseList.of(context, planContext)), planContext);
  }

  /** Returns what cannot be taken back afterwards, each sentence after a space. */
  public String consequences() {
    return all()
        .flatMap(each -> Stream.ofNullable(each.consequence()))
        .map(sentence -> " " + sentence)
        .collect(Collectors.joining());
  }

  /** Reports what would be done. Changes nothing. */
  public void report() {
    pending.forEach((component, own) -> own.forEach(each -> note(component, each)));
  }

  /**
   * Checks that the run may change all hosts of the maintenance.
   *
   * @throws InvalidInputException if --limit excludes one
   */
  public void requireAllHosts() {
    for (Stage each : all().toList()) {
      if (!context.scope().changeableHosts().containsAll(each.hosts())) {
        throw new InvalidInputException(
            "--limit",
            each.text(),
            "Run the command without --limit: these hosts change in order.");
      }
    }
  }

  /**
   * Performs the maintenance.
   *
   * @throws RunAbortedException if the run stopped early; the reason has been reported
   */
  public void apply() {
    pending.forEach(
        (component, own) -> {
          ClusterPlan earlier = new Planner(context).plan(phasesBefore(component), planContext);
          if (earlier.hasDrift()) {
            apply(earlier);
          }
          for (Stage each : own) {
            note(component, each);
            each.tasks().forEach(this::apply);
          }
        });
  }

  private PhaseList phasesBefore(String component) {
    RunInputs inputs = context.runInputs();
    return new PhaseList(
        PhaseList.of(context, planContext).phases().stream()
            .takeWhile(phase -> !phase.component().equals(component))
            .filter(
                phase ->
                    ClusteredComponent.clusterOf(
                            inputs.components().get(phase.component()), inputs.inventory())
                        == null)
            .toList());
  }

  private void apply(Task task) {
    ClusterPlan plan = new Planner(context).plan(new PhaseList(List.of(task.phase())), planContext);
    GateRunner gateRunner = context.gateRunner(plan.phaseList());
    gateRunner.requireOpen(task.gatesBefore());
    String host = task.drainedHost();
    if (host == null) {
      apply(plan);
    } else {
      applyDrained(plan, host, gateRunner);
    }
  }

  private void apply(ClusterPlan plan) {
    try {
      new PhaseScheduler(context, context.gateRunner(plan.phaseList())).apply(plan);
    } finally {
      // More work follows for every host.
      context.hostOutcomes().markIncomplete(planContext.facts().keySet());
    }
    context.cancellation().throwIfCancelled();
  }

  /** Without drift, only the end of an interrupted drain is left to do. */
  private void applyDrained(ClusterPlan plan, String host, GateRunner gateRunner) {
    ComponentHooks hooks = new ComponentHooks(context, planContext);
    List<HostDrain> drains = hooks.drains(host);
    if (plan.hasDrift()) {
      gateRunner.requireOpen(hooks.gatesBefore(host));
    }
    boolean isDrained = true;
    try {
      if (plan.hasDrift() && !drains.stream().allMatch(each -> gateRunner.attempt(each.begin()))) {
        isDrained = !drains.stream().allMatch(each -> gateRunner.attempt(each.cancel()));
        throw context.refuse(
            host,
            "maintenance stopped",
            "it could not be drained",
            "Fix what keeps its pods from moving, then run the same command again.");
      }
      apply(plan);
      for (HostDrain drain : drains) {
        gateRunner.requireOpen(drain.gatesAfter());
        gateRunner.run(List.of(drain.end()));
      }
    } catch (RunAbortedException | SessionException e) {
      if (isDrained) {
        String text = "not finished: it may still be drained. The same command continues here";
        context.runInputs().events().add(new Event.Note(host, "", text));
      }
      throw e;
    }
  }

  private void note(String component, Stage maintenance) {
    context.runInputs().events().add(new Event.Note(null, component, maintenance.text()));
  }
}
