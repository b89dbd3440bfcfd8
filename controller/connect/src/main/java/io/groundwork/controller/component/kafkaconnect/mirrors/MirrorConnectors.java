package io.groundwork.controller.component.kafkaconnect.mirrors;

import io.groundwork.agent.mirror.ClusterLogin;
import io.groundwork.agent.mirror.MirrorRecord;
import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.agent.query.ConnectorState;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.kafkaconnect.cluster.Workers;
import io.groundwork.controller.component.kafkaconnect.connectors.WantedConnector;
import io.groundwork.controller.component.security.UserSettings;
import io.groundwork.controller.component.security.UserSettings.Right;
import io.groundwork.inventory.Inventory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The connectors of a mirror, with the settings that replace MirrorMaker's defaults. */
public final class MirrorConnectors {
  private static final String PACKAGE = "org.apache.kafka.connect.mirror.";
  private static final String TRANSFORMS = "org.apache.kafka.connect.transforms.";
  private static final String BYTES = "org.apache.kafka.connect.converters.ByteArrayConverter";
  private static final String TARGET = "target.cluster.";

  /** Kafka takes this for the cluster's default number of replicas. */
  private static final String DEFAULT_REPLICAS = "-1";

  private MirrorConnectors() {}

  /** Returns the names of the connectors that the mirrors may have. */
  public static Stream<String> names(Inventory inventory) {
    return ListedMirror.all(inventory).stream()
        .map(ListedMirror::selection)
        .flatMap(each -> Stream.of(each.messagesConnector(), each.groupsConnector()));
  }

  /** Returns the connectors of all mirrors. */
  public static List<WantedConnector> wanted(Inventory inventory, Workers workers) {
    List<WantedConnector> all = new ArrayList<>();
    for (ListedMirror mirror : ListedMirror.all(inventory)) {
      MirrorSelection selection = mirror.selection();
      Map<String, String> common = common(mirror, workers);
      all.add(
          connector(
              mirror,
              selection.messagesConnector(),
              messages(common, inventory, workers),
              messagesAccount(mirror)));
      if (hasGroups(selection)) {
        all.add(
            connector(
                mirror,
                selection.groupsConnector(),
                groups(common, selection),
                groupsAccount(mirror)));
      }
    }
    return all;
  }

  /** Returns their accounts in an encrypted cluster. This needs no login of a source. */
  public static Map<String, UserSettings> accounts(Inventory inventory) {
    Map<String, UserSettings> accounts = new TreeMap<>();
    for (ListedMirror mirror : ListedMirror.all(inventory)) {
      MirrorSelection selection = mirror.selection();
      accounts.put(WantedConnector.account(selection.messagesConnector()), messagesAccount(mirror));
      if (hasGroups(selection)) {
        accounts.put(WantedConnector.account(selection.groupsConnector()), groupsAccount(mirror));
      }
    }
    return accounts;
  }

  private static boolean hasGroups(MirrorSelection selection) {
    return !selection.groups().all().isEmpty();
  }

  /** MirrorMaker has no task until a topic or group matches. */
  private static WantedConnector connector(
      ListedMirror mirror, String name, Map<String, String> settings, UserSettings account) {
    return new WantedConnector(
        name,
        settings,
        ConnectorState.Target.RUNNING,
        account,
        List.of(TARGET),
        false,
        mirror.place());
  }

