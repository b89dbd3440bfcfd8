package io.groundwork.controller.component.kafkaconnect.plugins;

import io.groundwork.agent.query.ConnectAnswer;
import io.groundwork.agent.query.ConnectQuery;
import io.groundwork.agent.query.ConnectorState;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.PluginScan;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.jdk.HostJdk;
import io.groundwork.controller.component.jdk.PluginJavaCheck;
import io.groundwork.controller.component.kafkaconnect.checklist.ConnectChecklist;
import io.groundwork.controller.component.kafkaconnect.cluster.ConnectorsInKafka;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.kafkaconnect.cluster.Workers;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.controller.report.Issue;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Passes when the Java and the Kafka that workers are about to start with can load their plug-ins,
 * and find every class that a connector needs, whether the inventory lists it or not.
 *
 * @param alike workers that get this set; the first one that has it installed is asked
 * @param connectors the settings of the inventory's connectors, by name
 */
record PluginsLoad(
    Workers workers,
    List<Worker> alike,
    PluginSet plugins,
    HostJdk jdk,
    Map<String, Map<String, String>> connectors)
    implements Gate {
  private static final int SCAN_MILLIS = 600_000;

  @Override
  public String name() {
    return "plug-ins load";
  }

  @Override
  public String component() {
    return Worker.NAME;
  }

  @Override
  public boolean isPrecondition() {
    return true;
  }

  @Override
  public Duration timeout() {
    return Duration.ZERO;
  }

  @Override
  public Verdict check(NodeQueries nodeQueries) {
    return Verdict.of(scan(nodeQueries), scan -> evaluate(scan, nodeQueries));
  }

  private Verdict evaluate(HostAnswer.Plugins scan, NodeQueries nodeQueries) {
    if (scan.unchecked() != null) {
      return new Verdict.Pass(scan.unchecked());
    }
    List<Issue> refusals;
    try {
      refusals = refusals(PluginListing.parse(scan), inUse(nodeQueries));
    } catch (IOException e) {
      return new Verdict.NotYet("the connectors cannot be read: " + e.getMessage());
    }
    if (refusals.isEmpty()) {
      String names =
          plugins.isEmpty() ? "built-in ones" : String.join(", ", plugins.byName().keySet());
      return new Verdict.Pass(names + " with " + runtime());
    }
    return new Verdict.Never(
        refusals.stream().map(Issue::text).collect(Collectors.joining(" "))
            + " No worker was stopped");
  }

  /** Reports the same before the first change, if everything is installed already. */
  void report(NodeQueries nodeQueries, Findings findings) {
    // Without a result, the gate decides.
    HostAnswer.Plugins scan = scan(nodeQueries).optional().orElse(null);
    if (scan != null && scan.unchecked() == null) {
      refusals(PluginListing.parse(scan), reportedInUse(nodeQueries).orElse(List.of()))
          .forEach(each ->
              findings.add(Finding.of(null, ConnectChecklist.CONNECT_PLUGINS, Level.ERROR, each)));
    }
  }

  /** The result is unchecked if no worker has the set, as with --limit or before it is unpacked. */
  private QueryResult<HostAnswer.Plugins> scan(NodeQueries nodeQueries) {
    List<String> directories = plugins.byName().keySet().stream().map(plugins::directory).toList();
    QueryResult<HostAnswer.Plugins> answer =
        new QueryResult.Answered<>(new HostAnswer.Plugins("", List.of(), "not checked"));
    for (Worker worker : alike) {
      if (answer.matches(scan -> scan.unchecked() != null)) {
        answer =
            nodeQueries.ask(
                worker.name(),
                new PluginScan(Worker.NAME, jdk.home(), worker.home(), directories, SCAN_MILLIS));
      }
    }
    return answer;
  }

  private String runtime() {
    return "Kafka " + alike.get(0).release().version() + " on Java " + jdk.feature();
  }

  private List<Issue> refusals(PluginListing listing, List<UsedClass> inUse) {
    List<Issue> refusals = new ArrayList<>();
    plugins.byName().keySet().forEach(name -> unusable(name, listing).ifPresent(refusals::add));

    List<String> available = new ArrayList<>(listing.builtIn());
    listing.rows().stream()
        .filter(row -> listing.isUsable(row) && (row.hasManifest() || !plugins.needsManifests()))
        .forEach(row -> available.add(row.className()));
    Predicate<UsedClass> isMissing = used -> available.stream().noneMatch(used::means);

    List<UsedClass> lost = inUse.stream().filter(isMissing).toList();
    for (UsedClass used : lost) {
      refusals.add(
          new Issue(
              used.user() + " would lose the class " + used.name() + " (" + used.setting() + ")",
              whyMissing(used, listing),
              "Keep a plug-in that has it. Or first change the connector with the present plug-ins, or remove it."));
    }
    for (UsedClass used : wanted()) {
      if (isMissing.test(used) && !lost.contains(used)) {
        String nearest = used.nearest(available);
        refusals.add(
            new Issue(
                used.user() + ": " + used.setting() + " names the unknown class " + used.name(),
                whyMissing(used, listing),
                nearest == null
                    ? "Add its plug-in to kafka-connect.plugins."
                    : "Did you mean " + nearest + "?"));
      }
    }
    return refusals;
  }

  private Optional<Issue> unusable(String name, PluginListing listing) {
    String directory = plugins.directory(name);
    String setting = PluginSet.setting(name) + ".archive";
    OptionalInt java = listing.neededJava(directory);
    if (java.isPresent()) {
      return Optional.of(PluginJavaCheck.refusal(name, setting, java.getAsInt(), jdk));
    }
    if (!listing.usableIn(directory).isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        listing
            .cause(directory)
            .map(cause ->
                new Issue(
                    "plug-in " + name + " does not load with " + runtime(),
                    cause,
                    "Set "
                        + setting
                        + " to a complete release for this Kafka, or set kafka-connect.version to one that it supports."))
            .orElseGet(() ->
                new Issue(
                    "plug-in " + name + " has no class that Connect can use",
                    "plug-ins do not see each other, so a library alone is of no use",
                    "Set "
                        + setting
                        + " to an archive with the connector and all its libraries.")));
  }

  private String whyMissing(UsedClass used, PluginListing listing) {
    return listing.rows().stream()
        .filter(row -> used.means(row.className()))
        .findFirst()
        .map(row ->
            listing.isUsable(row)
                ? "it has no manifest, which " + Worker.DISCOVERY + " requires"
                : "it does not load with "
                    + runtime()
                    + listing.cause(row).map(cause -> ": " + cause).orElse(""))
        .orElse("neither Kafka nor a plug-in of the inventory has it");
  }

  private List<UsedClass> wanted() {
    List<UsedClass> used =
        new ArrayList<>(
            UsedClass.in("kafka-connect.properties", alike.get(0).settings().properties()));
    connectors.forEach(
        (name, settings) -> used.addAll(UsedClass.in("connector " + name, settings)));
    return used;
  }

  /**
   * Returns the classes of the cluster's connectors that are not stopped. If no worker answers, it
   * is unknown which ones they lack already. Then only other plug-ins are checked, so that a run
   * can still repair the workers.
   */
  private List<UsedClass> inUse(NodeQueries nodeQueries) throws IOException {
    Optional<List<UsedClass>> reported = reportedInUse(nodeQueries);
    boolean replacesPlugins =
        alike.stream()
            .flatMap(each -> each.started().list(Worker.PLUGIN_PATH).stream())
            .anyMatch(former -> !List.of(plugins.path().split(",", -1)).contains(former));
    return reported.isEmpty() && replacesPlugins
        ? classes(new ConnectorsInKafka(workers.brokers()).read(nodeQueries))
        : reported.orElse(List.of());
  }

  /** Asks a worker; empty if none answers. A class that the workers lack cannot be lost. */
  private Optional<List<UsedClass>> reportedInUse(NodeQueries nodeQueries) {
    return workers.running().isEmpty()
        ? Optional.empty()
        : workers.connectors(nodeQueries).map(all -> loaded(all, nodeQueries)).optional();
  }

  private List<UsedClass> loaded(ConnectAnswer.Connectors present, NodeQueries nodeQueries) {
    List<UsedClass> used = classes(present.byName());
    QueryResult<ConnectAnswer.Plugins> loaded =
        workers.queried().ask(nodeQueries, at -> new ConnectQuery.Plugins(at, Worker.REST_MILLIS));
    used.removeIf(
        each -> loaded.matches(it -> it.all().stream().noneMatch(p -> each.means(p.className()))));
    return used;
  }

  private static List<UsedClass> classes(Map<String, ConnectorState> connectors) {
    List<UsedClass> used = new ArrayList<>();
    connectors.forEach((name, state) -> {
      if (state.connector().state() != ConnectorState.State.STOPPED) {
        used.addAll(UsedClass.in("connector " + name, state.settings()));
      }
    });
    return used;
  }
}
