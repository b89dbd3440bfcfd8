package io.groundwork.controller.engine.apply;

import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.LiveStages;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.RunControl;
import io.groundwork.controller.component.RunControl.PlannedPhases;
import io.groundwork.controller.component.Stage.Timing;
import io.groundwork.controller.component.Step;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.facts.ClusterReader;
import io.groundwork.controller.engine.gate.GateRunner;
import io.groundwork.controller.engine.plan.PhaseList;
import io.groundwork.controller.engine.plan.Planner;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.RunAbortedException;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Lets the stages of a component use the engine. */
public record StageControl(RunContext context) implements RunControl {
  @Override
  public NodeQueries nodeQueries() {
    return context.sessionPool();
  }

  @Override
  public OptionalLong copyRate() {
    return context.scope().copyRate();
  }

  @Override
  public long nanos() {
    return context.runInputs().ticker().nanos();
  }

  @Override
  public boolean hasTransitions(PlanContext planContext) {
    return new PendingStages(context, planContext).hasTransitions();
  }

  @Override
  public PlannedPhases plan(PlanContext planContext, List<Phase> phases) {
    RunContext own = context.withInventory(planContext.inventory());
    return new StageRunner.Planned(own, new Planner(own).plan(new PhaseList(phases), planContext));
  }

  @Override
  public void followUp(String component, LiveStages stages, PlanContext present) {
    var _ =
        new StageRunner(context)
            .runLive(new StageList(context, Map.of(component, stages)), Timing.FOLLOW_UP, present);
  }

  @Override
  public void requireOpen(List<Gate> gates) {
    new GateRunner(context).requireOpen(gates);
  }

  @Override
  public void requireOpenNow(List<Gate> gates) {
    new GateRunner(context).withShortTimeouts().requireOpen(gates);
  }

  @Override
  public void run(Step step) {
    new GateRunner(context).run(List.of(step));
  }

  @Override
  public void markChanged(String host) {
    context.hostOutcomes().markChanged(host);
  }

  @Override
  public Set<String> changeableHosts() {
    return context.changeableHosts();
  }

  @Override
  public Set<String> selectedComponents() {
    return context.selectedComponents();
  }

  @Override
  public PlanContext refreshFacts(PlanContext planContext) {
    return new ClusterReader(context).refresh(planContext);
  }

  @Override
  public List<Phase> phases(PlanContext planContext, Set<String> hosts, Set<String> components) {
    return PhaseList.of(context, planContext, hosts, components).phases();
  }

  @Override
  public void throwIfCancelled() {
    context.throwIfCancelled();
  }

  @Override
  public void report(Event event) {
    context.report(event);
  }

  @Override
  public void stopAtError(List<? extends Event> findings) {
    context.stopAtError(findings);
  }

  @Override
  public RunAbortedException refuse(@Nullable String host, String what, String why, String next) {
    return context.refuse(host, what, why, next);
  }
}
