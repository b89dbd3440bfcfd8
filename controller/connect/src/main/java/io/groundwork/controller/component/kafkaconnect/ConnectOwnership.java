package io.groundwork.controller.component.kafkaconnect;

import io.groundwork.agent.mirror.ClusterLogin;
import io.groundwork.agent.mirror.MirrorRecord;
import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.agent.mirror.NamePatterns;
import io.groundwork.agent.query.ConnectorState;
import io.groundwork.agent.query.MirrorQuery;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.KafkaListeners;
import io.groundwork.controller.component.kafka.cluster.KafkaOwnership;
import io.groundwork.controller.component.kafka.cluster.KafkaOwnership.Account;
import io.groundwork.controller.component.kafka.cluster.KafkaOwnership.Connection;
import io.groundwork.controller.component.kafka.cluster.KafkaOwnership.Group;
import io.groundwork.controller.component.kafka.cluster.KafkaOwnership.Owner;
import io.groundwork.controller.component.kafka.cluster.KafkaOwnership.Service;
import io.groundwork.controller.component.kafka.cluster.KafkaOwnership.Storage;
import io.groundwork.controller.component.kafka.cluster.KafkaOwnership.Topic;
import io.groundwork.controller.component.kafka.cluster.KeptListeners;
import io.groundwork.controller.component.kafka.cluster.TopicSettings;
import io.groundwork.controller.component.kafka.topics.ClusterTopics;
import io.groundwork.controller.component.kafkaconnect.cluster.InstalledWorker;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.kafkaconnect.cluster.WorkerTopic;
import io.groundwork.controller.component.kafkaconnect.cluster.Workers;
import io.groundwork.controller.component.kafkaconnect.connectors.ConnectorUsage;
import io.groundwork.controller.component.kafkaconnect.connectors.InstalledConnectors;
import io.groundwork.controller.component.kafkaconnect.connectors.SecretAddresses;
import io.groundwork.controller.component.kafkaconnect.connectors.UnlistedConnectors;
import io.groundwork.controller.component.kafkaconnect.mirrors.ListedMirror;
import io.groundwork.controller.component.kafkaconnect.mirrors.MirrorConnectors;
import io.groundwork.controller.component.kafkaconnect.mirrors.MirrorCopies;
import io.groundwork.controller.component.kafkaconnect.mirrors.MirrorPositions;
import io.groundwork.controller.component.kafkaconnect.worker.UnlistedWorkers;
import io.groundwork.controller.component.kafkaconnect.worker.WorkerIdentity;
import io.groundwork.controller.component.shared.service.ServiceAddress;
import io.groundwork.inventory.Inventory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Declares what the workers, the connectors and the mirrors own in Kafka. */
record ConnectOwnership(PlanContext planContext) {
  private static final int CONSUME_MILLIS = 20_000;

  private Inventory inventory() {
    return planContext.inventory();
  }

  private boolean isListed() {
    return !inventory().with(Worker.NAME).isEmpty();
  }

  private boolean isOnHosts() {
    return isListed() || !InstalledWorker.all(planContext).isEmpty();
  }

  /**
   * Returns the topics that install creates. A mirror creates its own, unless kafka.topics lists
   * them: then they must not get the brokers' cleanup.
   */
  static Map<String, TopicSettings> topics(Inventory inventory) {
    Map<String, TopicSettings> topics = new TreeMap<>();
    if (!inventory.with(Worker.NAME).isEmpty()) {
      Stream.of(WorkerTopic.values())
          .forEach(each -> topics.put(each.topic(), each.settings(inventory)));
    }
    Map<String, TopicSettings> listed = TopicSettings.listed(inventory);
    for (ListedMirror mirror : ListedMirror.all(inventory)) {
      for (String name : stateTopics(mirror.name())) {
        TopicSettings own = listed.get(name);
        if (own != null && own.cleanup().isEmpty()) {
          topics.put(
              name,
              new TopicSettings(
                  own.partitions(),
                  own.replicas(),
                  own.minInSync(),
                  own.retention(),
                  List.of(TopicSettings.Cleanup.COMPACT),
                  own.properties(),
                  own.accept()));
        }
      }
    }
    return topics;
  }

