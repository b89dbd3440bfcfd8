package io.groundwork.controller.component.kafkaconnect;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.mirror.MirrorRecord;
import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.agent.mirror.NameSample;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.ConnectAnswer;
import io.groundwork.agent.query.ConnectQuery;
import io.groundwork.agent.query.ConnectorState;
import io.groundwork.agent.query.ConnectorState.Instance;
import io.groundwork.agent.query.ConnectorState.State;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.MirrorAnswer;
import io.groundwork.agent.query.MirrorQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.TopicQuery;
import io.groundwork.agent.resource.KafkaAccounts;
import io.groundwork.agent.resource.KafkaConnector;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.DeferredCheck;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.LiveCheck;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.TopicSettings;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.kafkaconnect.cluster.Workers;
import io.groundwork.controller.component.kafkaconnect.connectors.WantedConnector;
import io.groundwork.controller.component.kafkaconnect.mirrors.ListedMirror;
import io.groundwork.controller.component.kafkaconnect.mirrors.MirrorConnectors;
import io.groundwork.controller.component.shared.service.ServiceUnit;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.fixture.FakeTopicCluster;
import io.groundwork.controller.fixture.Kafka4Install;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Three running brokers and the workers c1 and c2. What {@link #install} has put on the hosts and
 * into the cluster stays, however a test edits the inventory afterwards.
 */
final class InstalledConnect implements NodeQueries {
  static final String CONNECTORS = TwoWorkers.SETTINGS + "/connectors";
  static final String MIRRORS = TwoWorkers.SETTINGS + "/mirrors";
  static final String SINK = "{class: FileStreamSink, properties: {topics: orders}}";

  private static final List<String> WORKERS = List.of("c1", "c2");

  final TwoWorkers workers = new TwoWorkers();
  final PlanContextBuilder hosts = workers.hosts;
  final FakeTopicCluster kafka = new FakeTopicCluster();
  final Map<String, ConnectorState> stored = workers.connectors;
  final Map<String, MirrorRecord> mirrors = new TreeMap<>();
  final Map<String, String> accounts = new TreeMap<>();
  final List<NodeQuery<?>> queries = new CopyOnWriteArrayList<>();

  /** The topics in which the mirror has positions. */
  final List<String> copied = new ArrayList<>();

  /** The files of secrets, by host and path. */
  final Map<String, String> secrets = new TreeMap<>();

  /** The type of query that fails. */
  Class<?> failing = Void.class;

  InstalledConnect install() {
    new Kafka4Install(hosts).complete("node1", "node2", "node3");
    workers.start();
    WORKERS.forEach(host -> hosts.facts(host).link(ServiceUnit.enabledLink(Worker.UNIT)));
    TopicSettings.of(hosts.inventory()).keySet().forEach(kafka::topic);
    for (Resource resource : hosts.resources(Worker.NAME, "c1")) {
      if (resource instanceof KafkaConnector connector) {
        store(connector.name(), connector.settings(), connector.state().state());
      }
    }
    for (Resource resource : hosts.resources("kafka", "node1")) {
      if (resource instanceof KafkaAccounts all) {
        all.passwords().keySet().forEach(user -> accounts.put("user " + user, "granted"));
        all.rights().forEach(right -> accounts.put(right, "granted"));
      }
    }
    ListedMirror.all(hosts.inventory()).forEach(mirror -> record(mirror.selection()));
    return this;
  }

  private void record(MirrorSelection mirror) {
    List.of(MirrorRecord.TOPIC, mirror.pairsTopic(), mirror.checkpointsTopic(), "orders")
        .forEach(kafka::topic);
    mirrors.put(
        mirror.name(),
        new MirrorRecord(
            mirror.name(),
            0,
            new MirrorRecord.Origin("source-id", "10.78.0.11:9092"),
            mirror.prefix(),
            mirror.topics(),
            Map.of("orders", "id"),
            null));
  }

  void mirror(String selection) {
    hosts.set(MIRRORS + "/prod", "{from: {brokers: '10.78.0.11:9092'}, " + selection + "}");
  }

  void store(String name, Map<String, String> settings, State state) {
    stored.put(
        name, new ConnectorState("unknown", settings, new Instance(state, null, null), List.of()));
  }

  /** Deletes the component and its role from the inventory. The hosts stay in it. */
  void dropRole() {
    WORKERS.forEach(host -> hosts.set("/hosts/" + host + "/roles", "[]"));
    hosts.remove(TwoWorkers.SETTINGS);
  }

  void dropHosts() {
    dropRole();
    WORKERS.forEach(host -> hosts.remove("/hosts/" + host));
  }

  void stopWorkers() {
    WORKERS.forEach(host -> hosts.facts(host).withoutListeners());
    workers.members.clear();
    workers.answersRest = false;
  }

  /** Changes only the facts: a gate asks after the brokers have started. */
  void stop() {
    stopWorkers();
    List.of("node1", "node2", "node3").forEach(host -> hosts.facts(host).withoutListeners());
  }

  /** Returns what the review says of a run that changes the brokers, and these other components. */
  List<String> reviewBrokers(String... others) {
    Findings findings = new Findings();
    PlanContextBuilder.component("kafka")
        .liveChecks(hosts.planContext())
        .run(
            LiveCheck.DEPENDANTS,
            new LiveCheck.Changes(
                Map.of(),
                (component, host) ->
                    component.equals("kafka") || List.of(others).contains(component),
                this),
            findings);
    return texts(findings.all());
  }

  List<String> reviewConnectors() {
    Findings findings = new Findings();
    Workers all = workers.workers();
    List<WantedConnector> wanted = new ArrayList<>(WantedConnector.listed(hosts.inventory()));
    wanted.addAll(MirrorConnectors.wanted(hosts.inventory(), all));
    new ConnectorGuard(hosts.planContext(), all, wanted).review(this, findings);
    return texts(findings.all());
  }

  static List<String> texts(List<Finding> findings) {
    return findings.stream()
        .map(each -> String.join(" · ", "" + each.level(), each.seen(), each.why(), each.action()))
        .toList();
  }

  /** Returns the verdict of the deferred checks that precede the first resource of a type. */
  List<Verdict> gatesBefore(String component, Class<? extends Resource> type) {
    List<Phase> phases = hosts.phases(component);
    assertThat(phases).anyMatch(phase -> phase.has(type));
    return phases.stream()
        .takeWhile(phase -> !phase.has(type))
        .flatMap(phase -> phase.gates().stream())
        .filter(DeferredCheck.class::isInstance)
        .filter(gate -> !gate.name().equals("all brokers are listed"))
        .map(gate -> gate.check(this))
        .toList();
  }

  RunScenario scenario() {
    RunScenario scenario = new RunScenario(hosts);
    scenario.nodes.forEach((host, node) -> node.answers = query -> answer(host, query));
    return scenario;
  }

  @Override
  public Answer send(String host, NodeQuery.ReadOnly<?> query) {
    return answer(host, query);
  }

  private Answer answer(String host, NodeQuery<?> query) {
    queries.add(query);
    if (failing.isInstance(query)) {
      return new Answer.Failure("timed out", false);
    } else if (query instanceof TopicQuery) {
      return kafka.answer(host, query);
    } else if (query instanceof KafkaQuery.Accounts) {
      return new ClusterAnswer.Accounts(accounts);
    } else if (query instanceof MirrorQuery.ReadConfigTopic) {
      return new ConnectAnswer.Connectors(stored);
    } else if (query instanceof MirrorQuery.FindPosition find) {
      return new MirrorAnswer.Topics(
          NameSample.of(copied.stream().filter(find.selection()::hasTopic).toList()));
    } else if (query instanceof ConnectQuery.Offsets && workers.answersRest) {
      return new ConnectAnswer.Offsets(
          copied.stream()
              .map(topic -> new ConnectAnswer.Position(Map.of("topic", topic), Map.of()))
              .toList());
    } else if (query instanceof NodeQuery.ConfigurationText file
        && secrets.containsKey(host + file.path())) {
      return new Answer.Text(secrets.get(host + file.path()));
    } else if (query instanceof NodeQuery.ConfigurationText) {
      return new Answer.Failure("no such file", true);
    } else if (query instanceof MirrorQuery.ReadTarget read) {
      Map<String, MirrorRecord> records = new TreeMap<>(mirrors);
      records.replaceAll(
          (name, each) -> name.equals(read.selection().name()) ? each : each.withoutTopicIds());
      return new MirrorAnswer.Target("target-id", records, NameSample.NONE);
    }
    return query instanceof NodeQuery.ReadOnly<?> read
        ? workers.send(host, read)
        : new Answer.Failure("not simulated", true);
  }
}
