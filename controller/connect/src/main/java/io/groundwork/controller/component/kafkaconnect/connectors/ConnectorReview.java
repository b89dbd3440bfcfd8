package io.groundwork.controller.component.kafkaconnect.connectors;

import io.groundwork.agent.query.ConnectAnswer;
import io.groundwork.agent.query.ConnectAnswer.Plugin;
import io.groundwork.agent.query.ConnectQuery;
import io.groundwork.agent.query.ConnectorState;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.resource.KafkaConnector;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.kafkaconnect.checklist.ConnectChecklist;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.kafkaconnect.cluster.Workers;
import io.groundwork.controller.component.kafkaconnect.plugins.UsedClass;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Format;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Checks the changes of connectors before anything stops. */
public final class ConnectorReview {
  private static final int LIST_MILLIS = 10_000;
  private static final int VALIDATE_MILLIS = 60_000;
  private static final Pattern MISSING_CLASS =
      Pattern.compile("(?i)class .*could not be found|failed to (find any|load) class");

  private final Connectors connectors;
  private final Workers workers;
  private final NodeQueries nodeQueries;
  private final Findings findings;

  public ConnectorReview(Connectors connectors, NodeQueries nodeQueries, Findings findings) {
    this.connectors = connectors;
    this.workers = connectors.workers();
    this.nodeQueries = nodeQueries;
    this.findings = findings;
  }

  /**
   * Lets a running worker validate each connector whose settings or secrets change.
   *
   * @param changesPlugins whether the workers get other classes in this run, so that they cannot
   *     say which ones exist
   */
  public void checkChanges(Map<Resource, Drift> drifted, boolean changesPlugins) {
    List<PlannedConnector> changed =
        connectors.all().stream()
            .filter(each -> changesSettings(each, drifted) || changesSecrets(each, drifted))
            .toList();
    if (drifted.values().stream().anyMatch(Drift::needsRestart)) {
      ClusterConnectors.ifAnswering(workers, nodeQueries)
          .ifPresent(cluster -> checkRestartable(cluster, changed));
    }
    changed.forEach(each -> checkSecretsArrive(each, drifted));
    nameResumed(drifted);
    Optional<ClusterConnectors> cluster =
        changed.isEmpty() ? Optional.empty() : ClusterConnectors.ifAnswering(workers, nodeQueries);
    Optional<List<String>> classes = cluster.flatMap(this::classes);
    for (PlannedConnector each : changed) {
      WantedConnector wanted = each.wanted();
      UsedClass used = new UsedClass(wanted.toString(), ConnectorState.CLASS, wanted.className());
      if (classes.isEmpty()) {
        postpone(wanted, "no worker answers yet");
      } else if (classes.get().stream().anyMatch(used::means)) {
        validate(each, cluster.orElseThrow(), changesPlugins);
      } else if (changesPlugins) {
        postpone(wanted, "its plug-in is not installed yet");
      } else {
        findings.add(
            Finding.error(
                null,
                ConnectChecklist.CONNECTOR_CLASS,
                wanted + ": the class " + wanted.className() + " is unknown",
                "no plug-in of the workers has it",
                hint(used, classes.get())));
      }
    }
  }

  private void nameResumed(Map<Resource, Drift> drifted) {
    if (drifted.entrySet().stream()
        .anyMatch(each ->
            each.getKey() instanceof KafkaConnector && each.getValue().has(KafkaConnector.STATE))) {
      ClusterConnectors.ifAnswering(workers, nodeQueries)
          .ifPresent(cluster ->
              connectors
                  .all()
                  .forEach(
                      each -> each.wanted().resumption(cluster.byName()).ifPresent(findings::add)));
    }
  }

  /** A running task lives on its open connections, so only its next start meets a refusal. */
  private void checkRestartable(ClusterConnectors cluster, List<PlannedConnector> changed) {
    for (PlannedConnector each : connectors.all()) {
      ConnectorState state = cluster.byName().get(each.wanted().name());
      if (!changed.contains(each)
          && state != null
          && state.hasReached(ConnectorState.Target.RUNNING, true)) {
        QueryResult<ConnectAnswer.Validation> verdict = verdict(each, cluster);
        if (verdict.matches(answer -> !answer.errors().isEmpty())) {
          findings.add(
              Finding.warning(
                  null,
                  ConnectChecklist.CONNECTOR_SETTINGS,
                  each.wanted() + " runs, but may fail when its worker restarts",
                  verdict.answer().objections(each.stored()).get(0),
                  "First correct " + each.wanted().place() + ", or the system that it names."));
        }
      }
    }
  }