  private static List<String> stateTopics(String mirror) {
    MirrorSelection selection = MirrorSelection.named(mirror);
    return List.of(MirrorRecord.TOPIC, selection.pairsTopic(), selection.checkpointsTopic());
  }

  /** Returns what the inventory, the hosts and these connectors of the cluster show. */
  KafkaOwnership with(Map<String, ConnectorState> stored) {
    List<KafkaOwnership> all = new ArrayList<>();
    if (isOnHosts()) {
      all.add(ofWorkers());
    }
    ListedMirror.all(inventory()).forEach(each -> all.add(ofMirror(each.name(), List.of())));
    for (ConnectorUsage each : ConnectorUsage.after(stored, inventory())) {
      if (!isPartOfListedMirror(each)) {
        all.add(each.owned(connector(each.name())));
      }
      MirrorSelection.ofConnector(each.name())
          .ifPresent(mirror -> all.add(ofMirror(mirror, List.of())));
    }
    return KafkaOwnership.join(all);
  }

  private boolean isPartOfListedMirror(ConnectorUsage connector) {
    return MirrorConnectors.names(inventory()).anyMatch(connector.name()::equals);
  }

  /**
   * Returns where these connectors look for the brokers, unless install gives them the addresses.
   *
   * @throws IOException if a worker's host does not answer
   */
  List<Connection> connections(List<ConnectorUsage> connectors, NodeQueries nodeQueries)
      throws IOException {
    List<Connection> all = new ArrayList<>();
    for (ConnectorUsage each : connectors) {
      if (!isPartOfListedMirror(each)) {
        all.addAll(each.connections(connector(each.name())));
        all.addAll(new SecretAddresses(planContext, nodeQueries).of(each, connector(each.name())));
      }
    }
    return all;
  }

  /**
   * Adds the cluster's connectors, its group of workers, and its mirrors to {@link #with}.
   *
   * @param asked the topics that may be copies although no record names them
   */
  KafkaOwnership read(Brokers brokers, List<String> asked, NodeQueries nodeQueries)
      throws IOException {
    Set<String> topics =
        ClusterTopics.reader(brokers, nodeQueries)
            .locate(List.of(WorkerTopic.CONFIGS.topic(), MirrorRecord.TOPIC))
            .byName()
            .keySet();
    if (topics.isEmpty()) {
      return with(Map.of());
    }
    Map<String, ConnectorState> stored =
        new InstalledConnectors(planContext, brokers).read(nodeQueries);
    List<KafkaOwnership> all = new ArrayList<>(List.of(with(stored)));
    List<Connection> connections =
        new ArrayList<>(connections(ConnectorUsage.after(stored, inventory()), nodeQueries));
    if (!isOnHosts() && topics.contains(WorkerTopic.CONFIGS.topic())) {
      connections.add(ofUnlistedWorkers(brokers));
    }
    all.add(new KafkaOwnership(List.of(), List.of(), List.of(), connections));
    for (ConnectorUsage each : ConnectorUsage.of(stored, inventory())) {
      // Until an install, a listed connector uses the topics of its stored settings.
      List<Topic> used = each.owned(connector(each.name())).topics();
      all.add(new KafkaOwnership(used, List.of(), List.of(), List.of()));
    }
    boolean hasWorkers =
        isOnHosts() || !UnlistedWorkers.read(brokers, List.of(), nodeQueries).isEmpty();
    if (hasWorkers) {
      all.add(ofWorkers());
    } else if (topics.contains(WorkerTopic.CONFIGS.topic())) {
      // Stopped workers on hosts that the inventory lacks leave no other trace.
      all.add(new KafkaOwnership(List.of(), List.of(), ofWorkers().accounts(), List.of()));
    }
    if (topics.contains(MirrorRecord.TOPIC) && (hasWorkers || !stored.isEmpty())) {
      MirrorPositions positions =
          new MirrorPositions(
              brokers,
              Workers.of(planContext).map(Workers::running).orElse(List.of()),
              nodeQueries);
      for (String name : records("", brokers, nodeQueries).keySet()) {
        // Only the selected record comes with its ids of topics.
        MirrorRecord whole = records(name, brokers, nodeQueries).get(name);
        all.add(
            ofMirror(
                name,
                whole == null
                    ? List.of()
                    : new MirrorCopies(whole, stored).find(asked, positions)));
      }
    }
    return KafkaOwnership.join(all);
  }

