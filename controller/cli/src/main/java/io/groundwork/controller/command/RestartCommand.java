package io.groundwork.controller.command;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Service;
import io.groundwork.agent.resource.Service.ServiceRestarted;
import io.groundwork.controller.command.connector.ResetOffsetsOperation;
import io.groundwork.controller.command.connector.RestartConnectorOperation;
import io.groundwork.controller.command.execution.TerminalPrompt;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.accounts.UsersLogIn;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.logins.ClusterLogins;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.apply.StageRunner;
import io.groundwork.controller.engine.facts.Access;
import io.groundwork.controller.engine.facts.ChangeableHosts.Absence;
import io.groundwork.controller.engine.facts.ClusterReader;
import io.groundwork.controller.engine.facts.ClusterReading;
import io.groundwork.controller.engine.gate.GateRunner;
import io.groundwork.controller.engine.gate.LiveCheckRunner;
import io.groundwork.controller.engine.plan.ClusterPlan;
import io.groundwork.controller.engine.plan.PlanEffects;
import io.groundwork.controller.engine.plan.PlanOverview;
import io.groundwork.controller.engine.review.ChangeReview;
import io.groundwork.controller.engine.review.ChangingCommand;
import io.groundwork.controller.engine.review.IntendedChange;
import io.groundwork.controller.engine.review.IntendedChange.OfServices;
import io.groundwork.controller.engine.review.ReviewedChange;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.report.ReportFactory.CommandKind;
import io.groundwork.controller.report.RunAbortedException;
import io.groundwork.controller.session.SessionException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Restarts the services of the clusters, one member at a time, with the same gates as install.
 * Starts stopped members first. Changes no files.
 */
@Command(
    name = "restart",
    description = {
      "Restarts the services, one member at a time.",
      "",
      "These are Kafka, its controllers, ZooKeeper and Connect.",
      "",
      "Restarts a member only while the others keep the cluster available, and the leader or"
          + " active controller last. Starts stopped services first. Changes no files."
          + " With kafka.restart: rack, the brokers of a rack restart together if their replicas allow it.",
      "",
      "With --connector: restarts only that connector of Kafka Connect and its failed tasks, and waits until they run."
          + " With --reset-offsets, the connector starts over, and repeats all its messages."
    },
    footer = {
      "",
      "Examples:",
      "  groundwork restart -i hosts.yaml --dry-run",
      "  groundwork restart -i hosts.yaml",
      "  groundwork restart -i hosts.yaml --only kafka",
      "  groundwork restart -i hosts.yaml --limit node2",
      "  groundwork restart -i hosts.yaml --connector shop",
      "  groundwork restart -i hosts.yaml --connector shop --reset-offsets"
    })
public final class RestartCommand extends HostCommand {
  @Option(
      names = "--dry-run",
      description = "Show which members would restart, and in which order. Changes nothing.")
  private boolean dryRun;

  @Option(
      names = "--yes",
      description =
          "Do not ask before --reset-offsets, if a member is hung, or if the hosts know the cluster under another name.")
  private boolean yes;

  @Option(
      names = "--connector",
      paramLabel = "NAME",
      description = "Restart this connector and its failed tasks, and no service.")
  private @Nullable String connector;

  @Option(
      names = "--reset-offsets",
      description = "With --connector: delete its offsets, so that it starts over.")
  private boolean resetOffsets;

  @Override
  CommandKind kind() {
    return dryRun ? CommandKind.PLAN_OVERVIEW : CommandKind.RESTART;
  }

  private static final int SYSTEMD_MILLIS = 10_000;

  @Override
  public void run(RunContext context) {
    if (resetOffsets) {
      if (connector == null) {
        throw new InvalidInputException(
            "--reset-offsets",
            "it needs the name of a connector",
            "Add --connector NAME. For a consumer group, use 'groundwork kafka consumer-groups'.");
      }
      new ResetOffsetsOperation(connector, dryRun, TerminalPrompt.consent(yes)).run(context);
      return;
    }
    if (connector != null) {
      new RestartConnectorOperation(connector, dryRun, consentAtTerminal(yes)).run(context);
      return;
    }
    PodNote.add(context);
    ClusterReading cluster =
        new ClusterReader(context)
            .forChange(dryRun ? Access.READ : Access.CHANGE, Absence.PLANNED_CHANGE);
    ChangeReview review = new ChangeReview(context, ChangingCommand.RESTART);
    ReviewedChange<IntendedChange> reviewed =
        cluster.observe(hosts -> review.require(hosts, fit -> plan(context, fit)));
    IntendedChange change = reviewed.change();
    ClusterPlan plan = change.plan();
    if (dryRun) {
      show(context, plan);
      return;
    }
    reviewed.confirm(consentAtTerminal(yes));
    GateRunner gateRunner = new GateRunner(context, change.inventoryPlan().phaseList());
    List<Gate> logins = logins(context, plan);
    new StageRunner(context, gateRunner).finish(plan);
    requireOpen(context, gateRunner, logins);
    new LiveCheckRunner(context).checkAfterChange(plan);
    new EndpointReport(context).report(plan.planContext());
  }

  /** Returns the gates that log in at the brokers which restart. */
  private static List<Gate> logins(RunContext context, ClusterPlan plan) {
    if (plan.drifted(Broker.NAME).isEmpty()) {
      return List.of();
    }
    PlanContext hosts = plan.planContext();
    List<Gate> gates = new ArrayList<>(UsersLogIn.afterRestart(hosts, context.sessionPool()));
    ClusterLogins.of(hosts)
        .flatMap(ClusterLogins::phase)
        .ifPresent(all -> gates.addAll(all.gates()));
    gates.removeIf(gate -> !context.changeableHosts().contains(gate.host()));
    return gates;
  }

  private static void requireOpen(RunContext context, GateRunner gateRunner, List<Gate> logins) {
    Set<Gate> closed = gateRunner.findClosedGates(logins).keySet();
    if (!closed.isEmpty()) {
      context
          .hostOutcomes()
          .markIncomplete(closed.stream().map(Gate::host).collect(Collectors.toSet()));
      throw new RunAbortedException("a login fails after the restart");
    }
  }

  private static void show(RunContext context, ClusterPlan plan) {
    PlanEffects planEffects = new PlanEffects(plan, context.sessionPool(), Map.of());
    new PlanOverview(plan, planEffects, RestartTimes.of(context))
        .report(context.runInputs().events());
    for (Phase phase : plan.phaseList().phases()) {
      phase
          .resourcesByHost()
          .keySet()
          .forEach(host -> ClusterPlan.reportServices(context, phase, host));
    }
  }

  private static IntendedChange plan(RunContext context, PlanContext planContext) {
    return OfServices.of(context, planContext, (host, service) -> renewed(context, host, service));
  }

  /**
   * Returns a resource that requires a process other than the one running now, so that each service
   * restarts exactly once, whenever its host is reached.
   */
  private static Resource renewed(RunContext context, String host, Service service) {
    if (service.hung() != null) {
      return service; // It starts with the stopped ones.
    }
    QueryResult<Answer.Numeric> pid =
        context.sessionPool().ask(host, new NodeQuery.MainProcess(service.unit(), SYSTEMD_MILLIS));
    if (pid.isAnswered()) {
      return new ServiceRestarted(service.unit(), (int) pid.answer().value());
    }
    throw new SessionException(
        host,
        "cannot determine the service's main process",
        pid.why(),
        "Check whether the host is overloaded, then run this command again.");
  }
}
