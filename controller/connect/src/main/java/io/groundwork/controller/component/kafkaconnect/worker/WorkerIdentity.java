package io.groundwork.controller.component.kafkaconnect.worker;

import io.groundwork.agent.query.RestEndpoint;
import io.groundwork.agent.resource.Directory;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.KeyStores;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.kafkaconnect.cluster.WorkerTopic;
import io.groundwork.controller.component.kafkaconnect.cluster.Workers;
import io.groundwork.controller.component.security.Credentials;
import io.groundwork.controller.component.security.GivenCertificates;
import io.groundwork.controller.component.security.HostIdentity;
import io.groundwork.controller.component.security.RestCertificates;
import io.groundwork.controller.component.security.UserSettings;
import io.groundwork.controller.component.security.UserSettings.Right;
import io.groundwork.inventory.Inventory;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * What a worker proves itself with in an encrypted cluster: an account in Kafka that may use only
 * Connect's group and topics, and a certificate for the REST port. It never gets its host's key,
 * which is Kafka's super user.
 */
public final class WorkerIdentity {
  /** The workers' user in Kafka. */
  public static final String USER = Worker.NAME;

  private static final String STORES = "/etc/kafka-connect/rest";
  private static final String HTTPS = "listeners.https.ssl.";

  /** The files whose change needs a restart. The key stores follow the first two. */
  static final List<String> INPUTS =
      List.of(
          Worker.REST_CERTIFICATE.keyPath(),
          Worker.REST_CERTIFICATE.authorityPath(),
          Worker.KAFKA_AUTHORITY);

  private WorkerIdentity() {}

  /** Returns the workers' account. The inventory must have a worker. */
  public static UserSettings account(Inventory inventory) {
    Map<String, List<Right>> topics = new TreeMap<>();
    for (WorkerTopic each : WorkerTopic.values()) {
      topics.put(each.topic(), List.of(Right.READ, Right.WRITE, Right.DESCRIBE_CONFIGS));
    }
    // With exactly-once sources, the leader writes the settings in transactions.
    List<String> transactions =
        inventory.with(Worker.NAME).stream()
                .anyMatch(
                    host -> Worker.settings(host).properties().containsKey(Worker.EXACTLY_ONCE))
            ? List.of("connect-cluster-" + Workers.GROUP)
            : List.of();
    return UserSettings.ofService(
        Credentials.listedRenewal(inventory), topics, List.of(Workers.GROUP), transactions);
  }

  static String password(Inventory inventory, Workers workers) {
    return workers.credentials().password(USER, account(inventory));
  }

  /** Returns how every client in a worker's process connects to Kafka, without an account. */
  public static Map<String, String> connection() {
    return Map.of(
        "security.protocol", "SASL_SSL",
        "sasl.mechanism", "SCRAM-SHA-512",
        "ssl.truststore.type", "PEM",
        "ssl.truststore.location", Worker.KAFKA_AUTHORITY);
  }

  /** Returns the lines for Kafka and the REST port. Connectors bring their own accounts. */
  static Map<String, String> properties(String password) {
    Map<String, String> lines = new TreeMap<>();
    for (String client : List.of("", "producer.", "consumer.", "admin.")) {
      connection().forEach((name, value) -> lines.put(client + name, value));
    }
    lines.put(
        "sasl.jaas.config",
        "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"%s\" password=\"%s\";"
            .formatted(USER, password));
    lines.put(HTTPS + "client.auth", "required");
    lines.put(HTTPS + "key.password", KeyStores.PASSWORD);
    Map.of("keystore", KeyStores.KEY_FILE, "truststore", KeyStores.TRUSTED_FILE)
        .forEach((store, file) -> {
          lines.put(HTTPS + store + ".type", "PKCS12");
          lines.put(HTTPS + store + ".location", STORES + "/" + file);
          lines.put(HTTPS + store + ".password", KeyStores.PASSWORD);
        });
    return lines;
  }

  /** Returns the names of the lines that {@link #properties} sets. */
  public static Set<String> propertyNames() {
    return properties("").keySet();
  }

  static List<Resource> files(Inventory inventory, Worker worker) {
    RestCertificates rest =
        RestCertificates.of(inventory, worker.host(), Worker.NAME, worker.renewal());
    String brokers =
        HostIdentity.authorityCertificate(inventory)
            + GivenCertificates.of(inventory).map(GivenCertificates::authority).orElse("");
    RestEndpoint.Certificate paths = Worker.REST_CERTIFICATE;
    return List.of(
        new File(paths.keyPath(), rest.key(), "root", "root", "0600", List.of(rest.secret())),
        new File(paths.authorityPath(), rest.trusted(), "root", "root", "0644", false),
        new File(Worker.KAFKA_AUTHORITY, brokers, "root", "root", "0644", false),
        new Directory(STORES, "root", Worker.NAME, "0750", false),
        new KeyStores(STORES, rest.key(), rest.trusted(), Worker.NAME));
  }
}