  private static Map<String, String> common(ListedMirror mirror, Workers workers) {
    MirrorSelection selection = mirror.selection();
    ClusterLogin source = SourceLogin.of(mirror);
    Map<String, String> settings = new TreeMap<>();
    settings.put("source.cluster.alias", mirror.name());
    settings.put("source.cluster.bootstrap.servers", source.servers());
    source.properties().forEach((name, value) -> settings.put("source.cluster." + name, value));
    // MirrorMaker skips topics that begin with this name and a dot.
    settings.put(TARGET + "alias", "_here");
    settings.put(TARGET + "bootstrap.servers", workers.bootstrapServers());
    encryption(workers).forEach((name, value) -> settings.put(TARGET + name, value));
    settings.put("topics", selection.topics().regularExpressions());
    settings.put("topics.exclude", selection.excludedTopics());
    settings.put(
        "replication.policy.class",
        PACKAGE + (selection.prefix().isEmpty() ? "Identity" : "Default") + "ReplicationPolicy");
    // In the source they would need a right to write, and be lost with it.
    settings.put("offset-syncs.topic.location", "target");
    List.of("key", "value", "header").forEach(part -> settings.put(part + ".converter", BYTES));
    settings.put("errors.tolerance", "none");
    return settings;
  }

  private static Map<String, String> messages(
      Map<String, String> common, Inventory inventory, Workers workers) {
    Map<String, String> settings = new TreeMap<>(common);
    settings.put(ConnectorState.CLASS, PACKAGE + "MirrorSourceConnector");
    settings.put("tasks.max", Integer.toString(workers.all().size()));
    settings.put("source.consumer.isolation.level", "read_committed");
    settings.put("source.consumer.allow.auto.create.topics", "false");
    settings.put("refresh.topics.interval.seconds", "10");
    settings.put("replication.factor", DEFAULT_REPLICAS);
    settings.put("offset-syncs.topic.replication.factor", DEFAULT_REPLICAS);
    settings.put("heartbeats.replication.enabled", "false");
    // The alerts need this label, which only Kafka 4 always adds.
    settings.put("add.source.alias.to.metrics", "true");
    // Both would undo what the inventory of this cluster says.
    settings.put("sync.topic.acls.enabled", "false");
    settings.put("sync.topic.configs.enabled", "false");
    // Connect's producer otherwise writes a batch twice when it repeats a request.
    settings.put("producer.override.enable.idempotence", "true");
    // The default would refuse messages that the topic accepts.
    settings.put("producer.override.max.request.size", Integer.toString(CopyRules.LARGEST_MESSAGE));
    settings.putAll(filters(inventory, workers));
    if (workers.haveMirrorAdmin()) {
      settings.putAll(CopyRules.of(inventory).forMirrorAdmin());
    }
    return settings;
  }

  /** Returns the least settings with which Connect deletes the positions of a missing connector. */
  static Map<String, String> placeholder(MirrorSelection selection, Workers workers) {
    Map<String, String> settings = new TreeMap<>();
    settings.put(ConnectorState.CLASS, PACKAGE + "MirrorSourceConnector");
    settings.put("source.cluster.alias", selection.name());
    settings.put(ConnectorState.RETIRED, "true");
    settings.put("enabled", "false");
    if (workers.login() == Worker.Login.SCRAM) {
      // Connect cannot create the connector's producer without a login. It sends nothing with it,
      // because the worker's own account writes the positions.
      settings.put(
          "producer.override.sasl.jaas.config",
          scramLogin(WantedConnector.account(selection.messagesConnector()), "unused"));
    }
    return settings;
  }

  /** Returns the settings that keep from the standby what it would refuse. */
  static Map<String, String> filters(Inventory inventory, Workers workers) {
    Map<String, String> settings = new TreeMap<>(CopyRules.of(inventory).forMirrorMaker());
    if (workers.all().stream().anyMatch(each -> !each.release().version().atLeast("4.0"))) {
      // These read the source's heartbeats, whatever is selected.
      settings.put("transforms", "drop");
      settings.put("transforms.drop.type", TRANSFORMS + "Filter");
      settings.put("transforms.drop.predicate", "heartbeats");
      settings.put("predicates", "heartbeats");
      settings.put("predicates.heartbeats.type", TRANSFORMS + "predicates.TopicNameMatches");
      settings.put("predicates.heartbeats.pattern", ".*heartbeats");
    }
    return settings;
  }

