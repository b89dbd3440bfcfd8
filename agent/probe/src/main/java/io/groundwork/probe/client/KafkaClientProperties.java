package io.groundwork.probe.client;

import io.groundwork.agent.query.MemberLogin;
import io.groundwork.agent.query.ToolAnswer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Creates the settings for Kafka clients. */
public final class KafkaClientProperties {
  private static final int SHARED_MILLIS = 30_000;
  private static final int REQUEST_MILLIS = 10_000;
  private static final int CONNECT_MILLIS = 3000;

  /** Signed the certificates that brokers show to clients, if they are not Groundwork's own. */
  private static final String GIVEN_AUTHORITY = "/etc/kafka/clients-authority.pem";

  /** The name under which brokers know the probe. */
  public static final String CLIENT_ID = "groundwork-probe";

  /** Precedes addresses whose connections are encrypted. */
  static final String ENCRYPTED = "SSL://";

  /** Where the services of a host keep its certificate. */
  private static final List<String> DIRECTORIES = List.of("/etc/kafka", "/etc/kafka-controller");

  public static Map<String, Object> admin(String bootstrap, QueryDeadline deadline) {
    int millis = deadline.remainingMillis();
    Map<String, Object> settings = common(bootstrap, millis);
    settings.put("default.api.timeout.ms", millis);
    return settings;
  }

  /**
   * Returns the settings for an admin client that answers many queries. Each query has its own
   * deadline; these limits only end requests that no query waits for any more.
   *
   * @param controllers host:port of the controllers; empty to ask the brokers
   */
  static Map<String, Object> sharedAdmin(String brokers, String controllers) {
    Map<String, Object> settings = common(brokers + controllers, SHARED_MILLIS);
    settings.put("default.api.timeout.ms", SHARED_MILLIS);
    settings.put("request.timeout.ms", REQUEST_MILLIS);
    settings.put("socket.connection.setup.timeout.ms", CONNECT_MILLIS);
    settings.put("socket.connection.setup.timeout.max.ms", CONNECT_MILLIS);
    if (!controllers.isEmpty()) {
      settings.put("bootstrap.controllers", settings.remove("bootstrap.servers"));
    }
    return settings;
  }

  public static Map<String, Object> producer(String bootstrap, QueryDeadline deadline) {
    int millis = deadline.remainingMillis();
    Map<String, Object> settings = common(bootstrap, millis);
    settings.put("key.serializer", ByteArraySerializer.class);
    settings.put("value.serializer", ByteArraySerializer.class);
    settings.put("acks", "all");
    settings.put("linger.ms", 0);
    settings.put("enable.idempotence", false);
    settings.put("max.block.ms", millis);
    settings.put("delivery.timeout.ms", millis);
    settings.put("buffer.memory", 1 << 20);
    return settings;
  }

  public static Map<String, Object> consumer(String bootstrap, QueryDeadline deadline) {
    int millis = deadline.remainingMillis();
    Map<String, Object> settings = common(bootstrap, millis);
    settings.put("key.deserializer", ByteArrayDeserializer.class);
    settings.put("value.deserializer", ByteArrayDeserializer.class);
    settings.put("enable.auto.commit", false);
    settings.put("auto.offset.reset", "earliest");
    settings.put("default.api.timeout.ms", millis);
    settings.put("fetch.max.wait.ms", 100);
    return settings;
  }

  private static Map<String, Object> common(String bootstrap, int millis) {
    Map<String, Object> settings = new HashMap<>();
    String listener = MemberLogin.listener(bootstrap);
    settings.put("bootstrap.servers", MemberLogin.addresses(bootstrap).replace(ENCRYPTED, ""));
    if (listener != null) {
      settings.putAll(LocalMembers.THIS_HOST.clientSettings(listener));
    } else if (bootstrap.contains(ENCRYPTED)) {
      addCertificates(settings);
    }
    settings.put("client.id", CLIENT_ID);
    settings.put("request.timeout.ms", millis);
    // Brokers learn about a new topic within milliseconds, but the default backoff grows to one
    // second.
    settings.put("retry.backoff.ms", 20);
    settings.put("retry.backoff.max.ms", 100);
    // Metrics are useless for a client that lives for one second.
    settings.put("metric.reporters", "");
    settings.put("enable.metrics.push", false);
    return settings;
  }

  /**
   * Returns the login of this host's broker at a listener. Placeholders are filled in, because an
   * unprivileged tool cannot read the files of the config providers.
   */
  public static ToolAnswer.Credentials ofMember(String listener) {
    Map<String, String> settings = LocalMembers.THIS_HOST.clientSettings(listener);
    Map<String, String> filled =
        new HashMap<>(new AbstractConfig(new ConfigDef(), settings, false).originalsStrings());
    filled.keySet().removeIf(name -> name.startsWith("config.providers"));
    return new ToolAnswer.Credentials(filled);
  }

  /**
   * Returns the CAs of the certificates that brokers may show to clients with a password, as PEM.
   */
  public static String authoritiesForClients() {
    String own = read(certificateDirectory(DIRECTORIES) + "/authority.pem");
    return Files.exists(Path.of(GIVEN_AUTHORITY)) ? read(GIVEN_AUTHORITY) + "\n" + own : own;
  }

  private static String read(String path) {
    try {
      return Files.readString(Path.of(path));
    } catch (IOException e) {
      throw new UncheckedIOException(path + " cannot be read", e);
    }
  }

  static String jaasConfig(String module, String user, String password) {
    return module + " required username=" + quoted(user) + " password=" + quoted(password) + ";";
  }

  private static String quoted(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }

  /** Returns a number that changes when the host gets another key; 0 if it has none. */
  static long keyVersion() {
    return Path.of(certificateDirectory(DIRECTORIES), "host.pem").toFile().lastModified();
  }

  /**
   * Returns the first directory with a certificate, preferring one in which neither it nor its CA
   * is missing, cut off or expired. A broker's files are written only after the gates of the
   * controllers have passed.
   */
  static String certificateDirectory(List<String> directories) {
    List<String> present =
        directories.stream().filter(each -> Files.exists(Path.of(each, "host.pem"))).toList();
    return present.stream()
        .filter(each -> isUsable(Path.of(each, "host.pem")))
        .filter(each -> isUsable(Path.of(each, "authority.pem")))
        .findFirst()
        .orElse((present.isEmpty() ? directories : present).get(0));
  }

  private static boolean isUsable(Path certificate) {
    try {
      String text = Files.readString(certificate);
      return text.strip().endsWith("-----END CERTIFICATE-----") && !hasExpired(text);
    } catch (IOException e) {
      // If no other directory is usable, Kafka's client reports what is wrong with this one.
      return false;
    }
  }

  private static boolean hasExpired(String certificate) {
    try {
      String first = certificate.lines().findFirst().orElse("");
      return Instant.parse(first.replace("Valid until ", "")).isBefore(Instant.now());
    } catch (DateTimeParseException e) {
      // Kafka's client reads the file next, and reports what is wrong with it.
      return false;
    }
  }

  /** Uses the certificate of this host, with which its own service proves who it is. */
  private static void addCertificates(Map<String, Object> settings) {
    String directory = certificateDirectory(DIRECTORIES);
    settings.put("security.protocol", "SSL");
    settings.put("ssl.keystore.type", "PEM");
    settings.put("ssl.keystore.location", directory + "/host.pem");
    settings.put("ssl.truststore.type", "PEM");
    settings.put("ssl.truststore.location", directory + "/authority.pem");
  }

  private KafkaClientProperties() {}
}
