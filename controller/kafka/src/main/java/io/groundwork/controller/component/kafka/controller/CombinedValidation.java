package io.groundwork.controller.component.kafka.controller;

import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.ControllerListener;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.cluster.KafkaSettings;
import io.groundwork.controller.component.kafka.cluster.KeptListeners;
import io.groundwork.controller.component.shared.setting.SettingProblems;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.Problems;
import org.jspecify.annotations.Nullable;

/** Validates kafka.combined. */
public final class CombinedValidation {
  private CombinedValidation() {}

  public static void check(Inventory inventory, Problems problems) {
    new SettingProblems(inventory, problems, Broker.NAME)
        .check(
            host -> Controllers.isCombined(host) ? violation(host) : brokerOnly(host), "combined");
  }

  /** Kafka does not start a broker that listens for controllers without being one. */
  private static @Nullable Violation brokerOnly(Host host) {
    KafkaSettings settings = Broker.settings(host);
    KeptListeners kept = KeptListeners.of(host).orElse(null);
    return kept != null && settings.stage().hasControllers() && ControllerListener.of(kept) != null
        ? new Violation(
            "the broker on "
                + host.name()
                + " is no controller, but has the listener "
                + ControllerListener.name(settings.properties()),
            "give this host kafka.properties.listeners without it")
        : null;
  }

  private static @Nullable Violation violation(Host host) {
    KafkaSettings settings = Broker.settings(host);
    if (!settings.adopted()) {
      return new Violation(
          "broker and controller share a process only in adopted clusters",
          "remove it, and give three hosts the role kafka-controller");
    }
    if (settings.stage().usesZooKeeper()) {
      return new Violation(
          "a broker that is a controller, too, cannot use ZooKeeper",
          "set kafka.metadata: kraft, or remove combined");
    }
    if (host.has(Controllers.NAME)) {
      return new Violation(
          "the broker on " + host.name() + " is its controller already",
          "remove the role kafka-controller from this host");
    }
    String name = ControllerListener.name(settings.properties());
    return Controllers.keptListener(host) == null
        ? new Violation(
            "kafka.properties.listeners has no listener " + name + " for the controller",
            "add the one that the process runs with, such as " + name + "://:9093")
        : null;
  }
}