  private QueryResult<ConnectAnswer.Validation> verdict(
      PlannedConnector planned, ClusterConnectors cluster) {
    return nodeQueries.ask(
        cluster.host(),
        new ConnectQuery.Validate(cluster.port(), planned.clear(), VALIDATE_MILLIS));
  }

  private static String hint(UsedClass used, List<String> classes) {
    String nearest = used.nearest(classes);
    return nearest != null
        ? "Did you mean " + nearest + "?"
        : "Add its plug-in to kafka-connect.plugins, or use one of: "
            + String.join(", ", new TreeSet<>(classes))
            + ".";
  }

  private static boolean changesSettings(PlannedConnector planned, Map<Resource, Drift> drifted) {
    return drifted.entrySet().stream()
        .filter(each ->
            each.getKey() instanceof KafkaConnector resource
                && resource.name().equals(planned.wanted().name()))
        .flatMap(each -> each.getValue().differences().stream())
        .anyMatch(each -> !each.what().equals(KafkaConnector.STATE));
  }

  /** With --limit, a plan can have the files without the connector. */
  private boolean changesSecrets(PlannedConnector planned, Map<Resource, Drift> drifted) {
    return workers.running().stream()
        .filter(planned::lacksSecrets)
        .anyMatch(each -> planned.file(each).filter(drifted::containsKey).isPresent());
  }

  private void checkSecretsArrive(PlannedConnector planned, Map<Resource, Drift> drifted) {
    List<String> omitted =
        workers.running().stream()
            .filter(planned::lacksSecrets)
            .filter(each -> planned.file(each).filter(drifted::containsKey).isEmpty())
            .map(Worker::name)
            .toList();
    if (!omitted.isEmpty()) {
      findings.add(
          Finding.error(
              null,
              ConnectChecklist.CONNECTOR_SECRETS,
              planned.wanted()
                  + " has new secrets, and --limit leaves out "
                  + Format.shortList(omitted),
              "its tasks would fail on a worker that lacks them",
              "Include all workers in --limit."));
    }
    List<String> away =
        workers.all().stream()
            .filter(each -> !workers.reachable().contains(each))
            .map(Worker::name)
            .toList();
    if (!away.isEmpty() && workers.running().stream().anyMatch(planned::lacksSecrets)) {
      findings.add(
          Finding.warning(
              null,
              ConnectChecklist.CONNECTOR_SECRETS,
              planned.wanted() + " has new secrets, which cannot reach " + Format.shortList(away),
              "a worker that returns gets tasks at once, and they would fail there",
              "Run install again as soon as it is back; the connector then restarts."));
    }
  }

  private Optional<List<String>> classes(ClusterConnectors cluster) {
    return nodeQueries
        .ask(cluster.host(), new ConnectQuery.Plugins(cluster.port(), LIST_MILLIS))
        .map(ConnectAnswer.Plugins::all)
        .map(all -> all.stream().filter(Plugin::isConnector).map(Plugin::className).toList())
        .optional();
  }

  private void validate(
      PlannedConnector planned, ClusterConnectors cluster, boolean changesPlugins) {
    WantedConnector wanted = planned.wanted();
    QueryResult<ConnectAnswer.Validation> verdict = verdict(planned, cluster);
    if (!verdict.isAnswered()) {
      findings.add(
          Finding.error(
              null,
              ConnectChecklist.CONNECTOR_SETTINGS,
              wanted + ": its class has not finished the validation",
              verdict.why(),
              "Check that "
                  + cluster.host()
                  + " reaches the systems that "
                  + wanted.place()
                  + " names."));
      return;
    }
    List<String> objections = verdict.answer().objections(planned.stored());
    if (objections.isEmpty()) {
      findings.addNote(wanted + ": validated by its plug-in");
    } else if (changesPlugins && objections.stream().anyMatch(MISSING_CLASS.asPredicate())) {
      postpone(wanted, "it needs a class that is not installed yet");
    } else {
      String next =
          "Correct "
              + wanted.place()
              + ", or the system that it names."
              + (changesPlugins
                  ? " If only the new plug-in accepts this, install that first."
                  : "");
      objections.forEach(why ->
          findings.add(
              Finding.error(
                  null, ConnectChecklist.CONNECTOR_SETTINGS, wanted + " is not valid", why, next)));
    }
  }

  private void postpone(WantedConnector wanted, String why) {
    findings.addNote(wanted + ": will be validated after the workers have started, because " + why);
  }
}
