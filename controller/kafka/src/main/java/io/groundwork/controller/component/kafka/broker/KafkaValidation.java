package io.groundwork.controller.component.kafka.broker;

import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.cluster.KafkaFeatures;
import io.groundwork.controller.component.kafka.cluster.KafkaSettings;
import io.groundwork.controller.component.kafka.cluster.MetadataStage;
import io.groundwork.controller.component.kafka.edits.AcceptedEdits;
import io.groundwork.controller.component.kafka.process.AdvertisedNames;
import io.groundwork.controller.component.kafka.process.KafkaProperties;
import io.groundwork.controller.component.kafka.process.Plugins;
import io.groundwork.controller.component.kafka.topics.TopicValidation;
import io.groundwork.controller.component.security.SecuritySettings;
import io.groundwork.controller.component.shared.setting.IgnoredValues;
import io.groundwork.controller.component.shared.setting.JvmOptions;
import io.groundwork.controller.component.shared.setting.LogRules;
import io.groundwork.controller.component.shared.setting.MemberIds;
import io.groundwork.controller.component.shared.setting.SettingProblems;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.controller.component.shared.setting.SettingRules;
import io.groundwork.controller.component.zookeeper.ZooKeeper;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.Problems;
import io.groundwork.inventory.value.Version;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Validates the Kafka settings of an inventory, before any connection is made. */
public final class KafkaValidation {
  private static final Pattern CHROOT = Pattern.compile("/|(/[A-Za-z0-9._-]+)+");

  private KafkaValidation() {}

  public static void check(Inventory inventory, Problems problems) {
    SettingProblems settings = new SettingProblems(inventory, problems, Broker.NAME);
    settings.check(h -> version(of(h)), "version");
    settings.check(host -> security(inventory, host), "version");
    settings.check(h -> SettingRules.digests(of(h).sha512(), of(h).sha256()), "archive");
    settings.check(
        h -> BrokerHeap.check(of(h).heap(), of(h).properties(), of(h).adopted()), "heap");
    settings.check(h -> JvmOptions.check(of(h).jvmOptions(), inventory), "jvm_options");
    LogRules.validate(inventory, settings, Broker.NAME);
    IgnoredValues.check(settings, Broker.NAME, h -> of(h).properties(), h -> of(h).jvmOptions());
    ListenerValidation.check(inventory, settings);
    AdvertisedNames.validate(inventory, problems);
    settings.check(h -> LogDirectoryValidation.directories(of(h).logDirs()), "log_dirs");
    settings.check(LogDirectoryValidation::zookeeperInside, "log_dirs");
    settings.check(h -> chroot(of(h)), "chroot");

    settings.check(h -> features(of(h)), "features");
    settings.check(h -> topics(of(h).unprotected()), "unprotected");
    settings.checkItems(
        h -> of(h).accept(), (h, entry) -> AcceptedEdits.validate(of(h), entry), "accept");
    settings.check(h -> rack(of(h)), "rack");
    settings.check(h -> Plugins.validate(of(h).plugins()), "plugins");
    TopicValidation.check(inventory, settings);
    settings.checkProperties(
        h -> of(h).properties(), (h, name) -> TopicValidation.remoteMetadata(of(h), name));
    checkRacks(inventory, problems);
    checkRestart(inventory, problems);
    KafkaPropertyValidation.check(inventory, settings, problems);
    KafkaProperties.check(inventory, settings, h -> of(h).version(), h -> of(h).properties());
    MemberIds.checkUnique(
        inventory, Broker.NAME, h -> of(h).id(), "each broker needs its own id", problems);
    if (inventory.with(Broker.NAME).stream().allMatch(h -> of(h).unsupported() == null)) {
      checkCluster(inventory, problems);
    }
  }

  private static @Nullable Violation version(KafkaSettings settings) {
    Version version = settings.version();
    if (version.text().matches("2\\.1[23]-\\d.*")) {
      return new Violation(
          "version " + version + " begins with the version of Scala",
          "write " + version.text().substring(version.text().indexOf('-') + 1));
    }
    Violation unsupported = settings.unsupported();
    return unsupported == null ? SettingRules.release(version) : unsupported;
  }

  /** Older releases lack what the certificates, accounts and quotas need. */
  private static @Nullable Violation security(Inventory inventory, Host host) {
    return of(host).adopted()
            && SecuritySettings.wanted(inventory).isEncrypted()
            && !of(host).version().atLeast("3.5")
        ? new Violation(
            "components.security does not support Kafka " + of(host).version(),
            "set encryption: none until you have upgraded to 3.9.2")
        : null;
  }

  private static @Nullable Violation rack(KafkaSettings settings) {
    String rack = settings.rack();
    if (rack == null) {
      return null;
    }
    if (rack.isBlank() || !rack.equals(rack.strip())) {
      return new Violation("'" + rack + "' is not a valid rack", "expected a name such as a1");
    }
    return settings.properties().containsKey(KafkaSettings.RACK)
        ? new Violation("rack is also set as the property broker.rack", "remove the property")
        : null;
  }

  /** Kafka 3 cannot place the replicas of new topics if only some brokers have a rack. */
  private static void checkRacks(Inventory inventory, Problems problems) {
    List<Host> brokers = inventory.with(Broker.NAME);
    List<Host> without = brokers.stream().filter(h -> of(h).rackOrProperty() == null).toList();
    if (!without.isEmpty() && without.size() < brokers.size()) {
      problems.warning(
          without.get(0).name() + " has no rack, but other brokers have one",
          "set kafka: {rack: …} for all brokers; Kafka 3 creates no topics otherwise",
          "hosts",
          without.get(0).name(),
          Broker.NAME);
    }
  }

