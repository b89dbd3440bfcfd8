package io.groundwork.controller.command.connector;

import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.agent.query.ConnectorState;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.kafkaconnect.connectors.ClusterConnectors;
import io.groundwork.controller.component.kafkaconnect.connectors.NamedConnector;
import io.groundwork.controller.component.kafkaconnect.connectors.OffsetReset;
import io.groundwork.controller.engine.Operation;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.UserConsent;
import io.groundwork.controller.engine.facts.Access;
import io.groundwork.controller.engine.facts.ClusterReader;
import io.groundwork.controller.engine.gate.GateRunner;
import io.groundwork.controller.engine.review.ChangeReview;
import io.groundwork.controller.engine.review.ChangingCommand;
import io.groundwork.controller.engine.review.IntendedChange;
import io.groundwork.controller.engine.review.ReviewedChange;
import io.groundwork.controller.engine.review.Target;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Event.Outcome;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.report.Issue;
import io.groundwork.controller.report.RunAbortedException;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/**
 * Lets a connector start over: stops it, deletes its offsets, and resumes it. It is also resumed if
 * the deletion fails. After an interruption it stays stopped, until this command is repeated.
 */
public record ResetOffsetsOperation(String name, boolean dryRun, UserConsent consent)
    implements Operation {

  @Override
  public void run(RunContext context) {
    String mirror = MirrorSelection.ofConnector(name).orElse(null);
    if (mirror != null) {
      throw new InvalidInputException(
          "--connector " + name,
          "it is a part of the mirror "
              + mirror
              + ", which would copy every message twice, and could no longer translate consumer offsets",
          "To restart it, leave out --reset-offsets. To end the mirror, run 'groundwork remove --mirror "
              + mirror
              + "'.");
    }
    PlanContext planContext =
        new ClusterReader(context).read(dryRun ? Access.VERIFY : Access.CHANGE);
    ReviewedChange<?> reviewed =
        new ChangeReview(
                context,
                ChangingCommand.REMOVE_CONNECTOR,
                new Target(context.changeableHosts(), Set.of(Worker.NAME), false))
            .require(planContext, hosts -> new IntendedChange.InCluster(hosts, true));
    ConnectorLookup lookup = new ConnectorLookup(context, name);
    ClusterConnectors cluster = lookup.read(lookup.workers(planContext));
    ConnectorState before = cluster.byName().get(name);
    if (before == null) {
      throw lookup.unknown(cluster);
    }
    lookup.note("connector " + name + ": " + before.describe());
    OffsetReset reset = new OffsetReset(name, before, planContext.inventory());
    requireStartAtOldest(context, reset);
    NamedConnector connector = new NamedConnector(cluster, name);
    List<String> question;
    try {
      question = reset.consequences(connector.offsets(context.sessionPool()));
    } catch (IOException e) {
      throw lookup.unanswered(e);
    }
    if (dryRun) {
      question.forEach(lookup::note);
    } else {
      reviewed.confirm(consent, question);
      context.hostOutcomes().markChanged(cluster.host());
      startOver(context, connector, reset);
    }
    lookup.report(
        cluster,
        "Restart",
        dryRun ? Outcome.WOULD_CHANGE : Outcome.CHANGED,
        "at its offsets",
        "started over");
    planContext.facts().keySet().forEach(context.hostOutcomes()::markComplete);
  }

  private void requireStartAtOldest(RunContext context, OffsetReset reset) {
    String setting = reset.otherStart().orElse(null);
    if (setting != null) {
      throw context.refuse(
          null,
          "connector " + name + " would not start over",
          setting + ", so without offsets it can skip messages that it has not delivered",
          "Set "
              + OffsetReset.START
              + ": earliest in its properties, run 'groundwork install', and then this command.");
    }
  }

  private void startOver(RunContext context, NamedConnector connector, OffsetReset reset) {
    GateRunner gates = new GateRunner(context);
    boolean isReset =
        gates.attempt(connector.setState(ConnectorState.Target.STOPPED))
            && gates.attempt(connector.await(ConnectorState.Target.STOPPED, false))
            && gates.attempt(connector.deleteOffsets());
    if (!isReset) {
      context.report(resetFailed(reset));
    }
    gates.run(
        List.of(
            connector.setState(reset.target()),
            connector.await(reset.target(), !reset.state().tasks().isEmpty())));
    if (!isReset) {
      throw new RunAbortedException("the offsets were not reset");
    }
  }

  private Event.Failed resetFailed(OffsetReset reset) {
    return new Issue(
            "the offsets of connector " + name + " were not reset",
            reset.isSink()
                ? "Connect must delete its consumer group, which needs the ACL for that, and a group without other members"
                : "Connect has not confirmed their deletion, which a connector's class may refuse",
            (reset.isSink()
                    ? "Run 'groundwork install', which grants that ACL to a listed sink. "
                    : "")
                + "Read the cause in 'groundwork logs --only kafka-connect', then run this command again.")
        .failure(null);
  }
}