  private static Map<String, MirrorRecord> records(
      String selected, Brokers brokers, NodeQueries nodeQueries) throws IOException {
    MirrorQuery.ReadTarget query =
        new MirrorQuery.ReadTarget(
            ClusterLogin.ofMember(brokers.servers()),
            MirrorSelection.named(selected),
            CONSUME_MILLIS);
    return nodeQueries.ask(brokers.queryHost(), query).orThrow().mirrors();
  }

  private Owner connect() {
    String reset = "run 'groundwork reset --only kafka-connect', and delete the role";
    return new Owner(
        "Kafka Connect",
        isListed()
            ? "To give Connect up, first " + reset + " from the inventory."
            : "Give the workers' hosts the role kafka-connect again. To give Connect up, then "
                + reset
                + " and the topic "
                + WorkerTopic.CONFIGS.topic()
                + ".");
  }

  /** Their files cannot be read, so they count as using the port that install gives a worker. */
  private Connection ofUnlistedWorkers(Brokers brokers) {
    List<ServiceAddress> servers = new ArrayList<>();
    for (Broker broker : brokers.reachable()) {
      boolean logsIn = broker.listeners().present().isPreferred();
      ServiceAddress started =
          broker.process().listeners().get(logsIn ? KafkaListeners.SCRAM : KeptListeners.PLAINTEXT);
      if (started != null) {
        servers.add(new ServiceAddress(broker.host().address(), started.port()));
      }
    }
    return new Connection(servers, connect(), null).ofWorker();
  }

  private KafkaOwnership ofWorkers() {
    Owner connect = connect();
    return new KafkaOwnership(
        Stream.of(WorkerTopic.values())
            .map(each -> new Topic(each.topic(), Storage.COMPACTED, each.content(), connect))
            .toList(),
        List.of(new Group(Workers.GROUP, NamePatterns.NONE, connect)),
        List.of(new Account(WorkerIdentity.USER, connect)),
        InstalledWorker.all(planContext).stream().map(ConnectOwnership::connection).toList());
  }

  private static Connection connection(InstalledWorker worker) {
    String host = worker.host().name();
    boolean hasRole = worker.host().has(Worker.NAME);
    Owner owner =
        new Owner(
            "the worker of Kafka Connect on " + host,
            hasRole
                ? "Run the command without --only and --limit, or include kafka-connect and all its hosts."
                : "Give this host the role kafka-connect again, or run 'systemctl disable --now kafka-connect' there.");
    return new Connection(worker.servers(), owner, hasRole ? new Service(Worker.NAME, host) : null)
        .ofWorker();
  }

  private KafkaOwnership ofMirror(String name, List<String> copies) {
    Owner owner = connector(MirrorSelection.named(name).messagesConnector());
    List<Topic> topics = new ArrayList<>();
    for (String each : stateTopics(name)) {
      topics.add(new Topic(each, Storage.COMPACTED, "its state", owner));
    }
    Owner copier =
        new Owner(
            owner.name(),
            "It would not copy the deleted messages again. First take the topic out of the mirror, with topics or exclude, and run install.");
    copies.forEach(each -> topics.add(new Topic(each, Storage.COPY, "a copy", copier)));
    return new KafkaOwnership(topics, List.of(), List.of(), List.of());
  }

  private Owner connector(String name) {
    Optional<String> mirror = MirrorSelection.ofConnector(name);
    String removal = UnlistedConnectors.removal(name);
    return new Owner(
        mirror.map(each -> "the mirror " + each).orElse("the connector " + name),
        isListed()
            ? "Keep it in the inventory, or give it up with: " + removal
            : "Give the workers' hosts the role kafka-connect again. Then list it, or give it up with: "
                + removal
                + " · If Connect is gone for good, first run: groundwork remove --topic "
                + WorkerTopic.CONFIGS.topic());
  }
}
