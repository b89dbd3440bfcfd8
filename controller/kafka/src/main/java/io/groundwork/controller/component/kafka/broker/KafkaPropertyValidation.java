package io.groundwork.controller.component.kafka.broker;

import io.groundwork.agent.query.ReplicaQuery.Cordon;
import io.groundwork.agent.query.TopicState;
import io.groundwork.controller.component.Components;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.ControllerListener;
import io.groundwork.controller.component.kafka.cluster.InterBrokerProtocol;
import io.groundwork.controller.component.kafka.cluster.KafkaSettings;
import io.groundwork.controller.component.kafka.cluster.KeptListeners;
import io.groundwork.controller.component.kafka.cluster.TopicSettings;
import io.groundwork.controller.component.kafka.logins.IgnoredProperties;
import io.groundwork.controller.component.kafka.process.KafkaProperties;
import io.groundwork.controller.component.kafka.process.KeyRefusal;
import io.groundwork.controller.component.security.SecuritySettings;
import io.groundwork.controller.component.shared.setting.SettingProblems;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.controller.component.shared.setting.SettingRules;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.Problems;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Rejects Kafka properties that would contradict the settings. */
final class KafkaPropertyValidation {
  private static final String CONTROLLERS =
      "it is derived from the hosts with the role kafka-controller";

  private static final String LISTENERS =
      "it is derived from the host's address and kafka.port; for other networks or advertised names, set kafka.listeners; for all interfaces, kafka.bind: all";
  private static final Map<String, String> OURS =
      Map.ofEntries(
          Map.entry("broker.id", "set hosts.NAME.kafka.id"),
          Map.entry("node.id", "set hosts.NAME.kafka.id"),
          Map.entry("listeners", LISTENERS),
          Map.entry("advertised.listeners", LISTENERS),
          Map.entry("log.dirs", "set kafka.log_dirs"),
          Map.entry("log.dir", "set kafka.log_dirs"),
          Map.entry("zookeeper.connect", "it is derived from the zookeeper hosts and kafka.chroot"),
          Map.entry("process.roles", "it is derived from the roles of the host"),
          Map.entry("controller.quorum.voters", CONTROLLERS),
          Map.entry("controller.quorum.bootstrap.servers", CONTROLLERS),
          Map.entry("controller.listener.names", CONTROLLERS),
          Map.entry(KeyRefusal.LIST, "rebuild and remove maintain that list"));

  private static final String SECURITY = "components.security defines listeners and certificates";
  private static final Map<String, String> OURS_IF_ENCRYPTED =
      Map.of(
          "inter.broker.listener.name", SECURITY,
          "security.inter.broker.protocol", SECURITY,
          "listener.security.protocol.map", SECURITY,
          "ssl.keystore.*", SECURITY,
          "ssl.truststore.*", SECURITY,
          "ssl.principal.mapping.rules", SECURITY,
          "authorizer.class.name", "components.security defines the ACLs",
          "super.users", "components.security defines the ACLs",
          "zookeeper.clientCnxnSocket", SECURITY,
          "zookeeper.ssl.*", SECURITY);

  /** The properties with which an adopted cluster defines its listeners itself. */
  private static final Set<String> KEPT =
      Set.of(
          KeptListeners.LISTENERS,
          KeptListeners.ADVERTISED,
          KeptListeners.PROTOCOLS,
          KeptListeners.BETWEEN_BROKERS,
          KeptListeners.PROTOCOL_BETWEEN_BROKERS);

  /** Properties that must refer to the only listener. */
  private static final Set<String> LISTENER =
      Set.of("inter.broker.listener.name", "security.inter.broker.protocol");

  private static final Set<String> REPLICAS =
      Set.of(
          "default.replication.factor",
          "offsets.topic.replication.factor",
          "transaction.state.log.replication.factor");

  private KafkaPropertyValidation() {}

  static void check(Inventory inventory, SettingProblems settings, Problems problems) {
    IgnoredProperties ignored = new IgnoredProperties(inventory, problems, Broker.NAME);
    int brokers = inventory.with(Broker.NAME).size();
    boolean isEncrypted = SecuritySettings.wanted(inventory).isEncrypted();
    settings.checkProperties(
        h -> Broker.settings(h).properties(),
        (h, name) -> {
          KafkaSettings kafka = Broker.settings(h);
          // KafkaProperties reports names that Kafka 4 no longer has.
          if (kafka.isKafka4() && name.startsWith("zookeeper.")) {
            return null;
          }
          if (KeptListeners.of(h).isPresent()) {
            if (KEPT.contains(name)
                || (name.equals(ControllerListener.NAMES) && !kafka.stage().usesZooKeeper())) {
              return null;
            } else if (KeptListeners.BEFORE_KAFKA_3.contains(name)
                && !kafka.version().atLeast("3.0")) {
              return new Violation(
                  "'" + name + "' cannot be set as a property",
                  "write it into listeners or advertised.listeners: Kafka 3 ignores it");
            }
          }
          Violation violation = isEncrypted ? SettingRules.property(name, OURS_IF_ENCRYPTED) : null;
          violation = violation == null ? evaluate(name, kafka, brokers) : violation;
          violation = violation == null ? cacheOverData(inventory, h, name) : violation;
          return violation == null ? ignored.check(h, kafka.properties(), name) : violation;
        });
    settings.checkProperties(
        h -> Broker.settings(h).properties(),
        (h, name) -> UpgradeToKafka3.validate(Broker.settings(h), name));
    settings.check(h -> protocol(Broker.settings(h)), "properties", InterBrokerProtocol.SETTING);
    settings.check(h -> autoJoin(Broker.settings(h)), "properties", KafkaProperties.AUTO_JOIN);
    settings.check(h -> cordon(Broker.settings(h)), "properties", Cordon.SETTING);
  }