  private static void checkRestart(Inventory inventory, Problems problems) {
    List<Host> brokers = inventory.with(Broker.NAME);
    List<Host> byRack =
        brokers.stream().filter(h -> of(h).restart() == KafkaSettings.Restart.RACK).toList();
    if (!byRack.isEmpty() && byRack.size() < brokers.size()) {
      problems.error(
          "brokers of one cluster have different values of restart",
          "set restart only under components",
          "hosts",
          byRack.get(0).name(),
          Broker.NAME,
          "restart");
      return;
    }
    byRack.stream()
        .filter(h -> of(h).rackOrProperty() == null)
        .findFirst()
        .ifPresent(h ->
            problems.error(
                "restart is rack, but " + h.name() + " has no rack",
                "set kafka: {rack: …} for all brokers, or remove restart",
                "hosts",
                h.name(),
                Broker.NAME));
  }

  private static @Nullable Violation features(KafkaSettings settings) {
    Version features = settings.features();
    if (features == null) {
      return null;
    }
    if (!settings.isKafka4()) {
      return new Violation("features is a setting of Kafka 4", "remove it");
    }
    if (KafkaFeatures.levels(features) == null) {
      return new Violation(
          "release " + features + " has no known features",
          "expected one of " + KafkaFeatures.releases());
    }
    Version software = settings.version().majorMinor();
    return features.majorMinor().compareTo(software) > 0
        ? new Violation(
            "features " + features + " are newer than Kafka " + settings.version(),
            "set at most " + software + ", or a newer kafka.version")
        : null;
  }

  private static @Nullable Violation topics(List<String> names) {
    return names.stream()
        .map(TopicValidation::name)
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  private static @Nullable Violation chroot(KafkaSettings settings) {
    if (settings.isKafka4()) {
      return settings.chroot() == null
          ? null
          : new Violation(
              "chroot is a setting for ZooKeeper, which Kafka 4 does not use", "remove it");
    }
    String chroot = settings.chroot();
    return chroot == null || CHROOT.matcher(chroot).matches()
        ? null
        : new Violation("'" + chroot + "' is not a valid chroot", "expected a path such as /kafka");
  }

  private static void checkCluster(Inventory inventory, Problems problems) {
    List<Host> brokers = inventory.with(Broker.NAME);
    if (brokers.isEmpty()) {
      return;
    }
    String first = brokers.get(0).name();
    boolean kraft = of(brokers.get(0)).isKafka4();
    if (brokers.stream().anyMatch(h -> of(h).isKafka4() != kraft)) {
      problems.error(
          "brokers of one cluster have Kafka 3 and Kafka 4",
          "Kafka 3 needs ZooKeeper, Kafka 4 needs controllers: set one of them for all",
          "hosts",
          first,
          Broker.NAME);
      return;
    }
    if (brokers.stream().map(h -> of(h).stage()).distinct().count() > 1) {
      problems.error(
          "brokers of one cluster have different metadata",
          "set metadata only under components",
          "hosts",
          first,
          Broker.NAME,
          "metadata");
      return;
    }
    requireMetadataStore(inventory, problems, first, of(brokers.get(0)));
    long paths = brokers.stream().map(h -> of(h).zookeeperPath()).distinct().count();
    if (paths > 1) {
      problems.error(
          "brokers of one cluster have different chroots",
          "set chroot only under components",
          "hosts",
          first,
          Broker.NAME,
          "chroot");
    }
    if (brokers.stream().map(h -> Optional.ofNullable(of(h).features())).distinct().count() > 1) {
      problems.error(
          "brokers of one cluster have different features",
          "set features only under components",
          "hosts",
          first,
          Broker.NAME,
          "features");
    }
  }

  /** Requires the hosts that keep the cluster's metadata: ZooKeeper members, or controllers. */
  private static void requireMetadataStore(
      Inventory inventory, Problems problems, String first, KafkaSettings settings) {
    MetadataStage stage = settings.stage();
    boolean controllers =
        inventory.hosts().values().stream().anyMatch(h -> h.roles().contains(Controllers.NAME));
    if (stage.hasControllers() && Controllers.hosts(inventory).isEmpty() && !controllers) {
      problems.error(
          (settings.isKafka4() ? "Kafka 4" : "metadata: " + stage.name().toLowerCase(Locale.ROOT))
              + " needs controllers, but no host has the role kafka-controller",
          "add kafka-controller to the roles of three hosts, or of one for a lab",
          "hosts",
          first,
          "roles");
    } else if (!stage.hasControllers() && settings.metadata() == null && controllers) {
      problems.error(
          "Kafka 3 keeps its metadata in ZooKeeper, but a host has the role kafka-controller",
          "set kafka.metadata: migrating to move to KRaft, zookeeper to go back, or kraft once the controllers have taken over (docs/guides/migration.md); or remove the role",
          "hosts",
          inventory.hosts().values().stream()
              .filter(h -> h.roles().contains(Controllers.NAME))
              .findFirst()
              .orElseThrow()
              .name(),
          "roles");
    } else if (stage.usesZooKeeper()
        && inventory.hosts().values().stream().noneMatch(ZooKeeper::hasRole)) {
      problems.error(
          "kafka needs ZooKeeper, but no host has the role zookeeper",
          "add zookeeper to the roles of one or three hosts",
          "hosts",
          first,
          "roles");
    }
  }

  private static KafkaSettings of(Host host) {
    return Broker.settings(host);
  }
}
