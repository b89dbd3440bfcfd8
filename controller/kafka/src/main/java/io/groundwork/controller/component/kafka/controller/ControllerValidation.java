package io.groundwork.controller.component.kafka.controller;

import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.ControllerListener;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.cluster.KafkaControllerSettings;
import io.groundwork.controller.component.kafka.logins.IgnoredProperties;
import io.groundwork.controller.component.kafka.process.KafkaProperties;
import io.groundwork.controller.component.kafka.process.KeyRefusal;
import io.groundwork.controller.component.security.SecuritySettings;
import io.groundwork.controller.component.shared.setting.IgnoredValues;
import io.groundwork.controller.component.shared.setting.JvmOptions;
import io.groundwork.controller.component.shared.setting.LogRules;
import io.groundwork.controller.component.shared.setting.SettingProblems;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.controller.component.shared.setting.SettingRules;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.Problems;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Validates the controllers of an inventory, before any connection is made. */
public final class ControllerValidation {
  private static final long LEAST_HEAP = 128L << 20;

  private static final Map<String, String> OURS =
      Map.of(
          "node.id",
          "set hosts.NAME.kafka-controller.id",
          "process.roles",
          "it is derived from the roles of the host",
          "listeners",
          "it is derived from the host's address and kafka-controller.port",
          "log.dirs",
          "set kafka-controller.data_dir",
          "log.dir",
          "set kafka-controller.data_dir",
          "controller.listener.names",
          "Groundwork sets it",
          "listener.security.protocol.map",
          "Groundwork sets it",
          KeyRefusal.LIST,
          "rebuild and remove maintain that list",
          "controller.quorum.voters",
          "it is derived from the hosts with the role kafka-controller",
          "controller.quorum.bootstrap.servers",
          "it is derived from the hosts with the role kafka-controller");

  private ControllerValidation() {}

  public static void check(Inventory inventory, Problems problems) {
    List<Host> controllers = inventory.with(Controllers.NAME);
    if (controllers.isEmpty()) {
      return;
    }
    SettingProblems settings = new SettingProblems(inventory, problems, Controllers.NAME);
    settings.check(h -> SettingRules.heap(of(h).heap(), LEAST_HEAP), "heap");
    settings.check(h -> JvmOptions.check(of(h).jvmOptions(), inventory), "jvm_options");
    LogRules.validate(inventory, settings, Controllers.NAME);
    IgnoredValues.check(
        settings, Controllers.NAME, h -> of(h).properties(), h -> of(h).jvmOptions());
    settings.check(h -> SettingRules.directory(of(h).dataDir()), "data_dir");
    settings.check(ControllerValidation::sharedDirectory, "data_dir");
    IgnoredProperties ignored = new IgnoredProperties(inventory, problems, Controllers.NAME);
    settings.checkProperties(
        h -> of(h).properties(),
        (h, name) -> {
          Violation refused = SettingRules.property(name, ours(inventory, h));
          return refused == null ? ignored.check(h, of(h).properties(), name) : refused;
        });
    settings.check(host -> listener(inventory, host), "properties", "listeners");
    if (!inventory.with(Broker.NAME).isEmpty()) {
      KafkaProperties.check(
          inventory,
          settings,
          h -> Controllers.kafka(inventory, h).version(),
          h -> of(h).properties());
      settings.check(h -> autoJoin(inventory, h), "properties", KafkaProperties.AUTO_JOIN);
    }
    checkIds(inventory, problems);
    checkNumber(controllers, problems);
    if (inventory.hosts().values().stream().noneMatch(h -> h.roles().contains(Broker.NAME))) {
      problems.error(
          "controllers need brokers, but no host has the role kafka",
          "add kafka to the roles of some hosts",
          "hosts",
          controllers.get(0).name(),
          "roles");
    }
  }

  private static @Nullable Violation autoJoin(Inventory inventory, Host host) {
    return KafkaProperties.isOn(
            of(host).properties(),
            KafkaProperties.AUTO_JOIN,
            Controllers.kafka(inventory, host).version())
        ? Violation.warning(
            "with "
                + KafkaProperties.AUTO_JOIN
                + ", a removed controller takes its vote back if it ever starts again",
            "remove it: install gives new controllers their vote")
        : null;
  }

  /** An adopted controller may keep its listeners. */
  private static Map<String, String> ours(Inventory inventory, Host host) {
    Map<String, String> ours = new HashMap<>(OURS);
    if (!inventory.with(Broker.NAME).isEmpty()
        && Controllers.kafka(inventory, host).adopted()
        && of(host).properties().containsKey("listeners")) {
      ours.keySet().removeAll(ControllerListener.PROPERTIES);
    }
    return ours;
  }

  private static @Nullable Violation listener(Inventory inventory, Host host) {
    Map<String, String> properties = of(host).properties();
    if (!properties.containsKey("listeners")) {
      return null;
    }
    ControllerListener kept = Controllers.keptListener(host);
    if (kept != null && SecuritySettings.wanted(inventory).isEncrypted()) {
      return new Violation(
          "components.security cannot protect a listener that is kept as it is",
          "set encryption: none");
    }
    String name = ControllerListener.name(properties);
    return kept == null || kept.bound().port() != of(host).port()
        ? new Violation(
            "listeners has no " + name + " with port " + of(host).port(),
            "make it agree with kafka-controller.port and " + ControllerListener.NAMES)
        : null;
  }

  private static @Nullable Violation sharedDirectory(Host host) {
    if (!host.has(Broker.NAME)) {
      return null;
    }
    String own = of(host).dataDir();
    for (String directory : Broker.settings(host).logDirs()) {
      if ((own + "/").startsWith(directory + "/") || directory.startsWith(own + "/")) {
        return new Violation(
            own + " overlaps with the broker's log directory " + directory,
            "set another directory: a broker takes every directory in its own for a partition");
      }
    }
    return null;
  }

  /** Brokers and controllers share one number space. */
  private static void checkIds(Inventory inventory, Problems problems) {
    Map<Integer, String> seen = new HashMap<>();
    for (Host host : inventory.with(Broker.NAME)) {
      Integer id = Broker.settings(host).id();
      if (id != null) {
        seen.putIfAbsent(id, "the broker on " + host.name());
      }
    }
    for (Host host : inventory.with(Controllers.NAME)) {
      Integer id = of(host).id();
      String other = id == null ? null : seen.putIfAbsent(id, "the controller on " + host.name());
      if (other != null) {
        problems.error(
            "kafka-controller id " + id + " is already used by " + other,
            "brokers and controllers need different ids, for example 3000 and up for controllers",
            "hosts",
            host.name(),
            Controllers.NAME,
            "id");
      }
    }
  }

  private static void checkNumber(List<Host> controllers, Problems problems) {
    if (controllers.size() % 2 == 0) {
      problems.warning(
          controllers.size()
              + " controllers tolerate no more failures than "
              + (controllers.size() - 1),
          "use three or five, or one for a lab",
          "hosts",
          controllers.get(controllers.size() - 1).name(),
          "roles");
    }
  }

  private static KafkaControllerSettings of(Host host) {
    return Controllers.settings(host);
  }
}
