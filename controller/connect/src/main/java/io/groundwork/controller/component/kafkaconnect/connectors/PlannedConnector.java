package io.groundwork.controller.component.kafkaconnect.connectors;

import io.groundwork.agent.query.ConnectorState;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.KafkaConnector;
import io.groundwork.agent.secret.PluginSecrets;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.kafkaconnect.cluster.Workers;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.Masker;
import io.groundwork.inventory.Secret;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Divides a connector into what Connect may store, and the secrets for the workers' files. A value
 * that contains a secret goes into the file as a whole.
 */
final class PlannedConnector {
  /** The settings with which the clients that Connect creates for a connector log in. */
  static final List<String> LOGINS =
      List.of(
          "producer.override.sasl.jaas.config",
          "consumer.override.sasl.jaas.config",
          "admin.override.sasl.jaas.config");

  /** Connect reads these before it looks references up. */
  static final Set<String> OWN_SETTINGS =
      Set.of(
          ConnectorState.NAME,
          ConnectorState.CLASS,
          WantedConnector.TASKS,
          KafkaConnector.GENERATION);

  private final WantedConnector wanted;
  private final Map<String, String> clear;
  private final Map<String, String> stored = new TreeMap<>();
  private final Map<String, String> secrets = new TreeMap<>();
  private final SecretsFile file;
  private final int generation;

  PlannedConnector(PlanContext planContext, Workers workers, WantedConnector wanted) {
    this.wanted = wanted;
    this.clear = new TreeMap<>(wanted.settings());
    clear.put(ConnectorState.NAME, wanted.name());
    Inventory inventory = planContext.inventory();
    if (workers.login() == Worker.Login.SCRAM) {
      String login = login(workers, wanted);
      Stream.concat(
              LOGINS.stream(),
              wanted.loginPrefixes().stream().map(prefix -> prefix + "sasl.jaas.config"))
          .forEach(setting -> clear.putIfAbsent(setting, login));
    }
    clear.forEach((setting, value) -> {
      boolean isSecret = !secretsIn(setting, value, inventory).isEmpty();
      stored.put(setting, isSecret ? SecretsFile.reference(wanted.name(), setting) : value);
      if (isSecret) {
        secrets.put(setting, value);
      }
    });
    this.file = new SecretsFile(planContext, wanted.name(), secrets);
    this.generation = file.generation(workers);
    if (!secrets.isEmpty()) {
      stored.put(KafkaConnector.GENERATION, Integer.toString(generation));
    }
  }

  private static String login(Workers workers, WantedConnector wanted) {
    String account = WantedConnector.account(wanted.name());
    return "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"%s\" password=\"%s\";"
        .formatted(account, workers.credentials().password(account, wanted.rights()));
  }

  /** Returns the secrets in a value: those that were filled in, and those that look like one. */
  static List<String> secretsIn(String setting, String value, Inventory inventory) {
    return OWN_SETTINGS.contains(setting)
        ? List.of()
        : Stream.concat(
                filledIn(value, inventory).stream(), PluginSecrets.in(setting, value).stream())
            .toList();
  }

  /** Returns the parts of a value that come from a source of secrets. */
  static List<String> filledIn(String value, Inventory inventory) {
    return inventory.secrets().stream()
        .map(Secret::reveal)
        .filter(each -> each.length() < Masker.SHORTEST ? value.equals(each) : value.contains(each))
        .toList();
  }

  WantedConnector wanted() {
    return wanted;
  }

  /** Returns the settings with their secrets, for a validation before the files are written. */
  Map<String, String> clear() {
    return clear;
  }

  Map<String, String> stored() {
    return stored;
  }

  /** Returns the file of a worker; empty if the connector has no secrets. */
  Optional<File> file(Worker worker) {
    return secrets.isEmpty() ? Optional.empty() : Optional.of(file.on(worker, generation));
  }

  boolean lacksSecrets(Worker worker) {
    return !secrets.isEmpty() && !file.isOn(worker);
  }

  boolean hasFormerSecrets(Worker worker) {
    return secrets.isEmpty() && file.existsOn(worker);
  }

  /**
   * Checks whether a client of the installed connector knows none of the brokers that it should
   * use.
   */
  boolean replacesBrokersOf(ConnectorState installed) {
    return installed.settings().entrySet().stream()
        .filter(each -> each.getKey().endsWith("bootstrap.servers"))
        .anyMatch(each ->
            Collections.disjoint(
                servers(each.getValue()),
                servers(stored.getOrDefault(each.getKey(), each.getValue()))));
  }

  private static List<String> servers(String list) {
    return Stream.of(list.split(",", -1)).map(String::strip).toList();
  }

  KafkaConnector resource(Worker worker) {
    return new KafkaConnector(
        Worker.UNIT, worker.endpoints(), wanted.name(), stored, wanted.state(), wanted.needsTask());
  }
}
