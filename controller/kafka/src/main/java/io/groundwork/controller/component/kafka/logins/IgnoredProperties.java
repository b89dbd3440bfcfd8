package io.groundwork.controller.component.kafka.logins;

import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.KafkaListeners;
import io.groundwork.controller.component.kafka.cluster.KeptListeners;
import io.groundwork.controller.component.kafka.cluster.NetworkListener;
import io.groundwork.controller.component.kafka.process.KafkaProperties;
import io.groundwork.controller.component.kafka.process.ListenerLines;
import io.groundwork.controller.component.security.EncryptionStage;
import io.groundwork.controller.component.security.SecuritySettings;
import io.groundwork.controller.component.shared.setting.IgnoredValues;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.Problems;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the properties of brokers or controllers that Groundwork's listeners leave without effect.
 * It compares them with the generated lines: such a line replaces a property of the same name, and
 * Kafka prefers a line for one listener to the general property.
 */
public final class IgnoredProperties {
  private static final String LISTENER = "listener.name.";
  private static final String MECHANISMS = "sasl.enabled.mechanisms";
  private static final String LOGIN =
      "remove it; security.mechanisms and kafka.listeners.NAME.login select how clients log in";

  private final String service;
  private final KafkaListeners listeners;
  private final boolean hasSecurity;
  private final Map<String, Generated> byHost = new HashMap<>();

  /** Groundwork's lines for a process, and the names of its listeners in lower case. */
  private record Generated(Map<String, String> lines, List<String> names) {}

  public IgnoredProperties(Inventory inventory, Problems problems, String service) {
    EncryptionStage stage = SecuritySettings.wanted(inventory);
    this.service = service;
    this.listeners = new KafkaListeners(stage, stage);
    this.hasSecurity =
        stage.isEncrypted() || problems.isWritten("components", SecuritySettings.NAME);
  }

  /** Returns the warning for one of a host's properties, or null. */
  public @Nullable Violation check(Host host, Map<String, String> properties, String name) {
    if (properties.containsKey(KeptListeners.LISTENERS)
        || (hasSecurity && !host.has(SecuritySettings.NAME))) {
      return null; // The listeners are those of an adopted member, or their settings are invalid.
    }
    Generated generated = byHost.computeIfAbsent(host.name(), key -> generate(host));
    String value = properties.getOrDefault(name, "");
    String general = KafkaProperties.withoutListener(name);
    if (generated.lines().containsKey(name)) {
      return IgnoredValues.overridden(
          "'" + name + "'", value, generated.lines().get(name), hint(general));
    }
    if ((general.startsWith("ssl.") || general.startsWith("sasl."))
        && !listeners.wanted().isEncrypted()
        && !properties
            .getOrDefault(KeptListeners.PROTOCOLS, "")
            .matches("(?is).*(PLAINTEXT|CONTROLLER):\\s*S.*")) {
      return ignored(
          name, "no listener uses TLS or SASL", "remove it; security.encryption switches both on");
    }
    if (name.startsWith("sasl.mechanism.") && listeners.wanted().isEncrypted()) {
      return ignored(name, "members log in to each other with certificates (mTLS)", "remove it");
    }
    return name.equals(general)
        ? shadowed(generated, name, value)
        : unused(generated, name, general);
  }

  private Generated generate(Host host) {
    Map<String, String> lines = ListenerLines.withoutFacts(listeners, host, service);
    if (service.equals(Broker.NAME)) {
      for (NetworkListener listener : NetworkListener.of(host, Facts.NONE)) {
        BrokerLogins.lines(listener.login(), host::name)
            .forEach(
                (name, value) -> lines.put(ListenerLines.prefix(listener.name()) + name, value));
      }
    }
    return new Generated(
        lines,
        new KeptListeners(lines)
            .bound().stream().map(each -> each.name().toLowerCase(Locale.ROOT)).toList());
  }

  /** Names the first listener that has another value than a general property. */
  private static @Nullable Violation shadowed(Generated generated, String name, String value) {
    for (String listener : generated.names()) {
      String prefix = ListenerLines.prefix(listener);
      String own =
          generated.lines().get(prefix + mechanisms(generated, listener).get(0) + "." + name);
      Violation violation =
          IgnoredValues.overridden(
              "on the listener " + listener + ", '" + name + "'",
              value,
              own == null ? generated.lines().get(prefix + name) : own,
              hint(name));
      if (violation != null) {
        return violation;
      }
    }
    return null;
  }

  /** Finds a property for a listener or a SASL mechanism that the process does not have. */
  private @Nullable Violation unused(Generated generated, String name, String general) {
    String[] scope =
        name.substring(LISTENER.length(), name.length() - general.length() - 1)
            .toLowerCase(Locale.ROOT)
            .split("\\.", -1);
    String listener = scope[0];
    // A member also reads the lines of the listeners to which it connects.
    if (!generated.names().contains(listener)
        && !listener.equalsIgnoreCase(listeners.controllerName())
        && !listener.equalsIgnoreCase(listeners.brokerName())) {
      return ignored(
          name,
          "there is no listener " + listener,
          "use one of "
              + String.join(", ", generated.names())
              + "; kafka.listeners adds others to the brokers");
    }
    return scope.length > 1
            && general.startsWith("sasl.")
            && listeners.wanted().isEncrypted()
            && !mechanisms(generated, listener).contains(scope[1])
        ? ignored(name, "the listener " + listener + " does not offer this mechanism", LOGIN)
        : null;
  }

  private static List<String> mechanisms(Generated generated, String listener) {
    String all = generated.lines().getOrDefault(ListenerLines.prefix(listener) + MECHANISMS, "");
    return List.of(all.toLowerCase(Locale.ROOT).split(",", -1));
  }

  private static Violation ignored(String name, String why, String hint) {
    return Violation.warning("'" + name + "' has no effect: " + why, hint);
  }

  private static String hint(String general) {
    if (general.startsWith("sasl.")
        || general.equals("ssl.client.auth")
        || general.equals(KeptListeners.PROTOCOLS)) {
      return LOGIN;
    }
    return "remove it; components.security defines certificates, logins and ACLs";
  }
}
