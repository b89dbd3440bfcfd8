package io.groundwork.controller.component.kafka.accounts;

import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.PropertiesFormat;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.KafkaListeners;
import io.groundwork.controller.component.security.Credentials;
import io.groundwork.controller.component.security.GivenCertificates;
import io.groundwork.controller.component.security.HostIdentity;
import io.groundwork.controller.component.security.SecuritySettings;
import io.groundwork.controller.component.security.UserSettings;
import io.groundwork.controller.component.security.UserSettings.Login;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Creates the files with which a client logs in to Kafka. */
public final class ClientFiles {
  /** The file for Java clients. */
  public static final String PROPERTIES = "client.properties";

  static final String KEY = "client.pem";

  private static final String AUTHORITY = "authority.pem";
  private static final String MARK = "# Written by Groundwork for the user %s.\n";

  private final String mark;
  private final Path directory;
  private final LibrdkafkaConfig librdkafka;
  private final Map<String, String> lines = new TreeMap<>();
  private final Map<String, String> files = new LinkedHashMap<>();
  private final List<String> notes = new ArrayList<>();

  private ClientFiles(String user, Path directory, List<String> servers) {
    this.mark = MARK.formatted(user);
    this.directory = directory;
    this.librdkafka = new LibrdkafkaConfig(servers, path(AUTHORITY));
    lines.put("bootstrap.servers", String.join(",", servers));
    lines.put("ssl.truststore.type", "PEM");
    lines.put("ssl.truststore.location", path(AUTHORITY));
  }

  /** Returns the content of each file by its name, for a client that brings no files of its own. */
  public static Map<String, String> of(Inventory inventory, String user, Path directory) {
    return of(inventory, user, directory, ClientCredentials.NONE).files();
  }

  /**
   * Returns the files of a user.
   *
   * @param directory where the client will find the files
   * @throws InvalidInputException if the inventory does not have the user
   */
  public static ClientFiles of(
      Inventory inventory, String user, Path directory, ClientCredentials given) {
    List<Host> brokers =
        inventory.with(Broker.NAME).stream().filter(h -> h.has(SecuritySettings.NAME)).toList();
    UserSettings settings = settings(brokers, user);
    Login login = settings.login();
    given.requireFor(user, login);
    ClientFiles all = new ClientFiles(user, directory, servers(brokers, login));
    OutsideClient outside = new OutsideClient(inventory, brokers.get(0), user, all);
    switch (login) {
      case PASSWORD -> all.usePassword(inventory, user, settings);
      case CERTIFICATE -> {
        var _ = all.add(KEY, Credentials.ofUsers(inventory).certificate(user, settings));
        all.useCertificate();
      }
      case OAUTH -> outside.addToken(given);
      case KERBEROS -> outside.addTicket(given);
      case COMPANY_CERTIFICATE -> outside.addCertificate(given);
    }
    String authority =
        GivenCertificates.of(inventory)
            .filter(certificates -> login != Login.CERTIFICATE)
            .map(GivenCertificates::authority)
            .orElseGet(() -> HostIdentity.authorityCertificate(inventory));
    all.finish(authority);
    return all;
  }

  private static UserSettings settings(List<Host> brokers, String user) {
    if (brokers.isEmpty()) {
      throw new InvalidInputException(
          "no users",
          "the inventory has no components.security, or no broker",
          "Add it: docs/guides/security.md shows how. Clients of other clusters need no files.");
    }
    Map<String, UserSettings> users = KafkaListeners.settings(brokers.get(0)).users();
    UserSettings settings = users.get(user);
    if (settings == null) {
      throw new InvalidInputException(
          "user " + user,
          "it is not in components.security.users, which has: "
              + String.join(", ", users.keySet().stream().sorted().toList()),
          "Add it and run install, or use one of these.");
    }
    return settings;
  }

  private static List<String> servers(List<Host> brokers, Login login) {
    if (login.isOutside()) {
      return OutsideClient.servers(brokers, login);
    }
    SecuritySettings security = KafkaListeners.settings(brokers.get(0));
    int port = login == Login.PASSWORD ? security.scramPort() : security.certificatePort();
    return brokers.stream().map(host -> IpAddresses.endpoint(host.address(), port)).toList();
  }

  /** Returns the content of each file by its name. */
  public Map<String, String> files() {
    return Collections.unmodifiableMap(files);
  }

  /** Returns the names of those that may have a password or a key. */
  public Stream<String> secretFiles() {
    return files.keySet().stream().filter(name -> !name.equals(AUTHORITY));
  }

  /** Returns what the user must know or still do. */
  public List<String> notes() {
    return List.copyOf(notes);
  }

  private void usePassword(Inventory inventory, String user, UserSettings settings) {
    String password = Credentials.ofUsers(inventory).password(user, settings);
    Map<String, String> login = new LinkedHashMap<>();
    login.put("username", user);
    login.put("password", password);
    java("security.protocol", "SASL_SSL");
    java("sasl.mechanism", "SCRAM-SHA-512");
    jaas("org.apache.kafka.common.security.scram.ScramLoginModule required", login);
    librdkafka.addPassword(user, password);
    if (LibrdkafkaConfig.needsNewVersion(inventory)) {
      note(
          LibrdkafkaConfig.LIMIT
              + (LibrdkafkaConfig.offersPlain(inventory)
                  ? "; give those " + LibrdkafkaConfig.PLAIN
                  : ""));
    }
  }

  /** Logs in with the key and the certificate in {@link #KEY}. */
  void useCertificate() {
    both("security.protocol", "SSL");
    java("ssl.keystore.type", "PEM");
    java("ssl.keystore.location", path(KEY));
    librdkafka("ssl.certificate.location", path(KEY));
    librdkafka("ssl.key.location", path(KEY));
  }

  private void finish(String authority) {
    files.put(AUTHORITY, mark + authority);
    files.put(PROPERTIES, mark + String.join("\n", PropertiesFormat.lines(lines)) + "\n");
    files.put(LibrdkafkaConfig.FILE, mark + librdkafka.text());
  }

  void java(String name, String value) {
    lines.put(name, value);
  }

  void librdkafka(String name, String value) {
    librdkafka.add(name, value);
  }

  void both(String name, String value) {
    java(name, value);
    librdkafka(name, value);
  }

  /** Sets the login configuration of Java clients. */
  void jaas(String module, Map<String, String> options) {
    StringBuilder text = new StringBuilder(module);
    options.forEach(
        (name, value) -> text.append(' ').append(name).append('=').append(quoted(value)));
    java("sasl.jaas.config", text + ";");
  }

  /** Adds a file, and returns its path. */
  String add(String name, String text) {
    files.put(name, mark + text);
    return path(name);
  }

  void note(String text) {
    notes.add(text);
  }

  String path(String name) {
    return directory.resolve(name).normalize().toString();
  }

  /** Quotes a value in a login configuration. */
  private static String quoted(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }
}
