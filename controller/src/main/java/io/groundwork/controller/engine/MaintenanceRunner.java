package io.groundwork.controller.engine;

import io.groundwork.controller.component.ClusteredComponent;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Stage;
import io.groundwork.controller.component.Stage.Task;
import io.groundwork.controller.engine.Cancellation.RunAbortedException;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.InvalidInputException;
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
      DrainRunner.around(
          new ComponentHooks(context, planContext),
          gateRunner,
          host,
          plan.hasDrift(),
          () -> apply(plan));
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

  private void note(String component, Stage maintenance) {
    context.runInputs().events().add(new Event.Note(null, component, maintenance.text()));
  }
}
