package io.groundwork.controller.command;

import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Service.ServiceStopped;
import io.groundwork.controller.component.ClusteredComponent;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.RollingRestartPolicy;
import io.groundwork.controller.engine.Cancellation.RunAbortedException;
import io.groundwork.controller.engine.ClusterPlan;
import io.groundwork.controller.engine.GateRunner;
import io.groundwork.controller.engine.HostExecutor;
import io.groundwork.controller.engine.PhaseList;
import io.groundwork.controller.engine.PhaseList.HostPhase;
import io.groundwork.controller.engine.Planner;
import io.groundwork.controller.engine.Preflight;
import io.groundwork.controller.engine.Preflight.Access;
import io.groundwork.controller.engine.ResourceApplier;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.RunInputs;
import io.groundwork.controller.engine.ServicePhases;
import io.groundwork.controller.engine.review.ChangeReview;
import io.groundwork.controller.engine.review.ChangingCommand;
import io.groundwork.controller.engine.review.IntendedChange;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.controller.report.ReportFactory.CommandKind;
import io.groundwork.inventory.Inventory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Stops the services of the clusters in reverse dependency order. In each cluster the leader or
 * active controller stops last, so that it can take over from the others. Some members may be
 * stopped only while the remaining ones can continue, and no service may be stopped while a running
 * one needs it. Changes no files; the units stay enabled.
 */
@Command(
    name = "stop",
    description = {
      "Shuts down Kafka, then its controllers and ZooKeeper.",
      "",
      "With --limit or --only, stops a part of the cluster, but only if the rest stays available"
          + " and does not need that part. The units stay enabled: they start again at boot, or"
          + " with 'groundwork start'."
    },
    footer = {
      "",
      "Examples:",
      "  groundwork stop -i hosts.yaml --dry-run",
      "  groundwork stop -i hosts.yaml",
      "  groundwork stop -i hosts.yaml --only kafka",
      "  groundwork stop -i hosts.yaml --limit node2"
    })
public final class StopCommand extends HostCommand {
  @Option(
      names = "--dry-run",
      description = "Show what would stop, and in which order. Changes nothing.")
  private boolean dryRun;

  @Option(
      names = "--yes",
      description = "Do not ask if the hosts know the cluster under another name.")
  private boolean yes;

  @Override
  CommandKind kind() {
    return dryRun ? CommandKind.PLAN_OVERVIEW : CommandKind.STOP;
  }

  /**
   * Holds the services of a component, the hosts where they run, and the hosts where they will
   * stop.
   */
  private record ComponentToStop(Phase phase, Set<String> running, Set<String> stopping) {
    boolean stopsEverywhere() {
      return stopping.containsAll(running);
    }
  }

  @Override
  public void run(RunContext context) {
    PodNote.add(context);
    PlanContext planContext =
        new Preflight(context).preparePlanContext(dryRun ? Access.VERIFY : Access.CHANGE);
    ChangeReview review = new ChangeReview(context, ChangingCommand.STOP);
    ClusterPlan plan = review.require(planContext, hosts -> plan(context, hosts)).plan();
    List<ComponentToStop> parts = parts(context, plan);
    for (ComponentToStop componentToStop : parts) {
      requireNotNeeded(context, componentToStop, parts);
    }
    GateRunner gateRunner = context.gateRunner(PhaseList.of(context, planContext));
    for (ComponentToStop componentToStop : parts) {
      if (!componentToStop.stopsEverywhere()) {
        gateRunner
            .withShortTimeouts()
            .requireOpen(
                component(context, componentToStop)
                    .stopGates(planContext, componentToStop.stopping()));
      }
    }
    if (!dryRun) {
      review.confirm(consentAtTerminal(yes));
    }
    context.cancellation().onCancel(context.sessionPool()::stopGracefully);
    for (ComponentToStop componentToStop : parts) {
      stop(context, componentToStop, planContext, gateRunner);
    }
    if (!dryRun) {
      planContext.facts().keySet().forEach(context.hostOutcomes()::markComplete);
    }
  }

  /** Plans the stop of all services, to find those that run. */
  private static IntendedChange plan(RunContext context, PlanContext planContext) {
    RunInputs runInputs = context.runInputs();
    PhaseList all =
        PhaseList.of(
            runInputs.playbook(),
            runInputs.components(),
            planContext,
            planContext.facts().keySet(),
            runInputs.components().keySet());
    PhaseList resting =
        ServicePhases.of(all, (host, service) -> new ServiceStopped(service.unit()));
    ClusterPlan plan = new Planner(context).plan(resting, planContext);
    return () -> plan;
  }

