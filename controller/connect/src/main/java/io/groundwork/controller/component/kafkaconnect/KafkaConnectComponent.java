package io.groundwork.controller.component.kafkaconnect;

import com.google.auto.service.AutoService;
import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.FactRequest.FileLines;
import io.groundwork.agent.query.PortResults;
import io.groundwork.agent.query.ViewerScope.Part;
import io.groundwork.controller.component.ClosedProcess;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.HostRequirements;
import io.groundwork.controller.component.LiveChecks;
import io.groundwork.controller.component.LiveStages;
import io.groundwork.controller.component.MemberComponent;
import io.groundwork.controller.component.MemberComponent.Metrics;
import io.groundwork.controller.component.MemberComponent.Panel;
import io.groundwork.controller.component.MemberExit;
import io.groundwork.controller.component.MemberRecovery;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.RunControl;
import io.groundwork.controller.component.UsesLocalFiles;
import io.groundwork.controller.component.ViewerNames;
import io.groundwork.controller.component.jdk.JavaVersionCheck;
import io.groundwork.controller.component.kafka.KafkaTransitions;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.KafkaClientComponent;
import io.groundwork.controller.component.kafka.cluster.KafkaOwnership;
import io.groundwork.controller.component.kafka.cluster.TopicSettings;
import io.groundwork.controller.component.kafkaconnect.cluster.ConnectSettings;
import io.groundwork.controller.component.kafkaconnect.cluster.InstalledWorker;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.kafkaconnect.cluster.WorkerRelease;
import io.groundwork.controller.component.kafkaconnect.cluster.WorkerTopic;
import io.groundwork.controller.component.kafkaconnect.cluster.Workers;
import io.groundwork.controller.component.kafkaconnect.connectors.ConnectorUsage;
import io.groundwork.controller.component.kafkaconnect.connectors.ConnectorValidation;
import io.groundwork.controller.component.kafkaconnect.connectors.Connectors;
import io.groundwork.controller.component.kafkaconnect.connectors.WaitingTasks;
import io.groundwork.controller.component.kafkaconnect.connectors.WantedConnector;
import io.groundwork.controller.component.kafkaconnect.mirrors.CopyStages;
import io.groundwork.controller.component.kafkaconnect.mirrors.ListedMirror;
import io.groundwork.controller.component.kafkaconnect.mirrors.Mirror;
import io.groundwork.controller.component.kafkaconnect.mirrors.MirrorAlerts;
import io.groundwork.controller.component.kafkaconnect.mirrors.MirrorConnectors;
import io.groundwork.controller.component.kafkaconnect.mirrors.MirrorValidation;
import io.groundwork.controller.component.kafkaconnect.plugins.PluginChecks;
import io.groundwork.controller.component.kafkaconnect.plugins.PluginSet;
import io.groundwork.controller.component.kafkaconnect.worker.WorkerIdentity;
import io.groundwork.controller.component.kafkaconnect.worker.WorkerPhases;
import io.groundwork.controller.component.kafkaconnect.worker.WorkerRecovery;
import io.groundwork.controller.component.kafkaconnect.worker.WorkersCanStop;
import io.groundwork.controller.component.metrics.InventoryAlerts;
import io.groundwork.controller.component.metrics.InventoryAlerts.Alert;
import io.groundwork.controller.component.metrics.MetricsEndpoint;
import io.groundwork.controller.component.metrics.MetricsSettings;
import io.groundwork.controller.component.security.UserSettings;
import io.groundwork.inventory.ComponentSchema;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.Problems;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Installs the workers of Kafka Connect, in distributed mode, for the inventory's Kafka. */
@AutoService(Component.class)
public final class KafkaConnectComponent
    implements MemberComponent, KafkaClientComponent, InventoryAlerts, UsesLocalFiles {
  private static final String NAME = Worker.NAME;

  @Override
  public ComponentSchema schema() {
    return new ComponentSchema(NAME, ConnectSettings.class, true, false, List.of("hosts", "jdk"));
  }

  @Override
  public List<String> programDirectories() {
    return List.of(
        "/opt/kafka/",
        "/opt/kafka-connect/",
        "/opt/kafka-connect-plugins/",
        "/opt/groundwork-mirror/",
        "/var/cache/kafka-connect/");
  }

  @Override
  public List<String> needs(Host host) {
    return MetricsEndpoint.needs(host, schema().needs());
  }

  /** As a part of Kafka's cluster, workers change after the brokers, and stop before them. */
  @Override
  public String cluster(Inventory inventory) {
    return KafkaTransitions.cluster(inventory);
  }

  @Override
  public boolean isQuorum() {
    return false;
  }

  /** Workers get no key of their host: see {@link WorkerIdentity}. */
  @Override
  public @Nullable FileLines keyLine() {
    return null;
  }

  @Override
  public Metrics metrics(Host host) {
    int port = MetricsSettings.of(host).connectPort();
    return new Metrics(port, "connect_port", "kafka_connect_worker_tasks", true);
  }

  @Override
  public List<Panel> panels() {
    return WorkerMetrics.PANELS;
  }

  @Override
  public List<Alert> alerts(Inventory inventory) {
    return Stream.concat(WorkerMetrics.ALERTS.stream(), MirrorAlerts.of(inventory).stream())
        .toList();
  }

  @Override
  public void validate(Inventory inventory, Problems problems) {
    new ConnectValidation(inventory, problems).check();
    ConnectorValidation.validate(inventory, problems);
    MirrorValidation.check(inventory, problems);
    JavaVersionCheck.validate(
        inventory,
        problems,
        host -> host.has(Worker.NAME) && !inventory.with(Broker.NAME).isEmpty(),
        (check, jdk, host) ->
            JavaVersionCheck.kafka(check, jdk, WorkerRelease.of(inventory, host).version()));
  }

  @Override
  public HostRequirements requirements(Inventory inventory, Host host) {
    return WorkerRequirements.of(inventory, host);
  }

  @Override
  public Map<String, TopicSettings> topics(Inventory inventory) {
    return ConnectOwnership.topics(inventory);
  }

  @Override
  public List<FactRequest<?>> requestsOnEveryHost() {
    return InstalledWorker.requests();
  }

  @Override
  public KafkaOwnership owned(PlanContext planContext) {
    return new ConnectOwnership(planContext).with(Map.of());
  }

  @Override
  public KafkaOwnership readOwned(
      PlanContext planContext, Brokers brokers, List<String> topics, NodeQueries nodeQueries)
      throws IOException {
    return new ConnectOwnership(planContext).read(brokers, topics, nodeQueries);
  }

  @Override
  public boolean hasAccountsLike(String name) {
    return name.equals(Worker.NAME) || name.startsWith(WantedConnector.account(""));
  }

  @Override
  public Map<String, UserSettings> accounts(Inventory inventory) {
    Map<String, UserSettings> accounts =
        new TreeMap<>(WantedConnector.accounts(WantedConnector.listed(inventory)));
    accounts.putAll(MirrorConnectors.accounts(inventory));
    if (!inventory.with(NAME).isEmpty()) {
      accounts.put(WorkerIdentity.USER, WorkerIdentity.account(inventory));
    }
    return accounts;
  }

  /** Connect resets the offsets of a sink by deleting its group, with the sink's own login. */
  @Override
  public Set<String> groupOwners(Inventory inventory) {
    return ConnectorUsage.listed(inventory).stream()
        .filter(each -> each.group().isPresent())
        .map(each -> WantedConnector.account(each.name()))
        .collect(Collectors.toSet());
  }

  /** Returns all connectors that the inventory asks for. */
  private static List<WantedConnector> wanted(Inventory inventory, Workers workers) {
    return Stream.concat(
            WantedConnector.listed(inventory).stream(),
            MirrorConnectors.wanted(inventory, workers).stream())
        .toList();
  }

  @Override
  public void preflight(PlanContext planContext, Findings findings) {
    new ConnectPreflight(planContext, findings).check();
  }

  @Override
  public LiveChecks liveChecks(PlanContext planContext) {
    return Workers.of(planContext)
        .<LiveChecks>map(workers ->
            new ConnectLiveChecks(
                planContext,
                workers,
                plugins(planContext, workers),
                wanted(planContext.inventory(), workers)))
        .orElse(LiveChecks.NONE);
  }

  @Override
  public LiveStages liveStages(RunControl run) {
    return new CopyStages(run);
  }

  @Override
  public void showToViewers(PlanContext planContext, Host host, ViewerNames names) {
    Worker worker = Worker.of(planContext, host);
    WaitingTasks.showTo(names);
    names
        .add(Part.LIBRARIES, worker.home() + "/libs")
        .add(Part.CONFIG_TOPIC, WorkerTopic.CONFIGS.topic());
    Stream.ofNullable(worker.endpoint().certificate())
        .forEach(files -> names.add(Part.PEM, List.of(files.keyPath(), files.authorityPath())));
    Workers.of(planContext).stream()
        .flatMap(workers -> Mirror.all(planContext.inventory(), workers).stream())
        .forEach(mirror -> names.mirror(mirror.route()));
  }

  @Override
  public List<Phase> phases(PlanContext planContext) {
    return Workers.of(planContext).map(workers -> phases(planContext, workers)).orElse(List.of());
  }

  private static List<Phase> phases(PlanContext planContext, Workers workers) {
    List<WantedConnector> wanted = wanted(planContext.inventory(), workers);
    Connectors connectors = new Connectors(planContext, workers, wanted);
    List<Phase> beforeRestarts = new ArrayList<>(List.of(plugins(planContext, workers).phase()));
    ConnectorGuard guard = new ConnectorGuard(planContext, workers, wanted);
    guard.beforeStart().ifPresent(beforeRestarts::add);
    beforeRestarts.addAll(connectors.beforeRestarts());
    List<Mirror> mirrors = Mirror.all(planContext.inventory(), workers);
    List<Phase> afterStart = new ArrayList<>();
    guard.beforeConnectors().ifPresent(afterStart::add);
    afterStart.addAll(Mirror.recordPhase(mirrors));
    afterStart.addAll(connectors.afterStart());
    afterStart.addAll(Mirror.arrivalPhase(mirrors));
    return new WorkerPhases(planContext, workers)
        .all(beforeRestarts, afterStart, connectors.withNewSecrets(), connectors::hasFormerBrokers);
  }

  private static PluginChecks plugins(PlanContext planContext, Workers workers) {
    return new PluginChecks(
        planContext,
        workers,
        wanted(planContext.inventory(), workers).stream()
            .collect(
                Collectors.toMap(
                    WantedConnector::name,
                    WantedConnector::settings,
                    (first, second) -> first,
                    TreeMap::new)));
  }

  @Override
  public boolean isDispensable() {
    return true;
  }

  /** A worker that returns would get tasks whose classes it lacks. */
  @Override
  public @Nullable String changeBlockedBy(PlanContext planContext) {
    boolean lacksWorker =
        planContext.inventory().with(NAME).stream().anyMatch(planContext::isUnreachable);
    boolean getsPlugins =
        planContext.hostsWith(NAME).stream()
            .map(host -> Worker.of(planContext, host))
            .anyMatch(worker ->
                worker.started().exists()
                    && !PluginSet.startedNames(worker)
                        .containsAll(worker.settings().plugins().keySet()));
    return lacksWorker && getsPlugins ? "all workers must take part when a plug-in is added" : null;
  }

  @Override
  public List<Gate> stopGates(PlanContext planContext, Set<String> hosts) {
    return Workers.of(planContext).stream()
        .filter(workers -> workers.all().stream().anyMatch(each -> hosts.contains(each.name())))
        .filter(workers -> workers.all().size() > 1)
        .<Gate>map(workers -> new WorkersCanStop(workers, hosts))
        .toList();
  }

  @Override
  public MemberRecovery recovery(Inventory inventory, PlanContext rest, Host host) {
    return new WorkerRecovery(rest);
  }

  @Override
  public MemberExit exit(PlanContext all, PlanContext rest, Host host) {
    return new WorkerRecovery(rest).exit(host);
  }

  @Override
  public List<String> endpoints(PlanContext planContext) {
    return Workers.of(planContext).stream()
        .map(workers -> workers.reachable().stream().map(Worker::url).toList())
        .map(urls -> "Kafka Connect  " + String.join(",", urls))
        .toList();
  }

  /** A new worker waits a minute for Kafka, and then ends. Its shutdown may wait for ever. */
  @Override
  public OptionalLong idleSeconds(ClosedProcess process) {
    return process.lacksOthers() && process.work().ageSeconds() < 180
        ? OptionalLong.empty()
        : OptionalLong.of(process.secondsSince("connect-shutdow"));
  }

  @Override
  public List<PortResults.Target> servedPorts(PlanContext planContext, Host host) {
    int port = Worker.of(planContext, host).runningEndpoint().port();
    return List.of(new PortResults.Target(host.address(), port, PortResults.Protocol.OTHER));
  }

  @Override
  public List<Path> localFiles(Inventory inventory) {
    return ListedMirror.all(inventory).stream()
        .flatMap(each -> each.clientFiles().stream())
        .toList();
  }

  @Override
  public List<Path> otherInventories(Inventory inventory) {
    return ListedMirror.all(inventory).stream()
        .flatMap(each -> each.sourceFile().stream())
        .toList();
  }
}