  private static Map<String, String> groups(Map<String, String> common, MirrorSelection selection) {
    Map<String, String> settings = new TreeMap<>(common);
    settings.put(ConnectorState.CLASS, PACKAGE + "MirrorCheckpointConnector");
    settings.put("tasks.max", "1");
    settings.put("groups", selection.groups().regularExpressions());
    // The default also leaves out the groups of sink connectors.
    settings.put("groups.exclude", selection.excludedGroups());
    settings.put("refresh.groups.interval.seconds", "10");
    settings.put("emit.checkpoints.interval.seconds", "5");
    settings.put("sync.group.offsets.enabled", "true");
    settings.put("sync.group.offsets.interval.seconds", "5");
    settings.put("checkpoints.topic.replication.factor", DEFAULT_REPLICAS);
    return settings;
  }

  private static Map<String, String> encryption(Workers workers) {
    return workers.login() == Worker.Login.PLAIN
        ? Map.of()
        : Map.of(
            "security.protocol", "SASL_SSL",
            "sasl.mechanism", "SCRAM-SHA-512",
            "ssl.truststore.type", "PEM",
            "ssl.truststore.location", Worker.KAFKA_AUTHORITY);
  }

  /** Returns how the probe on a worker's host, which has no key, reaches the receiving cluster. */
  static ClusterLogin targetLogin(ListedMirror mirror, Workers workers) {
    return targetLogin(
        mirror,
        workers,
        account -> workers.credentials().password(account, messagesAccount(mirror)));
  }

  /** Does the same for a command that installs no new password. */
  static ClusterLogin installedLogin(ListedMirror mirror, Workers workers) {
    return targetLogin(
        mirror, workers, account -> workers.credentials().installedPassword(account));
  }

  private static ClusterLogin targetLogin(
      ListedMirror mirror, Workers workers, UnaryOperator<String> password) {
    Map<String, String> properties = new TreeMap<>(encryption(workers));
    if (!properties.isEmpty()) {
      String account = WantedConnector.account(mirror.selection().messagesConnector());
      properties.put("sasl.jaas.config", scramLogin(account, password.apply(account)));
    }
    return new ClusterLogin(workers.bootstrapServers(), properties);
  }

  private static String scramLogin(String account, String password) {
    return "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"%s\" password=\"%s\";"
        .formatted(account, password);
  }

  /**
   * The probe uses this account, too: it reads the copies and the checkpoints, and sets the groups.
   */
  private static UserSettings messagesAccount(ListedMirror mirror) {
    MirrorSelection selection = mirror.selection();
    Map<String, List<Right>> topics = new TreeMap<>();
    selection
        .copies()
        .all()
        .forEach(topic ->
            topics.put(
                topic,
                List.of(
                    Right.READ, Right.WRITE, Right.CREATE, Right.ALTER, Right.DESCRIBE_CONFIGS)));
    topics.put(selection.pairsTopic(), List.of(Right.READ, Right.WRITE, Right.CREATE));
    topics.put(MirrorRecord.TOPIC, List.of(Right.READ, Right.WRITE, Right.CREATE));
    topics.put(selection.checkpointsTopic(), List.of(Right.READ));
    return UserSettings.ofService(
        mirror.settings().renewal(), topics, selection.groups().all(), List.of());
  }

  /** Kafka requires the right to read a topic of whoever commits offsets in it. */
  private static UserSettings groupsAccount(ListedMirror mirror) {
    MirrorSelection selection = mirror.selection();
    Map<String, List<Right>> topics = new TreeMap<>();
    selection.copies().all().forEach(topic -> topics.put(topic, List.of(Right.READ)));
    topics.put(selection.pairsTopic(), List.of(Right.READ));
    topics.put(selection.checkpointsTopic(), List.of(Right.READ, Right.WRITE, Right.CREATE));
    return UserSettings.ofService(
        mirror.settings().renewal(), topics, selection.groups().all(), List.of());
  }
}
