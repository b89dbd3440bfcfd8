package io.groundwork.controller.explorer;

import io.groundwork.controller.explorer.CredentialHistory.Credential;
import io.groundwork.controller.explorer.Violation.Check;
import io.groundwork.controller.lab.ClientSettings;
import io.groundwork.controller.lab.Lab;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/**
 * Logs in with the present and the retired credentials of users, brokers, workers and connectors.
 */
final class AccessCheck {
  private static final String LOGIN = "sasl.jaas.config";
  private static final String HOSTS_RENEWAL = "security/renewal";

  private final Lab lab;
  private final Workstation workstation;
  private final Connections connections;
  private final CredentialHistory history = new CredentialHistory();

  AccessCheck(Lab lab, Workstation workstation, Connections connections) {
    this.lab = lab;
    this.workstation = workstation;
    this.connections = connections;
  }

  void use(InventoryVersion inventory) {
    history.use(inventory);
  }

  void check(InventoryVersion inventory, RunResult install) throws IOException {
    List<String> topics;
    try (KafkaView kafka = new KafkaView(connections.preferringTls())) {
      topics = kafka.ownTopics();
    }
    List<Credential> present = new ArrayList<>();
    for (String user : inventory.names("security/users")) {
      if (!user.equals(Connections.USER)) {
        Credential credential = ofUser(inventory, user);
        present.add(credential);
        requirePermissions(
            credential, Permissions.of(inventory.at("security/users/" + user), topics), topics);
      }
    }
    List<Credential> services = ofServices(inventory);
    Violation.requireNone(
        Check.ACCESS,
        "cannot log in",
        services.stream().filter(each -> !logsIn(each)).map(Credential::holder).toList());
    present.addAll(services);
    // docs/guides/security.md allows a run to postpone the lock-out of hosts, with this warning.
    boolean isPostponed = install.mentions("still valid");
    List<Credential> retired =
        history.update(inventory, present).stream()
            .filter(each -> !(isPostponed && HOSTS_RENEWAL.equals(each.renewal())))
            .toList();
    Violation.requireNone(
        Check.CREDENTIALS,
        "a retired key or password works",
        retired.stream().filter(this::logsIn).map(Credential::holder).toList());
    System.out.printf(
        "    %d logins work, %d retired ones do not%n", present.size(), retired.size());
  }

  private void requirePermissions(Credential user, Set<String> expected, List<String> topics) {
    try (KafkaView kafka = new KafkaView(connections.with(user.settings()))) {
      if (!kafka.logsIn()) {
        throw new Violation(Check.ACCESS, user.holder() + " cannot log in");
      }
      Set<String> allowed = kafka.permissions(topics);
      if (!allowed.equals(expected)) {
        throw new Violation(
            Check.ACCESS,
            user.holder() + " has " + allowed + ", but the inventory gives " + expected);
      }
    }
  }

  private boolean logsIn(Credential credential) {
    try (KafkaView kafka = new KafkaView(connections.with(credential.settings()))) {
      return kafka.logsIn();
    }
  }

  private Credential ofUser(InventoryVersion inventory, String name) throws IOException {
    Path files = workstation.folder().resolve("client");
    RunResult client = workstation.run(inventory, "client " + name + " -o " + files);
    if (client.exit() != 0) {
      throw new Violation(Check.ACCESS, client.toString());
    }
    String path = "security/users/" + name;
    JsonNode user = inventory.at(path);
    String login = user.path("login").asString("password");
    String password = user.path("password").asString("");
    return new Credential(
        "user " + name,
        login + " " + password,
        password.isEmpty() ? path + "/renewal" : null,
        login.equals("certificate")
            ? Connections.certificate(Files.readString(files.resolve("client.pem")))
            : Connections.password(ClientSettings.read(files).get(LOGIN).toString()));
  }

  /** Returns what a thief would find on the disks. */
  private List<Credential> ofServices(InventoryVersion inventory) throws IOException {
    List<Credential> found = new ArrayList<>();
    // A host keeps its key while one of its services uses it.
    Map<String, String> holders = new TreeMap<>();
    for (String role : List.of("kafka-controller", "kafka")) {
      inventory.hostsWith(role).forEach(host -> holders.put(host, role));
    }
    for (String host : holders.keySet()) {
      String key = "/etc/" + holders.get(host) + "/host.pem";
      String[] read = lab.asRoot(host, "cat /etc/machine-id " + key).split("\n", 2);
      found.add(
          new Credential(
              host + " with machine id " + read[0],
              "certificate",
              HOSTS_RENEWAL,
              Connections.certificate(read[1])));
    }
    for (String host : inventory.hostsWith("kafka-connect")) {
      Properties worker = properties(host, "/etc/kafka-connect/worker.properties");
      found.addAll(ofConnectors(inventory, host));
      found.add(
          new Credential(
              "the workers",
              "password",
              HOSTS_RENEWAL,
              Connections.password(worker.getProperty(LOGIN))));
    }
    return found;
  }

  private List<Credential> ofConnectors(InventoryVersion inventory, String host)
      throws IOException {
    List<Credential> found = new ArrayList<>();
    for (String file :
        lab.asRoot(host, "find /etc/kafka-connect -path '*/secrets/*.properties'")
            .lines()
            .toList()) {
      String entry = file.endsWith("/sink.properties") ? "connectors/sink" : "mirrors/east";
      String login = properties(host, file).getProperty("admin.override." + LOGIN);
      if (login != null) {
        String path = "kafka-connect/" + entry;
        Credential credential =
            new Credential(file, "password", path + "/renewal", Connections.password(login));
        // The account of an unlisted connector may be gone before its file.
        if (inventory.has(path) || logsIn(credential)) {
          found.add(credential);
        }
      }
    }
    return found;
  }

  private Properties properties(String host, String file) throws IOException {
    Properties read = new Properties();
    read.load(new StringReader(lab.asRoot(host, "cat " + file)));
    return read;
  }
}
