package io.groundwork.controller.component.kafka.migration;

import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.cluster.InterBrokerProtocol;
import io.groundwork.controller.component.kafka.cluster.KafkaSettings;
import io.groundwork.controller.component.kafka.cluster.KafkaSettings.Metadata;
import io.groundwork.controller.component.kafka.cluster.KeptListeners;
import io.groundwork.controller.component.kafka.cluster.MetadataStage;
import io.groundwork.controller.component.kafka.cluster.MinInsyncReplicas;
import io.groundwork.controller.component.kafka.cluster.RunningProcess;
import io.groundwork.controller.component.kafka.process.PrincipalBuilder;
import io.groundwork.controller.component.kafka.process.ZooKeeperClient;
import io.groundwork.controller.component.shared.setting.SettingProblems;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.Problems;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Validates kafka.metadata, and the settings of a Kafka 3 cluster that gets controllers. */
public final class MigrationValidation {
  /** The last release with ZooKeeper. It mends faults of the migration that earlier ones have. */
  static final String BRIDGE = "3.9.2";

  private static final String RESERVED = "reserved.broker.max.id";
  private static final String UNSUPPORTED = " does not work with KRaft";

  /** What the brokers enforce with ZooKeeper, and the controllers without. */
  private static final Set<String> ENFORCED =
      Set.of(
          ZooKeeperClient.AUTHORIZER_CLASS,
          "create.topic.policy.class.name",
          "alter.config.policy.class.name");

  private MigrationValidation() {}

  public static void check(Inventory inventory, Problems problems) {
    SettingProblems settings = new SettingProblems(inventory, problems, Broker.NAME);
    settings.check(host -> metadata(Broker.settings(host)), "metadata");
    settings.checkProperties(
        host -> Broker.settings(host).properties(),
        (host, name) -> onlyOfBrokers(inventory, Broker.settings(host), name));
    List<KafkaSettings> all = inventory.with(Broker.NAME).stream().map(Broker::settings).toList();
    if (all.isEmpty() || all.stream().anyMatch(each -> each.stage() != MetadataStage.MIGRATING)) {
      return;
    }
    settings.checkShared(same(all, KafkaSettings::version, "version"), "version");
    settings.checkShared(
        same(
            all,
            each -> each.properties().get(MinInsyncReplicas.SETTING),
            MinInsyncReplicas.SETTING),
        "properties");
    settings.check(host -> protection(inventory, host), "metadata");
    settings.check(host -> id(Broker.settings(host).id(), Broker.settings(host)), "id");
    settings.checkProperties(
        host -> Broker.settings(host).properties(),
        (host, name) ->
            property(
                inventory,
                name,
                Broker.settings(host).properties().getOrDefault(name, "").strip()));
    new SettingProblems(inventory, problems, Controllers.NAME)
        .checkProperties(
            host -> Controllers.settings(host).properties(),
            (host, name) ->
                name.equals(RunningProcess.METADATA_DIR) || name.startsWith("zookeeper.")
                    ? new Violation(
                        "controllers cannot have their own " + name + " during a migration",
                        "remove it: they get the brokers' settings for ZooKeeper, and keep the metadata in data_dir")
                    : null);
  }

  private static @Nullable Violation metadata(KafkaSettings settings) {
    Metadata metadata = settings.metadata();
    String refusal = "Kafka " + settings.version() + " does not support this setting";
    if (settings.isKafka4()) {
      return metadata == null || metadata == Metadata.KRAFT
          ? null
          : new Violation(
              refusal,
              "remove it for a KRaft cluster. One with ZooKeeper stays at "
                  + BRIDGE
                  + " until metadata: kraft is installed");
    }
    if (settings.adopted() && metadata == Metadata.KRAFT) {
      return settings.version().atLeast("3.3")
          ? null
          : new Violation(
              refusal, "upgrade a KRaft cluster to 3.3 or later by hand, then adopt it");
    }
    return settings.stage().hasControllers() && !settings.version().atLeast(BRIDGE)
        ? new Violation(
            refusal,
            "set version "
                + BRIDGE
                + " or a later 3.9; install upgrades the brokers before it migrates")
        : null;
  }

  /** Controllers must log in at the brokers, and must not open what the brokers protect. */
  private static @Nullable Violation protection(Inventory inventory, Host broker) {
    KeptListeners kept = KeptListeners.of(broker).orElse(null);
    String name = kept == null ? KeptListeners.PLAINTEXT : kept.betweenBrokers();
    String protocol = kept == null ? null : kept.protocol(name);
    if (protocol == null || protocol.equals(KeptListeners.PLAINTEXT)) {
      return null;
    }
    boolean areDefined =
        inventory.with(Controllers.NAME).stream()
            .map(host -> KeptListeners.of(host, Controllers.settings(host).properties()))
            .allMatch(own -> !own.bound().isEmpty() && protocol.equals(own.protocol(name)));
    return areDefined
        ? null
        : new Violation(
            "the brokers use "
                + protocol
                + " among themselves, but the controllers have no listener and login of their own",
            "set listeners, and "
                + KeptListeners.PROTOCOLS
                + " with "
                + name
                + ":"
                + protocol
                + ", under kafka-controller.properties: docs/guides/adopted.md");
  }

