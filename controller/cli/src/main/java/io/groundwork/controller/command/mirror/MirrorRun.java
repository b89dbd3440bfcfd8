package io.groundwork.controller.command.mirror;

import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.kafkaconnect.cluster.Workers;
import io.groundwork.controller.component.kafkaconnect.mirrors.ListedMirror;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.apply.StageRunner;
import io.groundwork.controller.engine.facts.Access;
import io.groundwork.controller.engine.facts.ClusterReader;
import io.groundwork.controller.engine.plan.PhaseList;
import io.groundwork.controller.engine.plan.Planner;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Format;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.report.RunAbortedException;
import io.groundwork.inventory.Inventory;
import java.io.IOException;
import java.util.List;

/** What the commands for one mirror share: the connected hosts, and how they apply and report. */
record MirrorRun(RunContext context, PlanContext hosts, String name) {
  /**
   * Connects. Hosts that are away do not stop the command, because a fail-over cannot wait for
   * them.
   */
  static MirrorRun connect(RunContext context, String name, boolean dryRun) {
    Inventory inventory = context.runInputs().inventory();
    if (!context.changeableHosts().containsAll(inventory.hosts().keySet())
        || !context.selectedComponents().containsAll(context.runInputs().components().keySet())) {
      throw new InvalidInputException(
          "--limit and --only",
          "not supported for a mirror, which belongs to the whole cluster",
          "Run the command without these options.");
    }

    return new MirrorRun(
        context, new ClusterReader(context).read(dryRun ? Access.VERIFY : Access.CHANGE), name);
  }

  static InvalidInputException unknown(Inventory inventory, String name, String why) {
    List<String> listed = ListedMirror.all(inventory).stream().map(ListedMirror::name).toList();
    return new InvalidInputException(
        "mirror " + name,
        why,
        listed.isEmpty()
            ? "Use the inventory of the cluster that receives the mirror."
            : "The inventory has: " + Format.shortList(listed) + ".");
  }

  Workers workers() {
    if (hosts.inventory().with(Worker.NAME).isEmpty()) {
      throw unknown(hosts.inventory(), name, "no host has the role " + Worker.NAME);
    }
    return Workers.of(hosts)
        .filter(workers -> !workers.running().isEmpty())
        .orElseThrow(() ->
            refuse(
                "no worker runs, or no broker can be reached",
                "Run 'groundwork start' or 'groundwork install', then run the command again."));
  }

  /** Applies phases without resources. More may follow. */
  void apply(Phase... phases) {
    new StageRunner(context)
        .apply(new Planner(context).plan(new PhaseList(List.of(phases)), hosts));
  }

  RunAbortedException refuse(String why, String next) {
    return context.refuse(null, "mirror " + name, why, next);
  }

  RunAbortedException unanswered(IOException cause) {
    context.throwIfCancelled();
    return refuse(
        String.valueOf(cause.getMessage()),
        "Check the clusters with 'groundwork status', then run the command again.");
  }

  void note(String text) {
    context.note(null, Worker.NAME, text);
  }

  /** Reports the change like that of a resource. */
  void report(String phase, boolean dryRun, String seen, String wanted) {
    context.report(
        new Event.ResourceDone(
            workers().queried().name(),
            Worker.NAME,
            phase,
            "mirror " + name,
            dryRun ? Event.Outcome.WOULD_CHANGE : Event.Outcome.CHANGED,
            List.of(new Difference("state", seen, wanted)),
            0,
            null));
  }

  void markComplete() {
    hosts.facts().keySet().forEach(context.hostOutcomes()::markComplete);
  }
}
