package io.groundwork.probe.client;

import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.security.URIParameter;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import org.jspecify.annotations.Nullable;

/**
 * Derives the settings of a client from the configuration of a broker or controller, as Kafka does
 * for the connections between its own processes.
 *
 * @param jaasFile the value of java.security.auth.login.config; null if it is not set
 * @param directory the process's working directory
 */
record MemberCredentials(
    Map<String, String> properties, @Nullable String jaasFile, Path directory) {
  private static final Pattern TLS =
      Pattern.compile(
          "ssl\\.(keystore\\..*|truststore\\..*|key\\.password|protocol|enabled\\.protocols"
              + "|cipher\\.suites|(endpoint\\.identification|keymanager|trustmanager)\\.algorithm)");
  private static final String MODULES = "org.apache.kafka.common.security.";

  /** Checks whether the process has a listener, or uses one of this name at the controllers. */
  boolean knows(String listener) {
    return entry("listeners", listener + "://") != null || isForControllers(listener);
  }

  /** Returns the settings with which a client is the process itself at a listener. */
  Map<String, String> clientSettings(String listener) {
    String prefix = "listener.name." + listener.toLowerCase(Locale.ROOT) + ".";
    String mapped = entry("listener.security.protocol.map", listener + ":");
    String protocol = mapped == null ? listener : mapped.toUpperCase(Locale.ROOT);
    Map<String, String> settings = new HashMap<>();
    settings.put("security.protocol", protocol);
    properties.forEach((name, value) -> {
      if (name.startsWith("config.providers")) {
        settings.put(name, value);
      }
    });
    if (protocol.endsWith("SSL")) {
      addTls("", settings);
      addTls(prefix, settings);
      if (advertisesCanonicalName(listener)) {
        // The certificates then have these names, and Groundwork knows only the addresses.
        settings.put("client.dns.lookup", "resolve_canonical_bootstrap_servers_only");
      }
    }
    if (protocol.startsWith("SASL_")) {
      String mechanism =
          properties.getOrDefault(
              isForControllers(listener)
                  ? "sasl.mechanism.controller.protocol"
                  : "sasl.mechanism.inter.broker.protocol",
              "GSSAPI");
      String own =
          properties.get(prefix + mechanism.toLowerCase(Locale.ROOT) + ".sasl.jaas.config");
      settings.put("sasl.mechanism", mechanism);
      settings.put("sasl.jaas.config", own == null ? fromJaasFile(listener, mechanism) : own);
    }
    return settings;
  }

  private boolean isForControllers(String listener) {
    return entries("controller.listener.names").anyMatch(listener::equalsIgnoreCase);
  }

  private boolean advertisesCanonicalName(String listener) {
    String advertised = entry("advertised.listeners", listener + "://");
    String address = advertised == null ? entry("listeners", listener + "://") : advertised;
    return address != null && address.startsWith(":") && !isForControllers(listener);
  }

  private Stream<String> entries(String property) {
    return Stream.of(properties.getOrDefault(property, "").split(",", -1)).map(String::strip);
  }

  /** Returns the rest of the entry that begins like this; null if the list has none. */
  private @Nullable String entry(String property, String beginning) {
    return entries(property)
        .filter(each -> each.toUpperCase(Locale.ROOT).startsWith(beginning))
        .map(each -> each.substring(beginning.length()).strip())
        .findFirst()
        .orElse(null);
  }

  private void addTls(String prefix, Map<String, String> settings) {
    properties.forEach((name, value) -> {
      String rest = name.startsWith(prefix) ? name.substring(prefix.length()) : "";
      if (TLS.matcher(rest).matches()) {
        boolean isPath = rest.endsWith(".location") && !value.startsWith("${");
        settings.put(rest, isPath ? directory.resolve(value).toString() : value);
      }
    });
  }

  private String fromJaasFile(String listener, String mechanism) {
    String module =
        MODULES + (mechanism.equals("PLAIN") ? "plain.PlainLoginModule" : "scram.ScramLoginModule");
    for (AppConfigurationEntry entry : section(listener)) {
      Object user = entry.getOptions().get("username");
      Object password = entry.getOptions().get("password");
      if (entry.getLoginModuleName().equals(module) && user != null && password != null) {
        return KafkaClientProperties.jaasConfig(module, user.toString(), password.toString());
      }
    }
    throw new IllegalStateException(
        "Kafka on this host has no username and password for "
            + mechanism
            + " at the listener "
            + listener);
  }

  private List<AppConfigurationEntry> section(String listener) {
    if (jaasFile == null) {
      return List.of();
    }
    Path file = directory.resolve(jaasFile.replaceFirst("^=?(file:(//)?)?", ""));
    Configuration jaas;
    try {
      jaas = Configuration.getInstance("JavaLoginConfig", new URIParameter(file.toUri()));
    } catch (NoSuchAlgorithmException | SecurityException e) {
      // The parser's message quotes the file, which holds passwords.
      throw new IllegalStateException(file + " cannot be read as a JAAS configuration");
    }
    for (String name : List.of(listener.toLowerCase(Locale.ROOT) + ".KafkaServer", "KafkaServer")) {
      AppConfigurationEntry[] entries = jaas.getAppConfigurationEntry(name);
      if (entries != null) {
        return List.of(entries);
      }
    }
    return List.of();
  }

  /** Names no property, because some are passwords. */
  @Override
  public String toString() {
    return "the credentials of a member";
  }
}
