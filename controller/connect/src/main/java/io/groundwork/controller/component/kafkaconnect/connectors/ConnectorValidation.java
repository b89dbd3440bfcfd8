package io.groundwork.controller.component.kafkaconnect.connectors;

import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.agent.query.ConnectorState;
import io.groundwork.controller.component.kafkaconnect.cluster.ConnectorSettings;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.kafkaconnect.cluster.Workers;
import io.groundwork.controller.component.security.SecuritySettings;
import io.groundwork.controller.component.security.UserSettings.Right;
import io.groundwork.controller.component.security.UserValidation;
import io.groundwork.controller.component.shared.setting.SettingProblems;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.Problems;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Validates the connectors of the inventory. */
public final class ConnectorValidation {
  private static final String KEY = "connectors";

  /** The name is part of the names of a file and of an account. */
  static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,55}");

  private static final Pattern CLASS = Pattern.compile("[\\w$]+(\\.[\\w$]+)*");
  private static final Pattern REFERENCE = Pattern.compile("\\$\\{[\\w.-]+:[^}]+}");
  private static final Map<String, String> OWN_SETTINGS =
      Map.of(
          ConnectorState.NAME, "remove it: the key of the connector is its name",
          ConnectorState.CLASS, "use class, beside properties",
          WantedConnector.TASKS, "use tasks, beside properties");

  private final Inventory inventory;
  private final SettingProblems problems;

  private ConnectorValidation(Inventory inventory, Problems problems) {
    this.inventory = inventory;
    this.problems = new SettingProblems(inventory, problems, Worker.NAME);
  }

  public static void validate(Inventory inventory, Problems problems) {
    ConnectorValidation validation = new ConnectorValidation(inventory, problems);
    Map<String, ConnectorSettings> all = WantedConnector.settings(inventory);
    validation.problems.check(
        host ->
            Worker.settings(host).connectors().equals(all)
                ? null
                : new Violation(
                    "the workers have different connectors",
                    "connectors belong to the cluster: list them in components.kafka-connect"),
        KEY);
    new TreeMap<>(all).forEach(validation::validate);
    for (ConnectorOverlap each : ConnectorOverlap.among(ConnectorUsage.listed(inventory))) {
      validation.problems.checkShared(
          new Violation(each.seen() + ": " + each.why(), each.remedy()), KEY, each.second().name());
    }
    ConnectorUsage.listed(inventory).forEach(validation::validateGroup);
    validation.problems.check(validation::exactlyOnce, "properties", Worker.EXACTLY_ONCE);
  }

  private void validateGroup(ConnectorUsage connector) {
    if (connector.group().filter(Workers.GROUP::equals).isPresent()) {
      problems.checkShared(
          new Violation(
              connector + " would use the group " + Workers.GROUP + ", which is the workers'",
              "choose another group"),
          KEY,
          connector.name());
    }
  }

  /** Each source would then write the positions of all, in transactions, with its own account. */
  private @Nullable Violation exactlyOnce(Host host) {
    return Worker.Login.of(inventory) == Worker.Login.SCRAM
            && "enabled"
                .equalsIgnoreCase(Worker.settings(host).properties().get(Worker.EXACTLY_ONCE))
        ? new Violation(
            "exactly-once sources are not supported in a cluster with TLS: a connector's account may not write Connect's offsets",
            "remove " + Worker.EXACTLY_ONCE + "; on running workers, set it to preparing first")
        : null;
  }

  private void validate(String name, ConnectorSettings connector) {
    if (!NAME.matcher(name).matches()) {
      problems.checkShared(
          new Violation(
              "'" + name + "' is not a valid name of a connector",
              "use at most 56 letters, digits and . _ -, and begin with a letter or digit"),
          KEY,
          name);
      return;
    }
    if (MirrorSelection.ofConnector(name).isPresent()) {
      problems.checkShared(
          new Violation(
              "the name " + name + " is reserved for the connectors of mirrors",
              "choose another name"),
          KEY,
          name);
    }
    if (!CLASS.matcher(connector.class_()).matches()) {
      problems.checkShared(
          new Violation(
              "the class of connector " + name + " is not the name of a Java class",
              "write it like io.debezium.connector.postgresql.PostgresConnector"),
          KEY,
          name,
          "class");
    }
    connector
        .properties()
        .forEach((setting, value) ->
            problems.checkShared(property(name, setting, value), KEY, name, "properties", setting));
    for (String converter : List.of("key.converter", "value.converter", "header.converter")) {
      problems.checkShared(ignoredSettings(name, connector, converter), KEY, name, "properties");
    }
    String account = WantedConnector.account(name);
    problems.checkShared(
        UserValidation.check(account, WantedConnector.of(name, connector, inventory).rights()),
        KEY,
        name,
        "topics");
    if (Worker.Login.of(inventory) == Worker.Login.SCRAM) {
      problems.checkShared(accountTaken(name, account), KEY, name);
      problems.checkShared(missingRights(name, connector), KEY, name);
    }
  }

  private @Nullable Violation property(String name, String setting, String value) {
    if (PlannedConnector.OWN_SETTINGS.contains(setting)) {
      return new Violation(
          setting + " of connector " + name + " is set by Groundwork",
          OWN_SETTINGS.getOrDefault(setting, "remove it"));
    }
    List<String> secrets = PlannedConnector.secretsIn(setting, value, inventory);
    if (setting.isBlank() || (!secrets.isEmpty() && setting.contains("}"))) {
      return new Violation(
          "'" + setting + "' of connector " + name + " is not a valid name of a setting", null);
    }
    String written = value;
    for (String secret : PlannedConnector.filledIn(value, inventory)) {
      written = written.replace(secret, "");
    }
    return !secrets.isEmpty() && REFERENCE.matcher(written).find()
        ? new Violation(
            setting + " of connector " + name + " has both a secret and a reference for the worker",
            "use no reference, or one for the whole value: a worker looks up none in the file of secrets")
        : null;
  }

  /** Connect reads a converter's settings from a connector only if that also names the class. */
  private static @Nullable Violation ignoredSettings(
      String name, ConnectorSettings connector, String converter) {
    List<String> ignored =
        connector.properties().keySet().stream()
            .filter(setting -> setting.startsWith(converter + "."))
            .sorted()
            .toList();
    return ignored.isEmpty() || connector.properties().containsKey(converter)
        ? null
        : Violation.warning(
            "Connect ignores " + String.join(", ", ignored) + " of connector " + name,
            "also set its class, as in "
                + converter
                + ": org.apache.kafka.connect.json.JsonConverter");
  }

  private @Nullable Violation accountTaken(String name, String account) {
    boolean isTaken =
        inventory.with(SecuritySettings.NAME).stream()
            .map(host -> host.settings(SecuritySettings.NAME, SecuritySettings.class))
            .anyMatch(security -> security.users().containsKey(account));
    return isTaken
        ? new Violation(
            "the account of connector " + name + " is called " + account + ", like a user",
            "remove that user from security.users, and list the ACLs in the connector's topics")
        : null;
  }

  /** A sink names its topics in a setting that Connect defines; a source's are its own affair. */
  private static @Nullable Violation missingRights(String name, ConnectorSettings connector) {
    List<String> unreadable =
        Stream.of(connector.properties().getOrDefault("topics", "").split(",", -1))
            .map(String::strip)
            .filter(topic -> !topic.isEmpty() && !mayRead(connector, topic))
            .toList();
    if (!unreadable.isEmpty()) {
      return Violation.warning(
          "connector " + name + " may not read " + String.join(", ", unreadable),
          "add topics: {" + unreadable.get(0) + ": [read]} beside its properties");
    }
    return connector.topics().isEmpty()
        ? Violation.warning(
            "connector " + name + " has no ACLs on any topic",
            "add topics: {" + name + ".*: [create, write]} for a source, or [read] for a sink")
        : null;
  }

  private static boolean mayRead(ConnectorSettings connector, String topic) {
    return connector.topics().entrySet().stream()
        .filter(each -> each.getValue().contains(Right.READ))
        .map(Map.Entry::getKey)
        .anyMatch(each ->
            each.endsWith("*")
                ? topic.startsWith(each.substring(0, each.length() - 1))
                : topic.equals(each));
  }
}
