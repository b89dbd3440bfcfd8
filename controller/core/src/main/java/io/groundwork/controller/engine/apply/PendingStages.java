package io.groundwork.controller.engine.apply;

import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.component.ClusteredComponent;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Stage;
import io.groundwork.controller.component.Stage.IfLimited;
import io.groundwork.controller.component.Stage.Timing;
import io.groundwork.controller.engine.Playbook.Play;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.gate.GateRunner;
import io.groundwork.controller.engine.plan.ClusterPlan;
import io.groundwork.controller.engine.plan.PhaseList;
import io.groundwork.controller.engine.plan.Planner;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.report.Issue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The stages that follow from the facts, as far as they concern the run. */
public record PendingStages(RunContext context, PlanContext planContext) {
  private static final Issue PENDING =
      new Issue(
          "install must run first",
          "the inventory contains a change of the cluster that takes several steps",
          "Run install, which performs them one by one, then run this command again.");

  /** A stage with the component that asks for it. */
  record Entry(String component, Stage stage) {
    /** Returns the component to show: the one that asks need not take part, or even have hosts. */
    String label() {
      List<String> changed = stage.phases().stream().map(Phase::component).toList();
      return changed.isEmpty() || changed.contains(component) ? component : changed.get(0);
    }
  }

  /** Returns the stages in the order of the playbook. */
  List<Entry> all() {
    List<Entry> all = new ArrayList<>();
    clusters()
        .forEach((name, component) -> {
          List<Stage> own = component.stages(planContext);
          if (isSelected(name)
              || own.stream()
                  .flatMap(stage -> stage.phases().stream())
                  .anyMatch(phase -> isSelected(phase.component()))) {
            own.stream()
                .filter(stage -> concernsRun(name, stage))
                .forEach(stage -> all.add(new Entry(name, stage)));
          }
        });
    return all;
  }

  List<Entry> at(Timing timing) {
    return all().stream().filter(each -> each.stage().timing() == timing).toList();
  }

  private boolean concernsRun(String component, Stage stage) {
    Set<String> changeable = context.scope().changeableHosts();
    if (stage.ifLimited() == IfLimited.POSTPONE) {
      return changeable.containsAll(stage.hosts());
    }
    return stage.timing() == Timing.TRANSITION
        || planContext.hostsWith(component).stream().anyMatch(h -> changeable.contains(h.name()));
  }

  /** Checks whether a cluster must go through intermediate states. */
  public boolean hasTransitions() {
    return !at(Timing.TRANSITION).isEmpty();
  }

  /** Says where clusters stand in a change of several runs, by the name of their component. */
  public Map<String, String> outlooks() {
    Map<String, String> outlooks = new LinkedHashMap<>();
    clusters()
        .forEach((name, component) ->
            outlooks.put(name, isSelected(name) ? component.migrationOutlook(planContext) : null));
    outlooks.values().removeIf(Objects::isNull);
    return outlooks;
  }

  /** Refuses a command that applies all changes at once, if install would need transitions. */
  public List<Event.Failed> refusals() {
    return hasTransitions() ? List.of(PENDING.failure(null)) : List.of();
  }

  /**
   * Does the same before a rebuild, unless the components can take a host back between them.
   *
   * @param own the facts of that host; none if its system was reinstalled
   */
  public void requireRebuildable(Facts own) {
    for (String name : at(Timing.TRANSITION).stream().map(Entry::component).distinct().toList()) {
      Gate gate = Objects.requireNonNull(clusters().get(name)).rebuildGate(planContext, own);
      if (gate == null) {
        throw context.refuse(
            PENDING
                .withNext(
                    PENDING.next()
                        + " If a member has lost its data during a change of TLS, or of a quorum's members or their mode, run groundwork recover.")
                .failure(null));
      }
      if (!new GateRunner(context).findClosedGates(List.of(gate)).isEmpty()) {
        throw context.refuse(
            null,
            "not rebuilt",
            "the cluster is in a change of several steps, see the closed gate above",
            "Nothing was changed. Do what the gate says.");
      }
    }
  }

  /**
   * Checks that the run may change everything that a stage changes.
   *
   * @throws InvalidInputException if --limit or --only excludes a part
   */
  void requireWithinScope(Stage stage) {
    if (!context.scope().changeableHosts().containsAll(stage.hosts())) {
      throw new InvalidInputException(
          "--limit",
          "it excludes hosts of this stage: " + stage.text(),
          "Run the command without --limit: "
              + (stage.tasks().isEmpty()
                  ? "every member must change."
                  : "these hosts change in order."));
    }
    if (!stage.phases().stream().map(Phase::component).allMatch(this::isSelected)) {
      throw new InvalidInputException(
          "--only",
          "it excludes components of this stage: " + stage.text(),
          "Run the command without --only: several components must change together.");
    }
  }

  /**
   * Plans these phases followed by the resources of the tasks, so that the plan shows them. With
   * tasks, that plan must not be applied: it has neither their gates nor the drains.
   */
  ClusterPlan planWithPreview(PhaseList phaseList) {
    List<Phase> phases = new ArrayList<>(phaseList.phases());
    for (Stage.Task task : all().stream().flatMap(each -> each.stage().tasks().stream()).toList()) {
      var resources = new LinkedHashMap<>(task.phase().resourcesByHost());
      resources.keySet().retainAll(context.scope().changeableHosts());
      phases.add(task.phase().with(resources).withGates(List.of()).withSteps(List.of()));
    }
    return new Planner(context).plan(new PhaseList(phases), planContext);
  }

  /** Does the same with the phases of everything that the run may change. */
  public ClusterPlan planWithPreview() {
    return planWithPreview(PhaseList.of(context, planContext).followingJava(planContext));
  }

  /**
   * Returns the phases of a stage, after those of the earlier components that its {@link Timing}
   * names. Later components wait for the final state, so that they change only once.
   */
  List<Phase> withEarlierPhases(Entry entry) {
    Stage stage = entry.stage();
    Set<String> earlier =
        context.runInputs().playbook().plays().stream()
            .map(Play::component)
            .takeWhile(name -> !name.equals(entry.component()))
            .filter(name ->
                cluster(name) == null
                    || (stage.timing() == Timing.TRANSITION && !changesClusterOf(stage, name)))
            .collect(Collectors.toSet());
    List<Phase> phases = new ArrayList<>(PhaseList.of(context, planContext).phases());
    phases.removeIf(phase -> !earlier.contains(phase.component()) && !phase.precedesServices());
    phases.addAll(stage.phases());
    return phases;
  }

  private boolean changesClusterOf(Stage stage, String component) {
    return stage.phases().stream()
        .anyMatch(phase -> Objects.equals(cluster(phase.component()), cluster(component)));
  }

  private @Nullable String cluster(String component) {
    return ClusteredComponent.clusterOf(
        context.runInputs().components().get(component), context.runInputs().inventory());
  }

  private Map<String, ClusteredComponent> clusters() {
    Map<String, ClusteredComponent> clusters = new LinkedHashMap<>();
    for (Play play : context.runInputs().playbook().plays()) {
      if (context.runInputs().components().get(play.component()) instanceof ClusteredComponent c) {
        clusters.put(play.component(), c);
      }
    }
    return clusters;
  }

  private boolean isSelected(String component) {
    return context.scope().selectedComponents().contains(component);
  }
}
