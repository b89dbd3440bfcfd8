package io.groundwork.controller.command.connector;

import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.kafkaconnect.cluster.Workers;
import io.groundwork.controller.component.kafkaconnect.connectors.ClusterConnectors;
import io.groundwork.controller.component.kafkaconnect.connectors.WantedConnector;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Event.Outcome;
import io.groundwork.controller.report.Format;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.report.RunAbortedException;
import io.groundwork.inventory.bind.DidYouMean;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Finds the connector that {@code --connector} names. */
record ConnectorLookup(RunContext context, String name) {

  Workers workers(PlanContext planContext) {
    if (!context.changeableHosts().containsAll(planContext.facts().keySet())
        || !context.selectedComponents().containsAll(context.runInputs().components().keySet())) {
      throw new InvalidInputException(
          "--limit and --only",
          "not supported with --connector, because a connector belongs to all workers",
          "Run the command without these options.");
    }
    if (planContext.inventory().with(Worker.NAME).isEmpty()) {
      throw invalid("no host has the role " + Worker.NAME, "Use the inventory of the workers.");
    }
    return Workers.of(planContext)
        .orElseThrow(() -> new RunAbortedException("the workers or the brokers cannot be reached"));
  }

  ClusterConnectors read(Workers workers) {
    try {
      return ClusterConnectors.read(workers, context.sessionPool());
    } catch (IOException e) {
      throw unanswered(e);
    }
  }

  RunAbortedException unanswered(IOException cause) {
    return context.refuse(
        null,
        "connector " + name + " cannot be read",
        String.valueOf(cause.getMessage()),
        "Check the workers with 'groundwork status', then run the command again.");
  }

  /** Returns its entry in the inventory; empty if it has none. */
  Optional<WantedConnector> listed() {
    return WantedConnector.listed(context.runInputs().inventory()).stream()
        .filter(each -> each.name().equals(name))
        .findFirst();
  }

  InvalidInputException unknown(ClusterConnectors cluster) {
    List<String> all = cluster.byName().keySet().stream().sorted().toList();
    String similar = DidYouMean.suggest(name, all);
    String next;
    if (listed().isPresent()) {
      next = "Run 'groundwork install' to create it.";
    } else if (similar != null) {
      next = "Did you mean " + similar + "?";
    } else {
      next = all.isEmpty() ? "It has none." : "It has: " + Format.shortList(all) + ".";
    }
    return invalid("the cluster has no such connector", next);
  }

  private InvalidInputException invalid(String why, String next) {
    return new InvalidInputException("--connector " + name, why, next);
  }

  void note(String text) {
    context.note(null, Worker.NAME, text);
  }

  /** Reports the change like that of a resource. */
  void report(
      ClusterConnectors cluster, String phase, Outcome outcome, String seen, String wanted) {
    context.report(
        new Event.ResourceDone(
            cluster.host(),
            Worker.NAME,
            phase,
            "connector " + name,
            outcome,
            List.of(new Difference("connector", seen, wanted)),
            0,
            null));
  }
}
