package io.groundwork.controller.engine;

import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.component.ClusteredComponent;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Stage;
import io.groundwork.controller.engine.Cancellation.RunAbortedException;
import io.groundwork.controller.engine.Playbook.Play;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.report.Refusal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Moves a cluster through the intermediate states that its components require. Each state is
 * applied and verified like a run of its own. It includes the components that come earlier in the
 * playbook, and the migrating component in its intermediate state. Later components wait for the
 * final state, so that they change only once. So do earlier ones of the same cluster: they have
 * completed their own steps, and their final state may need that of the migrating component.
 */
public final class MigrationSteps {
  private static final Refusal PENDING =
      new Refusal(
          "install must run first",
          "the inventory contains a change of the cluster that takes several steps",
          "Run install, which performs them one by one, then run this command again.");

  private final RunContext context;
  private final PlanContext planContext;

  public MigrationSteps(RunContext context, PlanContext planContext) {
    this.context = context;
    this.planContext = planContext;
  }

  /** Says where clusters stand in a change of several runs, by the name of their component. */
  public Map<String, String> outlooks() {
    Map<String, String> outlooks = new LinkedHashMap<>();
    context
        .runInputs()
        .components()
        .forEach(
            (name, component) -> {
              String text =
                  isSelected(name) && component instanceof ClusteredComponent clustered
                      ? clustered.migrationOutlook(planContext)
                      : null;
              if (text != null) {
                outlooks.put(name, text);
              }
            });
    return outlooks;
  }

  /** Returns what cannot be taken back after the steps, each sentence after a space. */
  public String consequences() {
    return plays().stream()
        .flatMap(play -> of(play).stream())
        .flatMap(step -> Stream.ofNullable(step.consequence()))
        .map(sentence -> " " + sentence)
        .collect(Collectors.joining());
  }

  /** Reports where the clusters stand, and the steps. Changes nothing. */
  public void report() {
    outlooks()
        .forEach(
            (component, text) ->
                context.runInputs().events().add(new Event.Note(null, component, text)));
    for (Play play : plays()) {
      of(play).forEach(migrationStep -> note(play, migrationStep));
    }
  }

  /** Checks whether any steps are required. */
  public boolean areRequired() {
    return plays().stream().anyMatch(play -> !of(play).isEmpty());
  }

  /** Refuses a command that applies all changes at once, if install would need several steps. */
  public List<Event.Failed> refusals() {
    return areRequired() ? List.of(PENDING.failure(null)) : List.of();
  }

  /**
   * Does the same before a rebuild, unless the components can take a host back between their steps.
   *
   * @param own the facts of that host; none if its system was reinstalled
   * @throws RunAbortedException if one cannot
   */
  public void requireRebuildable(Facts own) {
    for (Play play : plays()) {
      if (context.runInputs().components().get(play.component())
              instanceof ClusteredComponent clustered
          && !of(play).isEmpty()) {
        Gate gate = clustered.rebuildGate(planContext, own);
        if (gate == null) {
          throw refuse();
        }
        if (!context.gateRunner().findClosedGates(List.of(gate)).isEmpty()) {
          throw context.refuse(
              null,
              "not rebuilt",
              "the cluster is in a change of several steps, see the closed gate above",
              "Nothing was changed. Do what the gate says.");
        }
      }
    }
  }

  private RunAbortedException refuse() {
    return context.refuse(PENDING.failure(null));
  }

  /**
   * Applies all steps.
   *
   * @throws InvalidInputException if --limit excludes a host that must change
   * @throws RunAbortedException if the run stopped early
   */
  public void apply(GateRunner gateRunner) {
    plays().forEach(play -> of(play).forEach(this::refuseLimits));
    for (Play play : plays()) {
      for (Stage migrationStep : of(play)) {
        note(play, migrationStep);
        PhaseList phaseList = phases(play, migrationStep);
        ClusterPlan plan = new Planner(context).plan(phaseList, planContext);
        if (plan.hasDrift()) {
          new PhaseScheduler(context, gateRunner).apply(plan);
        }
        // Further steps follow for every host.
        context.hostOutcomes().markIncomplete(planContext.facts().keySet());
        context.cancellation().throwIfCancelled();
      }
    }
  }

  private void refuseLimits(Stage migrationStep) {
    Set<String> change = context.scope().changeableHosts();
    if (!change.containsAll(migrationStep.hosts())) {
      throw new InvalidInputException(
          "--limit",
          migrationStep.text(),
          "Run the command without --limit: every member must change.");
    }
    if (!migrationStep.phases().stream().map(Phase::component).allMatch(this::isSelected)) {
      throw new InvalidInputException(
          "--only",
          migrationStep.text(),
          "Run the command without --only: several components must change together.");
    }
  }

  private PhaseList phases(Play play, Stage migrationStep) {
    List<Phase> phases = new ArrayList<>();
    RunInputs runInputs = context.runInputs();
    PhaseList whole = PhaseList.of(context, planContext);
    Set<String> migrating =
        migrationStep.phases().stream()
            .map(phase -> cluster(phase.component()))
            .flatMap(Optional::stream)
            .collect(Collectors.toSet());
    for (Play each : runInputs.playbook().plays()) {
      if (each.component().equals(play.component())) {
        break;
      }
      if (cluster(each.component()).filter(migrating::contains).isPresent()) {
        continue;
      }
      whole.phases().stream()
          .filter(phase -> phase.component().equals(each.component()))
          .forEach(phases::add);
    }
    phases.addAll(migrationStep.phases());
    return new PhaseList(phases);
  }

  private Optional<String> cluster(String component) {
    RunInputs runInputs = context.runInputs();
    return Optional.ofNullable(
        ClusteredComponent.clusterOf(runInputs.components().get(component), runInputs.inventory()));
  }

  /** Returns the plays whose steps change a selected component. */
  private List<Play> plays() {
    return context.runInputs().playbook().plays().stream()
        .filter(
            play ->
                isSelected(play.component())
                    || of(play).stream()
                        .flatMap(migrationStep -> migrationStep.phases().stream())
                        .anyMatch(phase -> isSelected(phase.component())))
        .toList();
  }

  private boolean isSelected(String component) {
    return context.scope().selectedComponents().contains(component);
  }

  private List<Stage> of(Play play) {
    Component component = context.runInputs().components().get(play.component());
    return component instanceof ClusteredComponent clustered
        ? clustered.stages(planContext).stream()
            .filter(each -> each.timing() == Stage.Timing.TRANSITION)
            .toList()
        : List.of();
  }

  private void note(Play play, Stage migrationStep) {
    context.runInputs().events().add(new Event.Note(null, play.component(), migrationStep.text()));
  }
}
