package io.groundwork.controller.component.kafka.accounts;

import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.SaslMechanism;
import io.groundwork.agent.resource.KafkaAccounts;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.KafkaListeners;
import io.groundwork.controller.component.security.SecurityChecklist;
import io.groundwork.controller.component.security.SecuritySettings;
import io.groundwork.controller.component.security.ServiceAccounts;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Format;
import io.groundwork.inventory.Inventory;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Creates the configuration for clients that are built on librdkafka, in the form that {@code kcat
 * -F} reads: one {@code name=value} a line, without quotes or escapes.
 */
public final class LibrdkafkaConfig {
  /** The name of the file. */
  public static final String FILE = "librdkafka.properties";

  /** Says which clients cannot log in to Kafka 4 with a password. */
  public static final String LIMIT =
      "Kafka 4 refuses the right password as 'invalid credentials' from librdkafka before 2.6.1,"
          + " on which kcat and many Python, Go and .NET clients are built";

  /** kcat reads lines into 512 bytes, and takes the rest of a longer one for another line. */
  private static final int LINE_BYTES = 510;

  /** The line with which those clients log in, if the brokers offer it. */
  static final String PLAIN = "sasl.mechanisms=PLAIN";

  private static final String SERVERS = "bootstrap.servers=";

  private final List<String> lines = new ArrayList<>();

  /**
   * @param servers addresses of the brokers; clients need only some of them
   * @param authority path of the certificate with which the client recognizes the brokers
   */
  LibrdkafkaConfig(List<String> servers, String authority) {
    String line = SERVERS + servers.get(0);
    for (String server : servers.subList(1, servers.size())) {
      line = fits(line + "," + server) ? line + "," + server : line;
    }
    lines.add("# For kcat -F, and for other clients that are built on librdkafka.");
    lines.add(line);
    lines.add("ssl.ca.location=" + authority);
  }

  /** Warns of {@link #LIMIT} if a plan gives users a password. */
  public static void warnOfNewPasswords(
      Inventory inventory, Map<Resource, Drift> drifted, Findings findings) {
    List<String> users = new ArrayList<>();
    drifted.forEach((resource, drift) -> {
      if (resource instanceof KafkaAccounts accounts) {
        accounts.passwords().keySet().stream()
            .filter(user -> drift.has(KafkaQuery.Accounts.USER + user))
            .forEach(users::add);
      }
    });
    // The services that Groundwork installs are Java clients.
    users.removeAll(ServiceAccounts.with(Map.of(), inventory).keySet());
    if (!users.isEmpty() && needsNewVersion(inventory)) {
      findings.add(
          Finding.warning(
              null,
              SecurityChecklist.PASSWORD_CLIENTS,
              "SASL/SCRAM users on Kafka 4: " + Format.shortList(users.stream().sorted().toList()),
              LIMIT,
              "Update such clients (kcat -V shows its version), "
                  + (offersPlain(inventory)
                      ? "give them " + PLAIN + ", which is on, "
                      : "add PLAIN to security.mechanisms, ")
                  + "or set login: certificate for their users. Java clients are not affected."));
    }
  }

  /** Checks whether {@link #LIMIT} applies to the brokers of an inventory. */
  public static boolean needsNewVersion(Inventory inventory) {
    return inventory.with(Broker.NAME).stream().anyMatch(host -> Broker.settings(host).isKafka4());
  }

  static boolean offersPlain(Inventory inventory) {
    return inventory.with(SecuritySettings.NAME).stream()
        .anyMatch(host ->
            KafkaListeners.settings(host).offeredMechanisms().contains(SaslMechanism.PLAIN));
  }

  void add(String name, String value) {
    lines.add(name + "=" + value);
  }

  void addPassword(String user, String password) {
    String line = "sasl.password=" + password;
    lines.add("# With Kafka 4, a password needs librdkafka 2.6.1 or later.");
    lines.add("security.protocol=SASL_SSL");
    lines.add("sasl.mechanisms=SCRAM-SHA-512");
    lines.add("sasl.username=" + user);
    if (!fits(line) || !password.equals(password.strip())) {
      lines.add(
          "# kcat cannot read this password from a file: it is too long, or has outer spaces.");
    }
    lines.add(line);
  }

  private static boolean fits(String line) {
    return line.getBytes(StandardCharsets.UTF_8).length <= LINE_BYTES;
  }

  String text() {
    return String.join("\n", lines) + "\n";
  }
}