  /** Aiven's plug-in for tiered storage empties the directory of its cache at each start. */
  private static @Nullable Violation cacheOverData(Inventory inventory, Host host, String name) {
    String value = Broker.settings(host).properties().getOrDefault(name, "").strip();
    if (!name.matches("rsm[.]config[.].*cache.*") || !value.matches("/\\p{Print}*")) {
      return null;
    }
    Path cache = Path.of(value).normalize();
    return Components.of(inventory).stream()
        .filter(each -> host.has(each.schema().name()))
        .flatMap(each -> each.requirements(inventory, host).dataDirectories().stream())
        .filter(data -> Path.of(data).startsWith(cache) || cache.startsWith(data))
        .findFirst()
        .map(data ->
            new Violation(
                name
                    + " overlaps with the data in "
                    + data
                    + ", and the plug-in empties its cache at each start",
                "set a directory of its own, such as /var/cache/kafka/chunks"))
        .orElse(null);
  }

  private static @Nullable Violation autoJoin(KafkaSettings kafka) {
    return !kafka.combined()
            && KafkaProperties.isOn(kafka.properties(), KafkaProperties.AUTO_JOIN, kafka.version())
        ? new Violation(
            "a broker does not start with " + KafkaProperties.AUTO_JOIN,
            "remove it: install gives new controllers their vote")
        : null;
  }

  private static @Nullable Violation cordon(KafkaSettings kafka) {
    String value = kafka.properties().getOrDefault(Cordon.SETTING, "").strip();
    if (value.isEmpty()
        || value.contains("${")
        || !KafkaProperties.isRead(Cordon.SETTING, kafka.version())) {
      return null;
    }
    List<String> cordoned =
        value.equals(Cordon.ALL) ? kafka.logDirs() : List.of(value.split("\\s*,\\s*", -1));
    if (!kafka.logDirs().containsAll(cordoned)) {
      return new Violation(
          Cordon.SETTING
              + " is "
              + value
              + ", but log_dirs is "
              + kafka.logDirs()
              + ": the broker would not start",
          "name only directories of log_dirs, or * alone; install cordons a dropped one itself");
    }
    return cordoned.containsAll(kafka.logDirs())
        ? Violation.warning(
            "all log directories are cordoned: the broker gets no new partitions, and moves to it can fail",
            "remove " + Cordon.SETTING + "; groundwork remove cordons a broker that leaves")
        : null;
  }

  private static @Nullable Violation protocol(KafkaSettings settings) {
    String value = settings.properties().get(InterBrokerProtocol.SETTING);
    if (value == null) {
      return null;
    }
    if (!value.matches("[0-9]{1,3}(\\.[0-9]{1,3}){1,3}(-IV[0-9]+)?")) {
      return new Violation(
          "'" + value + "' is not a valid protocol version", "expected a version such as 3.9");
    }
    return InterBrokerProtocol.majorMinor(value).compareTo(settings.version().majorMinor()) > 0
        ? new Violation(
            "protocol " + value + " is newer than Kafka " + settings.version(),
            "remove it, or set at most " + settings.version().majorMinor())
        : null;
  }

  private static @Nullable Violation evaluate(String name, KafkaSettings kafka, int brokers) {
    String value = kafka.properties().get(name);
    if (value == null) {
      return null;
    }
    if (LISTENER.contains(name) && !value.equals("PLAINTEXT")) {
      return new Violation(
          name + " is " + value + ", but the advertised listener is PLAINTEXT",
          "remove it, or set PLAINTEXT");
    }
    if (name.equals("listener.security.protocol.map")
        && List.of(value.split(",", -1)).stream()
            .noneMatch(m -> m.strip().startsWith("PLAINTEXT:"))) {
      return new Violation("the listener PLAINTEXT is not in the map", "add PLAINTEXT:PLAINTEXT");
    }
    if (REPLICAS.contains(name)
        && value.strip().matches("\\+?[0-9]{1,9}")
        && Integer.parseInt(value.strip()) > brokers) {
      return new Violation(
          name + " is " + value + ", but the number of brokers is " + brokers,
          "set at most " + brokers + ", or these topics cannot be created");
    }
    String topic = TopicState.BY_REPLICATION_FACTOR.get(name);
    if (topic != null
        && !hasReplicas(kafka.topics().get(topic))
        && value.strip().matches("\\+?0*1")
        && brokers > 1) {
      return Violation.warning(
          name
              + " is 1, as in Apache's sample file: if Kafka creates "
              + topic
              + " with it, that topic fails with one of the "
              + brokers
              + " brokers",
          "list the topic under kafka.topics with more replicas, or remove the property before Kafka creates it");
    }
    return SettingRules.property(name, OURS);
  }

  /** Checks whether the inventory sets a topic's replicas, which install then gives it. */
  private static boolean hasReplicas(@Nullable TopicSettings topic) {
    return topic != null && topic.replicas() != null;
  }
}
