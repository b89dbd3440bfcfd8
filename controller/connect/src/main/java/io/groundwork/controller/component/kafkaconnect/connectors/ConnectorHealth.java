package io.groundwork.controller.component.kafkaconnect.connectors;

import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.agent.node.ShellWords;
import io.groundwork.agent.query.ConnectorState;
import io.groundwork.agent.query.ConnectorState.Instance;
import io.groundwork.agent.query.ConnectorState.State;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.LiveChecks;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.kafkaconnect.checklist.ConnectChecklist;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.kafkaconnect.cluster.Workers;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.controller.report.Format;
import io.groundwork.controller.report.StatusLine;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Reports what the connectors do, also those that the inventory does not list. */
public final class ConnectorHealth {
  private final Workers workers;
  private final Map<String, WantedConnector> wanted = new TreeMap<>();

  public ConnectorHealth(Workers workers, List<WantedConnector> wanted) {
    this.workers = workers;
    wanted.forEach(each -> this.wanted.put(each.name(), each));
  }

  /**
   * Reports each failure as an error; tasks that have failed for the same cause share one.
   *
   * @return the connectors; none if no worker answers
   */
  public Map<String, ConnectorState> checkWork(NodeQueries nodeQueries, Findings findings) {
    return workers.running().isEmpty() ? Map.of() : checkTasks(nodeQueries, findings);
  }

  /** Does the same, and also asks workers that may have started since the facts were read. */
  public Map<String, ConnectorState> checkTasks(NodeQueries nodeQueries, Findings findings) {
    try {
      Map<String, ConnectorState> all = ClusterConnectors.read(workers, nodeQueries).byName();
      all.forEach((name, state) -> failures(name, state).forEach(findings::add));
      return all;
    } catch (IOException e) {
      if (!workers.running().isEmpty()) {
        findings.add(LiveChecks.noAnswer(null, "the connectors", String.valueOf(e.getMessage())));
      }
      return Map.of();
    }
  }

  private List<Finding> failures(String name, ConnectorState state) {
    Map<String, List<String>> byCause = new TreeMap<>();
    addFailure("the connector itself", state.connector(), byCause);
    for (int id = 0; id < state.tasks().size(); id++) {
      addFailure("task " + id, state.tasks().get(id), byCause);
    }
    List<Finding> failures = new ArrayList<>();
    byCause.forEach((cause, parts) ->
        failures.add(
            Finding.error(
                null,
                ConnectChecklist.CONNECTOR_FAILED,
                "connector " + name + " has failed in " + Format.shortList(parts),
                cause.replaceFirst("\\.$", ""),
                restartAdvice(name))));
    return failures;
  }

  private static String restartAdvice(String name) {
    if (MirrorSelection.ofConnector(name).isPresent()) {
      return "If a copy has refused a message, run 'groundwork install'. Otherwise fix the cause, then run 'groundwork restart --connector "
          + name
          + "'.";
    }
    String word = ShellWords.word(name);
    return word.equals(name)
        ? "Fix the cause, then run 'groundwork restart --connector " + name + "'."
        : "Fix the cause, then run: groundwork restart --connector " + word;
  }

  private void addFailure(String part, Instance instance, Map<String, List<String>> byCause) {
    if (instance.state() == State.FAILED) {
      byCause
          .computeIfAbsent(
              Objects.requireNonNullElse(instance.cause(), "the worker has stored no cause"),
              cause -> new ArrayList<>())
          .add(part + " on " + host(instance));
    }
  }

  private Optional<Worker> worker(Instance instance) {
    return workers.all().stream()
        .filter(each ->
            each.endpoints().stream().anyMatch(at -> at.address().equals(instance.worker())))
        .findFirst();
  }

  private String host(Instance instance) {
    return worker(instance)
        .map(Worker::name)
        .orElse(Objects.requireNonNullElse(instance.worker(), "no worker"));
  }

  /** Returns a line for each connector that {@link #checkWork} does not report. */
  public List<StatusLine> describe(NodeQueries nodeQueries) {
    return ClusterConnectors.ifAnswering(workers, nodeQueries)
        .map(cluster -> lines(cluster.byName()))
        .orElse(List.of());
  }

  private List<StatusLine> lines(Map<String, ConnectorState> present) {
    TreeSet<String> names = new TreeSet<>(present.keySet());
    names.addAll(wanted.keySet());
    names.removeIf(name -> present.containsKey(name) && present.get(name).hasFailure());
    return names.stream().map(name -> line(name, present.get(name))).toList();
  }

  private StatusLine line(String name, @Nullable ConnectorState state) {
    if (state == null) {
      return line(name, Level.ERROR, "missing in the cluster. Run 'groundwork install'.");
    }
    List<Instance> placed =
        state.tasks().stream().filter(task -> task.state() != State.UNASSIGNED).toList();
    List<String> hosts = placed.stream().map(this::host).distinct().sorted().toList();
    String text = state.describe() + (hosts.isEmpty() ? "" : " on " + Format.shortList(hosts));
    WantedConnector listed = wanted.get(name);
    if (placed.stream()
        .flatMap(task -> worker(task).stream())
        .anyMatch(each -> !each.isRunning())) {
      return line(
          name,
          Level.ERROR,
          "last reported as " + text + ", but a worker is down; its tasks are about to move");
    }
    if (state.isRetired()) {
      return line(name, Level.PASS, text + "; it has been stopped for good");
    }
    if (listed == null) {
      return line(name, Level.PASS, text + "; not in the inventory");
    }
    State own = state.connector().state();
    State target = listed.state().state();
    if (own != target && List.of(State.RUNNING, State.PAUSED, State.STOPPED).contains(own)) {
      return line(name, Level.ERROR, text + "; the inventory says " + target.word())
          .followedBy("Run 'groundwork install'.");
    }
    // The gate reports a connector that has not settled.
    return line(
        name,
        state.hasReached(listed.state(), listed.needsTask()) ? Level.PASS : Level.WARNING,
        text);
  }

  /** The subject is shown unmasked and as it is, so it has no other characters than a name. */
  private static StatusLine line(String name, Level level, String text) {
    return new StatusLine(
        Worker.NAME, null, "connector " + name.replaceAll("[^\\w .-]", "?"), level, text);
  }
}