  /** Returns the components in the order of stopping, which is the playbook's order reversed. */
  private static List<ComponentToStop> parts(RunContext context, ClusterPlan plan) {
    List<ComponentToStop> parts = new ArrayList<>();
    for (Phase phase : plan.phaseList().phases()) {
      Set<String> running = running(plan, phase);
      Set<String> going = new TreeSet<>(running);
      going.retainAll(
          context.scope().selectedComponents().contains(phase.component())
              ? context.scope().changeableHosts()
              : Set.of());
      parts.add(new ComponentToStop(phase, running, going));
    }
    Collections.reverse(parts);
    return parts;
  }

  private static Set<String> running(ClusterPlan plan, Phase phase) {
    return plan.itemsByHost().values().stream()
        .flatMap(List::stream)
        .filter(item -> item.hostPhase().phase() == phase && item.hasDrift())
        .map(item -> item.hostPhase().host())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Refuses to stop a component that another running component of the same cluster needs. */
  private static void requireNotNeeded(
      RunContext context, ComponentToStop componentToStop, List<ComponentToStop> parts) {
    if (componentToStop.stopping().isEmpty() || !componentToStop.stopsEverywhere()) {
      return;
    }
    Inventory inventory = context.runInputs().inventory();
    String cluster = Objects.requireNonNull(component(context, componentToStop).cluster(inventory));
    for (ComponentToStop before : parts.subList(0, parts.indexOf(componentToStop))) {
      Set<String> left = new TreeSet<>(before.running());
      left.removeAll(before.stopping());
      if (cluster.equals(component(context, before).cluster(inventory)) && !left.isEmpty()) {
        String other = before.phase().component();
        context
            .runInputs()
            .events()
            .add(
                new Event.Finding(
                    null,
                    "needed",
                    Level.ERROR,
                    other + " runs on " + String.join(", ", left),
                    "it cannot run without " + componentToStop.phase().component(),
                    "Stop it, too. Without --only and --limit, everything is stopped in the"
                        + " right order.",
                    false));
        throw new RunAbortedException(componentToStop.phase().component() + " is still needed");
      }
    }
  }

  private void stop(
      RunContext context,
      ComponentToStop componentToStop,
      PlanContext planContext,
      GateRunner gateRunner) {
    if (componentToStop.stopping().isEmpty()) {
      return;
    }
    RollingRestartPolicy rollingRestartPolicy =
        Objects.requireNonNull(componentToStop.phase().rollingRestartPolicy());
    List<String> order =
        rollingRestartPolicy.restartOrder(
            List.copyOf(componentToStop.stopping()), context.sessionPool());
    List<String> last = rollingRestartPolicy.lastToStop(order);
    List<String> first = order.stream().filter(host -> !last.contains(host)).toList();
    note(context, componentToStop, first, String.join(", ", last));
    if (dryRun) {
      order.forEach(host -> ClusterPlan.reportServices(context, componentToStop.phase(), host));
      return;
    }
    apply(context, componentToStop, first, gateRunner);
    apply(context, componentToStop, last, gateRunner);
    gateRunner.requireOpen(
        component(context, componentToStop).stoppedGates(planContext, componentToStop.stopping()));
  }

  private static void apply(
      RunContext context,
      ComponentToStop componentToStop,
      Collection<String> hosts,
      GateRunner gateRunner) {
    ResourceApplier resourceApplier = new ResourceApplier(context, gateRunner);
    List<CompletableFuture<Void>> ends = new ArrayList<>();
    for (String host : hosts) {
      List<Resource> resources =
          componentToStop.phase().resourcesByHost().getOrDefault(host, List.of());
      Phase stopping =
          new Phase(
              componentToStop.phase().component(),
              "Stop",
              componentToStop.phase().resourcesByHost());
      HostPhase hostPhase = new HostPhase(0, stopping, host, resources);
      ends.add(context.executor().start(() -> resourceApplier.apply(hostPhase)));
    }
    HostExecutor.awaitAll(ends);
  }

  private static void note(
      RunContext context, ComponentToStop componentToStop, List<String> first, String last) {
    String before = first.isEmpty() ? "" : String.join(", ", first) + " first, then on ";
    String text =
        "stops on " + before + last + "; starts again at boot, or with 'groundwork start'";
    context
        .runInputs()
        .events()
        .add(new Event.Note(null, componentToStop.phase().component(), text));
  }

  private static ClusteredComponent component(RunContext context, ComponentToStop componentToStop) {
    Component component = context.runInputs().components().get(componentToStop.phase().component());
    if (component instanceof ClusteredComponent clustered) {
      return clustered;
    }
    throw new IllegalStateException("no cluster of " + componentToStop.phase().component());
  }
}
