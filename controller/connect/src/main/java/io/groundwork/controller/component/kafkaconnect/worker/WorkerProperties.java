package io.groundwork.controller.component.kafkaconnect.worker;

import io.groundwork.agent.resource.File;
import io.groundwork.controller.component.InventorySecrets;
import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.PropertiesFormat;
import io.groundwork.controller.component.Templates;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.kafkaconnect.cluster.WorkerTopic;
import io.groundwork.controller.component.kafkaconnect.cluster.Workers;
import io.groundwork.controller.component.kafkaconnect.plugins.PluginSet;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.controller.component.shared.setting.SettingRules;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The file worker.properties: Groundwork's defaults, the inventory's lines, and the fixed ones. */
public record WorkerProperties(List<String> lines) {
  static final String DELAY = "scheduled.rebalance.max.delay.ms";

  private static final String PROVIDERS = "config.providers";
  private static final String JSON = "org.apache.kafka.connect.json.JsonConverter";

  private static final Map<String, String> DEFAULTS =
      Map.of(
          "key.converter",
          JSON,
          "value.converter",
          JSON,
          // Kafka's default leaves the tasks of a stopped worker idle for five minutes.
          DELAY,
          "0",
          // After a crash, a source repeats what it has sent since. Kafka's default is a minute.
          "offset.flush.interval.ms",
          "5000");

  private static final String ADDRESS =
      "it is derived from the host's address and kafka-connect.port";
  private static final String STATE =
      "the workers would no longer find their connectors and offsets";
  private static final String FIXED = "Groundwork sets it";

  /** Why the inventory cannot set a line, by its name or its beginning. */
  private static final Map<String, String> RESERVED =
      Map.ofEntries(
          Map.entry("bootstrap.servers", "it is derived from the hosts with the role kafka"),
          Map.entry("group.id", STATE),
          Map.entry("config.storage.topic", STATE),
          Map.entry("offset.storage.topic", STATE),
          Map.entry("status.storage.topic", STATE),
          Map.entry("client.id", "Groundwork recognizes a worker by its default"),
          Map.entry(Worker.LISTENERS, ADDRESS),
          Map.entry("admin.listeners", ADDRESS),
          Map.entry("rest.advertised.*", ADDRESS),
          Map.entry(Worker.PLUGIN_PATH, "list the plug-ins under kafka-connect.plugins"),
          Map.entry("config.providers.file.*", FIXED),
          Map.entry("connector.client.config.override.policy", FIXED));

  /** Returns why the inventory cannot set a line, or null. */
  public static @Nullable Violation problemWith(String name, Worker.Login login) {
    Map<String, String> reserved = new HashMap<>(RESERVED);
    for (WorkerTopic topic : WorkerTopic.values()) {
      if (name.startsWith(topic.prefix())) {
        reserved.putIfAbsent(
            name,
            "Groundwork creates this topic; for its replicas, list "
                + topic.topic()
                + " under kafka.topics");
      }
    }
    if (login == Worker.Login.SCRAM) {
      WorkerIdentity.propertyNames()
          .forEach(each -> reserved.put(each, "components.security sets it"));
    }
    return SettingRules.property(name, reserved);
  }

  /** Returns the lines that the inventory may change. */
  public static Map<String, String> chosen(Host host) {
    Map<String, String> lines = new TreeMap<>(DEFAULTS);
    lines.putAll(Worker.settings(host).properties());
    return lines;
  }

  static File file(Inventory inventory, Workers workers, Worker worker, PluginSet plugins) {
    Map<String, String> lines = chosen(worker.host());
    lines.put("bootstrap.servers", workers.bootstrapServers());
    lines.put("group.id", Workers.GROUP);
    for (WorkerTopic topic : WorkerTopic.values()) {
      lines.put(topic.prefix() + "topic", topic.topic());
      // Counts only if --only has left out Kafka's phases, so that the worker creates the topic.
      lines.put(topic.prefix() + "replication.factor", String.valueOf(topic.replicas(inventory)));
    }
    lines.put(Worker.LISTENERS, worker.url());
    lines.put("rest.advertised.host.name", IpAddresses.bracketed(worker.host().address()));
    if (!plugins.isEmpty()) {
      lines.put(Worker.PLUGIN_PATH, plugins.path());
    }
    lines.put(PROVIDERS, providers(lines.getOrDefault(PROVIDERS, "")));
    lines.put(
        "config.providers.file.class",
        "org.apache.kafka.common.config.provider.FileConfigProvider");
    lines.put("config.providers.file.param.allowed.paths", Worker.SECRETS);
    lines.put("connector.client.config.override.policy", "All");

    List<String> secrets = new ArrayList<>();
    if (worker.login() == Worker.Login.SCRAM) {
      String password = WorkerIdentity.password(inventory, workers);
      lines.putAll(WorkerIdentity.properties(password));
      secrets.add(password);
    }
    String text =
        Templates.render(
            "kafkaconnect/worker.properties", new WorkerProperties(PropertiesFormat.lines(lines)));
    secrets.addAll(InventorySecrets.in(text, inventory));
    return new File(Worker.PROPERTIES, text, "root", Worker.NAME, "0640", secrets);
  }

  private static String providers(String given) {
    return Stream.of(("file," + given).split(",", -1))
        .map(String::strip)
        .filter(name -> !name.isEmpty())
        .distinct()
        .collect(Collectors.joining(","));
  }
}