  private static @Nullable Violation same(
      List<KafkaSettings> all, Function<KafkaSettings, @Nullable Object> value, String name) {
    Set<String> values =
        all.stream()
            .map(each -> Objects.toString(value.apply(each), "none"))
            .collect(Collectors.toCollection(TreeSet::new));
    return values.size() > 1
        ? new Violation(
            "brokers that migrate differ in " + name + ": " + String.join(", ", values),
            "set it only under components")
        : null;
  }

  /** Ids above the reserved range are those that ZooKeeper mode generates. */
  static @Nullable Violation id(@Nullable Integer id, KafkaSettings settings) {
    String reserved = settings.properties().getOrDefault(RESERVED, "1000").strip();
    return id != null && reserved.matches("\\+?[0-9]{1,10}") && id > Long.parseLong(reserved)
        ? new Violation(
            "broker id " + id + " is above " + RESERVED + ", " + reserved,
            "keep the id, and set kafka.properties." + RESERVED + " to " + id + " or more")
        : null;
  }

  private static @Nullable Violation property(Inventory inventory, String name, String value) {
    if (ENFORCED.contains(name) && !value.isEmpty()) {
      return enforced(inventory, name, value);
    }
    if (name.startsWith("authorizer.zookeeper.")) {
      return new Violation(
          "ACLs in another ZooKeeper are not migrated",
          "copy them to the cluster's own ZooKeeper, and remove this property");
    }
    boolean isOn = Boolean.parseBoolean(value);
    return switch (name) {
      case RunningProcess.MIGRATION ->
          new Violation(
              "'" + name + "' cannot be set as a property", "it follows from kafka.metadata");
      case "control.plane.listener.name" ->
          new Violation(name + UNSUPPORTED, "remove it, and run install before you migrate");
      case "broker.id.generation.enable" ->
          isOn ? new Violation(name + UNSUPPORTED, "remove it: every broker has its id") : null;
      case "zookeeper.set.acl" ->
          isOn
              ? new Violation(
                  "the way back could not change znodes that only the brokers may write",
                  "open them with zookeeper-security-migration.sh, and remove this property")
              : null;
      case InterBrokerProtocol.SETTING ->
          value.matches("3\\.9(-IV0)?")
              ? null
              : new Violation(
                  "a migration needs protocol 3.9, not " + value,
                  "remove it: install then raises the protocol first");
      case "leader.imbalance.per.broker.percentage", "log.message.format.version" ->
          Violation.warning(name + " has no effect with KRaft", "remove it");
      default -> null;
    };
  }

  /**
   * Warns of classes that controllers need, but do not get: they may not work there as they are.
   */
  private static @Nullable Violation onlyOfBrokers(
      Inventory inventory, KafkaSettings settings, String name) {
    String value = settings.properties().getOrDefault(name, "").strip();
    if (settings.stage() == MetadataStage.KRAFT && ENFORCED.contains(name) && !value.isEmpty()) {
      Violation missing = enforced(inventory, name, value);
      return missing == null ? null : Violation.warning(missing.message(), missing.hint());
    }
    boolean isMissing =
        name.endsWith("." + PrincipalBuilder.SETTING)
            && PrincipalBuilder.isPlugIn(value)
            && settings.stage().hasControllers()
            && !settings.properties().containsKey(PrincipalBuilder.SETTING)
            && !areGiven(inventory, PrincipalBuilder.SETTING);
    return isMissing
        ? Violation.warning(
            "the controllers must read the principals that " + value + " writes",
            "set "
                + PrincipalBuilder.SETTING
                + " under kafka-controller.properties to a class that can")
        : null;
  }

  private static boolean areGiven(Inventory inventory, String name) {
    return inventory.with(Controllers.NAME).stream()
        .allMatch(host -> Controllers.settings(host).properties().containsKey(name));
  }

  private static @Nullable Violation enforced(Inventory inventory, String name, String value) {

    String theirs =
        value.equals(ZooKeeperClient.AUTHORIZER)
            ? ZooKeeperClient.KRAFT_AUTHORIZER
                + ", with the brokers' super.users and allow.everyone.if.no.acl.found"
            : value.equals(ZooKeeperClient.KRAFT_AUTHORIZER)
                ? "the same class, with the brokers' super.users and allow.everyone.if.no.acl.found"
                : "a class that works with KRaft";
    return areGiven(inventory, name)
        ? null
        : new Violation(
            "the controllers would not enforce " + name,
            "set it under kafka-controller.properties, too: " + theirs);
  }
}
