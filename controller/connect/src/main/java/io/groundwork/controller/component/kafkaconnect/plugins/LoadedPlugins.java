package io.groundwork.controller.component.kafkaconnect.plugins;

import io.groundwork.agent.query.ConnectAnswer;
import io.groundwork.agent.query.ConnectQuery;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.kafkaconnect.checklist.ConnectChecklist;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.kafkaconnect.cluster.Workers;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.controller.report.Format;
import io.groundwork.controller.report.StatusLine;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the plug-ins that the running workers have loaded: a task can move to any of them. */
public record LoadedPlugins(Workers workers) {

  /** Reports workers that differ from the first one. Other checks name those that do not answer. */
  public void compare(NodeQueries nodeQueries, Findings findings) {
    Map<Worker, Set<String>> loaded = new LinkedHashMap<>();
    for (Worker worker : workers.running()) {
      ask(worker, nodeQueries).ifPresent(all -> loaded.put(worker, describe(all.stream())));
    }
    loaded.keySet().stream()
        .findFirst()
        .ifPresent(
            first -> loaded.keySet().forEach(each -> compare(first, each, loaded, findings)));
  }

  private static void compare(
      Worker first, Worker other, Map<Worker, Set<String>> loaded, Findings findings) {
    Set<String> one = loaded.getOrDefault(first, Set.of());
    Set<String> two = loaded.getOrDefault(other, Set.of());
    String difference = only(first, one, two).or(() -> only(other, two, one)).orElse(null);
    if (difference == null) {
      return;
    }
    HostCheck check = new HostCheck(findings, other.name(), ConnectChecklist.CONNECT_PLUGINS);
    String seen = first.name() + " and " + other.name() + " have different plug-ins: " + difference;
    String why = "a task fails if it moves to a worker without its class";
    if (Objects.equals(PluginSet.startedFingerprint(first), PluginSet.startedFingerprint(other))) {
      check.error(
          seen,
          why,
          "Look for 'Failed to discover' in their logs, then run 'groundwork restart --only kafka-connect'.");
    } else {
      check.warning(seen, why, "Run 'groundwork install' without --limit.");
    }
  }

  private static Optional<String> only(Worker worker, Set<String> own, Set<String> others) {
    return own.stream()
        .filter(each -> !others.contains(each))
        .findFirst()
        .map(each -> "only " + worker.name() + " has " + each);
  }

  /** Returns a line with the connector classes that plug-ins bring, if there are any. */
  public List<StatusLine> lines(NodeQueries nodeQueries) {
    Set<String> classes =
        describe(
            workers.running().stream()
                .limit(1)
                .flatMap(worker -> ask(worker, nodeQueries).stream())
                .flatMap(List::stream)
                .filter(each ->
                    each.isConnector() && !each.className().startsWith("org.apache.kafka.")));
    return classes.isEmpty()
        ? List.of()
        : List.of(
            new StatusLine(
                Worker.NAME, null, "plug-ins", Level.PASS, Format.shortList(List.copyOf(classes))));
  }

  private static Optional<List<ConnectAnswer.Plugin>> ask(Worker worker, NodeQueries nodeQueries) {
    return worker
        .ask(nodeQueries, at -> new ConnectQuery.Plugins(at, Worker.REST_MILLIS))
        .map(ConnectAnswer.Plugins::all)
        .optional();
  }

  private static Set<String> describe(Stream<ConnectAnswer.Plugin> plugins) {
    return plugins
        .map(each -> each.className() + (each.version() == null ? "" : " " + each.version()))
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
