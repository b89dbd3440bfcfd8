package io.groundwork.controller.component.kafkaconnect;

import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.KafkaFeatures;
import io.groundwork.controller.component.kafka.cluster.KafkaListeners;
import io.groundwork.controller.component.kafka.cluster.KafkaSettings;
import io.groundwork.controller.component.kafka.cluster.KeptListeners;
import io.groundwork.controller.component.kafka.cluster.TopicSettings;
import io.groundwork.controller.component.kafkaconnect.cluster.ConnectSettings;
import io.groundwork.controller.component.kafkaconnect.cluster.ConnectSettings.PluginArchive;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.kafkaconnect.cluster.WorkerRelease;
import io.groundwork.controller.component.kafkaconnect.cluster.WorkerTopic;
import io.groundwork.controller.component.kafkaconnect.worker.WorkerIdentity;
import io.groundwork.controller.component.kafkaconnect.worker.WorkerProperties;
import io.groundwork.controller.component.security.SecuritySettings;
import io.groundwork.controller.component.shared.setting.IgnoredValues;
import io.groundwork.controller.component.shared.setting.JvmOptions;
import io.groundwork.controller.component.shared.setting.LogRules;
import io.groundwork.controller.component.shared.setting.PortConflict;
import io.groundwork.controller.component.shared.setting.SettingProblems;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.controller.component.shared.setting.SettingRules;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.Problems;
import io.groundwork.inventory.value.Version;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Validates the workers of an inventory, before any connection is made. */
final class ConnectValidation {
  private static final long LEAST_HEAP = 128L << 20;

  /** A plug-in's name is part of a directory in plugin.path. */
  private static final Pattern PLUGIN = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");

  private final Inventory inventory;
  private final List<Host> hosts;
  private final Problems problems;
  private final SettingProblems settings;

  ConnectValidation(Inventory inventory, Problems problems) {
    this.inventory = inventory;
    this.hosts = inventory.with(Worker.NAME);
    this.problems = problems;
    this.settings = new SettingProblems(inventory, problems, Worker.NAME);
  }

  void check() {
    if (hosts.isEmpty()) {
      List.of("connectors", "mirrors").forEach(this::warnOfNoWorker);
      return;
    }
    settings.check(h -> SettingRules.heap(of(h).heap(), LEAST_HEAP), "heap");
    settings.check(h -> JvmOptions.check(of(h).jvmOptions(), inventory), "jvm_options");
    LogRules.validate(inventory, settings, Worker.NAME);
    IgnoredValues.check(settings, Worker.NAME, h -> of(h).properties(), h -> of(h).jvmOptions());
    settings.check(h -> SettingRules.digests(of(h).sha512(), of(h).sha256()), "archive");
    settings.checkProperties(
        h -> of(h).properties(),
        (h, name) -> WorkerProperties.problemWith(name, Worker.Login.of(inventory)));
    settings.checkProperties(h -> of(h).properties(), (h, name) -> formerAddress(name));
    settings.check(ConnectValidation::exactlyOnce, "properties", Worker.EXACTLY_ONCE);
    checkPlugins();
    if (hasUsableKafka()) {
      settings.check(this::version, "version");
      settings.check(this::digestWithoutArchive, "archive");
      settings.check(h -> PortConflict.check(inventory, h, Worker.NAME, of(h).port()), "port");
      checkTopics();
      checkUser();
    }
  }

  private void warnOfNoWorker(String setting) {
    String[] place = {"components", Worker.NAME, setting};
    if (problems.isWritten(place)
        && inventory.hosts().values().stream().noneMatch(h -> h.roles().contains(Worker.NAME))) {
      problems.warning(
          "no host has the role " + Worker.NAME + ": the " + setting + " do not run",
          "add " + Worker.NAME + " to the roles of a host",
          place);
    }
  }

  private boolean hasUsableKafka() {
    List<Host> brokers = inventory.with(Broker.NAME);
    if (inventory.hosts().values().stream().noneMatch(h -> h.roles().contains(Broker.NAME))) {
      atRoles(
          "workers of Kafka Connect need brokers, but no host has the role kafka",
          "add kafka to the roles of some hosts");
    } else if (brokers.stream().anyMatch(broker -> KeptListeners.of(broker).isPresent())) {
      atRoles(
          "workers of Kafka Connect cannot use the listeners that the adopted brokers have kept",
          "first change to Groundwork's listeners: docs/guides/adopted.md");
    }
    return !brokers.isEmpty();
  }

