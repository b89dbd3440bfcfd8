package io.groundwork.controller.component.kafka.process;

import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.cluster.KafkaSettings;
import io.groundwork.controller.component.shared.check.ClassesFound;
import io.groundwork.controller.component.shared.check.UnitDropIns;
import io.groundwork.inventory.Host;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the classes that Kafka loads at its start because properties name them. */
public final class PropertyClasses {
  private static final Pattern ONE_CLASS = Pattern.compile(".*\\.class(\\.name)?");
  private static final Set<String> LISTS =
      Set.of("metric.reporters", "kafka.metrics.reporters", "security.providers");
  private static final String PROVIDERS = "config.providers";
  private static final String REMOTE = "remote.log.";

  private PropertyClasses() {}

  /** Returns the gate of a broker or controller; empty if its properties name no class. */
  public static Optional<ClassesFound> gate(PlanContext planContext, String component, Host host) {
    KafkaSettings kafka = Controllers.kafka(planContext.inventory(), host);
    boolean isBroker = component.equals(Broker.NAME);
    return gate(
        planContext,
        component,
        host,
        of(isBroker ? kafka.properties() : ofController(kafka, host)));
  }

  private static Optional<ClassesFound> gate(
      PlanContext planContext, String component, Host host, Map<String, String> classes) {
    if (classes.isEmpty()) {
      return Optional.empty();
    }
    List<String> options =
        component.equals(Broker.NAME)
            ? Broker.settings(host).jvmOptions()
            : Controllers.settings(host).jvmOptions();
    return Optional.of(
        new ClassesFound(
            component,
            host.name(),
            ClassesFound.classPath(Plugins.classPath(planContext, host), options),
            classes,
            !UnitDropIns.exist(planContext.facts(host), component + ".service"),
            "Add the jar with the class to kafka.plugins, or correct the property."));
  }

  /**
   * Returns the same gate. That of a controller also looks for the brokers' classes, if they have
   * the same plug-ins: otherwise all controllers would restart before a broker's gate closes.
   */
  static Optional<ClassesFound> gateBeforeRestarts(
      PlanContext planContext, String component, Host host) {
    Optional<ClassesFound> own = gate(planContext, component, host);
    if (component.equals(Broker.NAME)
        || Controllers.kafka(planContext.inventory(), host).plugins().isEmpty()) {
      return own;
    }
    List<String> classPath =
        ClassesFound.classPath(Plugins.classPath(planContext, host), List.of());
    Map<String, String> classes = new TreeMap<>();
    planContext.hostsWith(Broker.NAME).stream()
        .flatMap(broker -> gate(planContext, Broker.NAME, broker).stream())
        .filter(gate -> gate.isCertain() && gate.classPath().equals(classPath))
        .forEach(gate -> classes.putAll(gate.classes()));
    own.ifPresent(gate -> classes.putAll(gate.classes()));
    return gate(planContext, component, host, classes);
  }

  /** A controller gets the brokers' principal builder, unless it has its own. */
  private static Map<String, String> ofController(KafkaSettings kafka, Host host) {
    Map<String, String> properties = new TreeMap<>(Controllers.settings(host).properties());
    String builder = kafka.properties().getOrDefault(PrincipalBuilder.SETTING, "");
    if (PrincipalBuilder.isPlugIn(builder)) {
      properties.putIfAbsent(PrincipalBuilder.SETTING, builder);
    }
    return properties;
  }

  /** Returns the name of each class, with the property that names it. */
  public static Map<String, String> of(Map<String, String> properties) {
    Map<String, String> classes = new TreeMap<>();
    new TreeMap<>(properties)
        .forEach((name, value) -> {
          for (String item : items(value)) {
            // Only the broker can resolve the reference of a config provider.
            if (!item.isEmpty() && !item.contains("${") && isLoaded(name, item, properties)) {
              classes.putIfAbsent(item, name);
            }
          }
        });
    return classes;
  }

  private static List<String> items(String list) {
    return Stream.of(list.split(",", -1)).map(String::strip).toList();
  }

  private static boolean isLoaded(String name, String item, Map<String, String> properties) {
    if (name.startsWith(PROVIDERS + ".")) {
      return items(properties.getOrDefault(PROVIDERS, "")).stream()
          .anyMatch(provider -> name.equals(PROVIDERS + "." + provider + ".class"));
    } else if (name.startsWith(REMOTE) && name.endsWith(".class.name")) {
      // With a class path of its own, RemoteClassFound looks for it.
      return Boolean.parseBoolean(properties.get(REMOTE + "storage.system.enable"))
          && !properties.containsKey(name.replace(".class.name", ".class.path"));
    } else if (name.endsWith(".assignors")) {
      return KafkaProperties.isKnown(name) && item.contains("."); // Kafka's own have short names.
    }
    // What a property of a plug-in means is not known.
    return LISTS.contains(name)
        || (ONE_CLASS.matcher(name).matches() && KafkaProperties.isKnown(name));
  }
}
