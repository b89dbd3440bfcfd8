package io.groundwork.controller.component.kafkaconnect.connectors;

import io.groundwork.agent.query.ConnectorState;
import io.groundwork.agent.query.ConnectorState.Target;
import io.groundwork.controller.component.kafkaconnect.cluster.ConnectorSettings;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.security.UserSettings;
import io.groundwork.inventory.Inventory;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A connector that the cluster should have.
 *
 * @param settings with its class, and with its secrets in clear text
 * @param rights of its account in an encrypted cluster
 * @param loginPrefixes of further clients of its own that log in with that account; each gets
 *     {@code sasl.jaas.config}
 * @param needsTask false if it may run without a task, because it has found nothing to do
 * @param place its block in the inventory, for messages: {@code kafka-connect.connectors.shop}
 */
public record WantedConnector(
    String name,
    Map<String, String> settings,
    Target state,
    UserSettings rights,
    List<String> loginPrefixes,
    boolean needsTask,
    String place) {
  static final String TASKS = "tasks.max";

  /** Returns those of {@code kafka-connect.connectors}, sorted by name. */
  public static List<WantedConnector> listed(Inventory inventory) {
    return new TreeMap<>(settings(inventory))
        .entrySet().stream().map(each -> of(each.getKey(), each.getValue())).toList();
  }

  static Map<String, ConnectorSettings> settings(Inventory inventory) {
    return inventory.with(Worker.NAME).stream()
        .findFirst()
        .map(host -> Worker.settings(host).connectors())
        .orElse(Map.of());
  }

  static WantedConnector of(String name, ConnectorSettings listed) {
    Map<String, String> settings = new TreeMap<>(listed.properties());
    settings.put(ConnectorState.CLASS, listed.class_());
    settings.put(TASKS, Integer.toString(listed.tasks()));
    return new WantedConnector(
        name,
        settings,
        listed.state(),
        UserSettings.ofService(
            listed.renewal(), listed.topics(), List.of(group(name, settings)), List.of()),
        List.of(),
        true,
        "kafka-connect.connectors." + name);
  }

  /** Returns the consumer group in which a sink keeps its position. */
  static String group(String name, Map<String, String> settings) {
    return settings.getOrDefault("consumer.override.group.id", "connect-" + name);
  }

  /** Returns the name of a connector's account. */
  public static String account(String name) {
    return "connect-" + name;
  }

  /** Returns the accounts of connectors, by name. */
  public static Map<String, UserSettings> accounts(List<WantedConnector> connectors) {
    Map<String, UserSettings> accounts = new TreeMap<>();
    connectors.forEach(each -> accounts.put(account(each.name), each.rights));
    return accounts;
  }

  String className() {
    return settings.getOrDefault(ConnectorState.CLASS, "");
  }

  /** Names no setting, because some are passwords. */
  @Override
  public String toString() {
    return "connector " + name;
  }
}