  private void atRoles(String message, String hint) {
    problems.error(message, hint, "hosts", hosts.get(0).name(), "roles");
  }

  private @Nullable Violation version(Host host) {
    Version own = of(host).version();
    Version version = WorkerRelease.of(inventory, host).version();
    if (own != null && !own.equals(version)) {
      return new Violation(
          "version " + own + " is not that of kafka, but archive is not set",
          "set archive to the tarball of " + own);
    }
    if (!version.atLeast("3.9")) {
      return new Violation(
          "Kafka Connect " + version + " is too old: it cannot report its health",
          "set version and archive of kafka-connect to 3.9 or later; the brokers can stay");
    }
    if (own == null) {
      return null;
    }
    Violation unknown = KafkaSettings.unsupported(own);
    return unknown == null
        ? SettingRules.release(own)
        : new Violation(unknown.message(), "expected 3.9, or one of " + KafkaFeatures.releases());
  }

  private @Nullable Violation digestWithoutArchive(Host host) {
    ConnectSettings own = of(host);
    return own.archive() == null && (own.sha512() != null || own.sha256() != null)
        ? new Violation(
            "a digest is set, but no archive",
            "set archive, or remove the digest to use kafka's tarball")
        : null;
  }

  /** The sample file of Kafka 2 has these properties, and later releases ignore them. */
  private static @Nullable Violation formerAddress(String name) {
    return name.equals("rest.port") || name.equals("rest.host.name")
        ? Violation.warning(
            "'" + name + "' has no effect: Groundwork sets listeners",
            "remove it; a worker listens on its host's address and kafka-connect.port")
        : null;
  }

  private static @Nullable Violation exactlyOnce(Host host) {
    String value = of(host).properties().get(Worker.EXACTLY_ONCE);
    return value == null || value.matches("(?i)disabled|preparing|enabled")
        ? null
        : new Violation(
            "'" + value + "' is not a value of " + Worker.EXACTLY_ONCE,
            "expected disabled, preparing or enabled");
  }

  private void checkPlugins() {
    Map<String, PluginArchive> plugins = of(hosts.get(0)).plugins();
    if (hosts.stream().anyMatch(host -> !of(host).plugins().equals(plugins))) {
      settings.checkShared(
          new Violation(
              "workers have different plug-ins, but a task can move to any of them",
              "set plugins only under components"),
          "plugins");
      return;
    }
    Map<String, String> names = new HashMap<>();
    new TreeMap<>(plugins)
        .forEach((name, plugin) ->
            settings.checkShared(
                plugin(name, plugin, names.putIfAbsent(plugin.archive(), name)), "plugins", name));
  }

  private static @Nullable Violation plugin(
      String name, PluginArchive plugin, @Nullable String sameArchive) {
    if (!PLUGIN.matcher(name).matches()) {
      return new Violation(
          "'" + name + "' is not a valid name of a plug-in",
          "use up to 64 letters, digits and . _ -");
    }
    return sameArchive == null
        ? SettingRules.digests(plugin.sha512(), plugin.sha256())
        : new Violation(name + " has the same archive as " + sameArchive, "list each archive once");
  }

  private void checkTopics() {
    Map<String, TopicSettings> listed = TopicSettings.listed(inventory);
    for (WorkerTopic topic : WorkerTopic.values()) {
      TopicSettings entry = listed.get(topic.topic());
      if (entry != null) {
        new SettingProblems(inventory, problems, Broker.NAME)
            .checkShared(topic.problemWith(entry), "topics", topic.topic());
      }
    }
  }

  private void checkUser() {
    new SettingProblems(inventory, problems, SecuritySettings.NAME)
        .check(
            host ->
                KafkaListeners.settings(host).users().containsKey(WorkerIdentity.USER)
                    ? new Violation(
                        WorkerIdentity.USER + " is the account of Kafka Connect's workers",
                        "choose another name")
                    : null,
            "users",
            WorkerIdentity.USER);
  }

  private static ConnectSettings of(Host host) {
    return Worker.settings(host);
  }
}
