package io.groundwork.controller.component.kafka.controller;

import io.groundwork.agent.former.FormerProcess;
import io.groundwork.controller.component.kafka.cluster.ControllerListener;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.cluster.InterBrokerProtocol;
import io.groundwork.controller.component.kafka.cluster.KafkaSettings;
import io.groundwork.controller.component.kafka.cluster.KeptListeners;
import io.groundwork.controller.component.kafka.cluster.RunningProcess;
import io.groundwork.controller.component.kafka.process.PrincipalBuilder;
import io.groundwork.controller.component.kafka.process.ZooKeeperClient;
import io.groundwork.controller.report.Issue;
import io.groundwork.inventory.value.Version;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Translates what is particular to a process without ZooKeeper, started by another installation,
 * into the inventory's words.
 */
public record FormerKraft(FormerProcess process, Version version) {
  private static final String ROLES = "process.roles";

  /** What Groundwork derives, or reads from the running members. */
  private static final Set<String> DERIVED =
      Set.of(
          ROLES,
          "node.id",
          "broker.id",
          "log.dir",
          "log.dirs",
          Controllers.VOTERS,
          Controllers.BOOTSTRAP);

  /** Checks whether a process of Kafka runs without ZooKeeper. */
  public static boolean isKraft(FormerProcess process) {
    return !process.properties().getOrDefault(ROLES, "").isBlank();
  }

  /** Returns why it cannot be taken over; null if it can. */
  public @Nullable Issue refusal() {
    if (!version.atLeast("3.3")) {
      return refuse(
          "Kafka " + version + " with KRaft is a preview",
          "Upgrade it to 3.3 or later by hand; a cluster of 2.8 cannot be upgraded.");
    }
    if (process.isController()
        && Boolean.parseBoolean(process.properties().get(RunningProcess.MIGRATION))) {
      return refuse(
          "its migration from ZooKeeper has not ended", "End it, or go back to ZooKeeper.");
    }
    return process.isController() && listener() == null
        ? refuse(
            "its listeners have no "
                + ControllerListener.name(process.properties())
                + " with a fixed port",
            "Give it one, and restart it.")
        : null;
  }

  private static Issue refuse(String why, String next) {
    return new Issue("KRaft cannot be taken over", why, next);
  }

  /** Returns the port of a controller that is not refused. */
  public int controllerPort() {
    return Objects.requireNonNull(listener()).bound().port();
  }

  private @Nullable ControllerListener listener() {
    return ControllerListener.of(new KeptListeners(process.properties()));
  }

  /** Returns the settings of a broker that say how it reaches the metadata, by name. */
  public Map<String, Object> brokerSettings() {
    Map<String, Object> settings = new LinkedHashMap<>();
    if (!KafkaSettings.isKafka4(version)) {
      settings.put("metadata", "kraft");
    }
    if (process.isController()) {
      settings.put("combined", true);
    }
    return settings;
  }

  /** Checks whether a property stays out of the inventory: it is derived, or has no effect here. */
  public static boolean isLeftOut(String property) {
    return DERIVED.contains(property)
        || ZooKeeperClient.isForZooKeeper(property)
        || property.equals(InterBrokerProtocol.SETTING);
  }

  /**
   * Returns the inventory's properties of a controller with a process of its own. Groundwork gives
   * it some of the brokers' properties, so it gets Kafka's default where it ran without these.
   *
   * @param brokers the properties of the broker on its host, else of the first one by name
   */
  public Map<String, String> controllerProperties(
      Map<String, String> brokers, String hostName, String address) {
    Map<String, String> lines =
        new TreeMap<>(new KeptListeners(process.properties()).forInventory(hostName, address));
    lines.keySet().removeIf(name -> isLeftOut(name) || name.equals(RunningProcess.METADATA_DIR));
    ControllerProperties.SHARED.forEach((name, standard) -> {
      if (!standard.equals(brokers.getOrDefault(name, standard))) {
        lines.putIfAbsent(name, standard);
      }
    });
    if (PrincipalBuilder.isPlugIn(brokers.getOrDefault(PrincipalBuilder.SETTING, ""))) {
      lines.putIfAbsent(PrincipalBuilder.SETTING, PrincipalBuilder.DEFAULT);
    }
    return lines;
  }

  /** Returns the directory in which a controller has the metadata. */
  public FormerProcess.Data metadataDirectory() {
    return process.data().stream()
        .filter(each -> each.property().equals(RunningProcess.METADATA_DIR))
        .findFirst()
        .orElse(process.data().get(0));
  }
}
