package io.groundwork.controller.component.kafkaconnect.connectors;

import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.agent.mirror.NamePatterns;
import io.groundwork.agent.query.ConnectorState;
import io.groundwork.controller.component.kafka.cluster.KafkaOwnership;
import io.groundwork.controller.component.kafka.cluster.KafkaOwnership.Account;
import io.groundwork.controller.component.kafka.cluster.KafkaOwnership.Connection;
import io.groundwork.controller.component.kafka.cluster.KafkaOwnership.Group;
import io.groundwork.controller.component.kafka.cluster.KafkaOwnership.Owner;
import io.groundwork.controller.component.kafka.cluster.KafkaOwnership.Storage;
import io.groundwork.controller.component.kafka.cluster.KafkaOwnership.Topic;
import io.groundwork.controller.component.kafkaconnect.cluster.InstalledWorker;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.shared.service.ServiceAddress;
import io.groundwork.inventory.Inventory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a connector uses in Kafka and in its database, according to its settings.
 *
 * @param workersGroup the workers' property {@code consumer.group.id}; null if it is not set
 */
public record ConnectorUsage(
    String name, Map<String, String> settings, @Nullable String workersGroup) {
  static final String OWN_GROUP = "consumer.override.group.id";
  static final String SLOT = "slot.name";

  private static final String TOPICS = "topics";
  private static final String TOPICS_REGEX = "topics.regex";
  private static final Pattern USER = Pattern.compile("username\\s*=\\s*\"([^\"]+)\"");

  /** Debezium's setting, and its name before version 2. */
  private static final List<String> HISTORY =
      List.of("schema.history.internal.kafka.topic", "database.history.kafka.topic");

  /**
   * A replication slot. Its name is unique in the whole PostgreSQL server, not only in a database.
   * A part that is a secret stands in the cluster as a reference.
   */
  record Slot(String host, String port, String name) {
    /** Checks whether both are the same, or references hide whether they are. */
    boolean mayBe(Slot other) {
      return mayEqual(host, other.host) && mayEqual(port, other.port) && mayEqual(name, other.name);
    }

    private static boolean mayEqual(String one, String other) {
      return one.equalsIgnoreCase(other) || isHidden(one) || isHidden(other);
    }

    private static boolean isHidden(String value) {
      return value.startsWith("${file:" + Worker.SECRETS + "/");
    }
  }

  /** Returns those of {@code kafka-connect.connectors}. */
  public static List<ConnectorUsage> listed(Inventory inventory) {
    return WantedConnector.listed(inventory).stream()
        .map(each -> new ConnectorUsage(each.name(), each.settings(), workersGroup(inventory)))
        .toList();
  }

  /** Returns these connectors of the cluster, as they run on the inventory's workers. */
  public static List<ConnectorUsage> of(Map<String, ConnectorState> stored, Inventory inventory) {
    return new TreeMap<>(stored)
        .entrySet().stream()
            .map(each ->
                new ConnectorUsage(
                    each.getKey(), each.getValue().settings(), workersGroup(inventory)))
            .toList();
  }

  /** Returns the connectors after an install: the listed ones, then the others of the cluster. */
  public static List<ConnectorUsage> after(
      Map<String, ConnectorState> stored, Inventory inventory) {
    Map<String, ConnectorState> others = new TreeMap<>(stored);
    others.keySet().removeAll(WantedConnector.settings(inventory).keySet());
    return Stream.concat(listed(inventory).stream(), of(others, inventory).stream()).toList();
  }

  static @Nullable String workersGroup(Inventory inventory) {
    return inventory.with(Worker.NAME).stream()
        .flatMap(host ->
            Stream.ofNullable(Worker.settings(host).properties().get(InstalledWorker.SINK_GROUP)))
        .map(String::strip)
        .findFirst()
        .orElse(null);
  }

  private String className() {
    return settings.getOrDefault(ConnectorState.CLASS, "");
  }

  /** Connect requires one of two settings of a sink. Some sources have one of the same name. */
  private boolean isSink() {
    return (settings.containsKey(TOPICS) || settings.containsKey(TOPICS_REGEX))
        && !className().matches("(.*\\.)?(Mirror\\w*|\\w*Source(Connector)?)");
  }

  /** Returns the name of the consumer group in which it keeps its offsets, if it is a sink. */
  String groupName() {
    return settings
        .getOrDefault(OWN_GROUP, workersGroup == null ? "connect-" + name : workersGroup)
        .strip();
  }

  /** Returns its consumer group; empty for a source. */
  public Optional<String> group() {
    return isSink() ? Optional.of(groupName()) : Optional.empty();
  }

  /** Returns the topics that a sink may read. */
  public NamePatterns reads() {
    String topics = settings.getOrDefault(TOPICS, "");
    return new NamePatterns(
        topics.isBlank() || topics.contains("${")
            ? List.of("*")
            : Stream.of(topics.split(",", -1)).map(String::strip).toList());
  }

  /** Returns the slot of Debezium's connector for PostgreSQL; empty for any other. */
  Optional<Slot> slot() {
    return className().matches("(.*\\.)?Postgres(Connector)?")
        ? Optional.of(
            new Slot(
                settings.getOrDefault("database.hostname", "").strip(),
                settings.getOrDefault("database.port", "5432").strip(),
                settings.getOrDefault(SLOT, "debezium").strip()))
        : Optional.empty();
  }

  /** Returns what it owns in Kafka. */
  public KafkaOwnership owned(Owner owner) {
    List<Topic> topics = new ArrayList<>();
    List<Account> accounts = new ArrayList<>();
    settings.forEach((setting, value) -> {
      if (HISTORY.contains(setting)) {
        topics.add(new Topic(value.strip(), Storage.HISTORY, "its schema history", owner));
      } else if (setting.equals("offsets.storage.topic")) {
        topics.add(new Topic(value.strip(), Storage.COMPACTED, "its offsets", owner));
      } else if (PlannedConnector.LOGINS.contains(setting)) {
        account(setting, value, owner).ifPresent(accounts::add);
      }
    });
    List<Group> groups = group().map(each -> new Group(each, reads(), owner)).stream().toList();
    return new KafkaOwnership(topics, groups, accounts, connections(owner));
  }

  /** Returns the connections whose addresses its settings show. */
  public List<Connection> connections(Owner owner) {
    return brokerSettings().stream()
        .map(each -> connection(each, settings.getOrDefault(each, ""), owner))
        .toList();
  }

  /** Returns the settings that may list this cluster's brokers. A mirror's source is another. */
  List<String> brokerSettings() {
    return settings.keySet().stream()
        .filter(each -> each.endsWith("bootstrap.servers"))
        .filter(each -> !isMirror() || !each.startsWith("source."))
        .toList();
  }

  Connection connection(String setting, String value, Owner owner) {
    String edit =
        "List it with the brokers' new port and login in " + setting + ", or keep the port.";
    return new Connection(servers(value), isMirror() ? owner : new Owner(owner.name(), edit), null);
  }

  private boolean isMirror() {
    return MirrorSelection.ofConnector(name).isPresent();
  }

  private Optional<Account> account(String setting, String login, Owner owner) {
    if (login.equals(SecretsFile.reference(name, setting))) {
      return Optional.of(new Account(WantedConnector.account(name), owner));
    }
    Matcher user = USER.matcher(login);
    return user.find()
        ? Optional.of(
            new Account(
                user.group(1),
                new Owner(
                    owner.name(),
                    "List the user under security.users, or give the connector another login.")))
        : Optional.empty();
  }

  private static List<ServiceAddress> servers(String list) {
    return Stream.of(list.split(",", -1))
        .flatMap(each -> ServiceAddress.parse(each.replaceFirst(".*://", "")).stream())
        .toList();
  }

  /** Names no setting, because some are passwords. */
  @Override
  public String toString() {
    return "connector " + name;
  }
}
