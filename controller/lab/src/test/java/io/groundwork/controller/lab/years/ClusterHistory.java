package io.groundwork.controller.lab.years;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.KafkaTarballs;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.OperatorFolder;
import io.groundwork.controller.lab.TopicClients;
import io.groundwork.controller.load.KafkaLoad;
import io.groundwork.controller.load.LoadSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;

/**
 * The years of one cluster, from the oldest Kafka 4 to the newest. Each step runs under load, needs
 * only the installation, and ends with a cluster that has its first messages and consumer offset.
 */
final class ClusterHistory {
  /** In their order. A number is a release, which gets its software and then its features. */
  static final List<String> STEPS =
      List.of(
          "install",
          "replace-controller",
          "4.1.2",
          "lose-controller",
          "4.2.2",
          "move-controllers",
          "brokers",
          "4.3.1",
          "tls",
          "replace-ca",
          "rename",
          "4.4.0",
          "boot");

  private static final String OLDEST = "4.0.0";
  private static final String CONTROLLER = "kafka-controller";
  private static final String ENCRYPTION = "/components/security/encryption";
  private static final String FIRST = "first";
  private static final int MESSAGES = 40;
  private static final long COMMITTED = 25;

  private final OperatorFolder operator;
  private final HostsYaml inventory;
  private final Lab lab;

  ClusterHistory(OperatorFolder operator) {
    this.operator = operator;
    this.inventory = operator.inventory();
    this.lab = operator.lab();
  }

  void take(String step) throws Exception {
    switch (step) {
      case "install" -> install();
      case "replace-controller" -> underLoad(step, this::replaceController);
      case "lose-controller" -> underLoad(step, this::loseController);
      case "move-controllers" -> underLoad(step, this::moveControllers);
      case "brokers" -> underLoad(step, this::exchangeBrokers);
      case "tls" -> requireTls();
      case "replace-ca" -> replaceAuthority();
      case "rename" -> underLoad(step, this::rename);
      case "boot" -> underLoad(step, () -> run("reboot --boot-timeout 3m"));
      default -> underLoad(step, () -> upgrade(step));
    }
    operator.expect(0, "plan");
    try (TopicClients clients = new TopicClients(connection())) {
      clients.assertKept(FIRST, MESSAGES);
      assertThat(
              clients
                  .admin
                  .listConsumerGroupOffsets(FIRST)
                  .partitionsToOffsetAndMetadata()
                  .get()
                  .values())
          .extracting(OffsetAndMetadata::offset)
          .containsExactly(COMMITTED);
    }
  }

  private void install() throws Exception {
    KafkaTarballs.withVersion(lab.onJava17(inventory), OLDEST);
    run("install");
    try (TopicClients clients = new TopicClients(connection())) {
      clients.admin.createTopics(List.of(new NewTopic(FIRST, 1, (short) 3))).all().get();
      clients.write(FIRST, MESSAGES, Duration.ZERO);
      clients.commit(FIRST, FIRST, COMMITTED);
    }
  }

  private void upgrade(String version) {
    KafkaTarballs.withVersion(inventory, version);
    run("install");
    inventory.set("/components/kafka/features", "'" + version.replaceFirst("[.]\\d+$", "") + "'");
    run("install");
    if (version.startsWith("4.4.")) {
      List<String> hosts = hostsWith(CONTROLLER);
      assertThat(operator.registeredControllers(hosts.get(0)))
          .containsExactlyInAnyOrderElementsOf(
              hosts.stream()
                  .map(host ->
                      Integer.valueOf(inventory.get("/hosts/" + host + "/" + CONTROLLER + "/id")))
                  .toList());
    }
  }

  private void replaceController() {
    addFourthController();
    lab.script("reimage", "node4").expectExit(0);
    run("rebuild --host node4 --host-key " + lab.sshFingerprint("node4"));
  }

  private void loseController() {
    addFourthController();
    lab.kill("node4");
    run("remove --host node4 --gone");
    inventory.remove("/hosts/node4");
    blank("node4");
  }

  private void addFourthController() {
    if (!inventory.hosts().contains("node4")) {
      addHost("node4", CONTROLLER, 3003);
      run("install");
    }
  }

  private void moveControllers() {
    for (int number = 5; number <= 7; number++) {
      addHost("node" + number, CONTROLLER, 2999 + number);
    }
    run("install");
    Lab.NODES.forEach(host -> operator.removeRole(host, CONTROLLER, ""));
  }

  /** The new broker gets the id of the lost controller, if that is gone. */
  private void exchangeBrokers() {
    if (inventory.hosts().contains("node4")) {
      operator.addRole("node4", "kafka", 3);
    } else {
      addHost("node4", "kafka", 3003);
    }
    run("install");
    run("rebalance");
    if (hostsWith(CONTROLLER).contains("node3")) {
      operator.removeRole("node3", "kafka", "");
    } else {
      run("remove --host node3 --delete-data node3");
      inventory.remove("/hosts/node3");
    }
  }

  private void requireTls() throws Exception {
    if (hasTls()) {
      return;
    }
    underLoad(
        "tls-both",
        () -> {
          inventory
              .set(ENCRYPTION, "both")
              .set("/components/security/users/load", "{administrator: true}");
          run("install");
        });
    inventory.set(ENCRYPTION, "required");
    underLoad("tls-required", () -> run("install"));
  }

  private void replaceAuthority() throws Exception {
    requireTls();
    Path authority = authority();
    underLoad(
        "new-ca",
        () -> {
          for (String type : List.of("key", "crt")) {
            Files.move(authority.resolve("authority." + type), authority.resolve("former." + type));
          }
          run("install");
        });
    underLoad(
        "former-ca",
        () -> {
          run("restart");
          Files.delete(authority.resolve("former.key"));
          Files.delete(authority.resolve("former.crt"));
          run("install");
        });
  }

  private void rename() throws IOException {
    String former = inventory.get("/cluster");
    Path authority = authority();
    inventory.set("/cluster", "renamed");
    if (hasTls()) {
      Files.move(authority, authority());
    }
    run("install --renamed-from " + former);
  }

  private Path authority() {
    return operator.folder().resolve(inventory.get("/cluster") + "-authority");
  }

  private boolean hasTls() {
    return inventory.get(ENCRYPTION).equals("required");
  }

  private List<String> hostsWith(String role) {
    return inventory.hosts().stream()
        .filter(host -> inventory.list("/hosts/" + host + "/roles").contains(role))
        .toList();
  }

  private void addHost(String host, String role, int id) {
    inventory.set(
        "/hosts/" + host + "/address", lab.kafka4Inventory().get("/hosts/" + host + "/address"));
    operator.addRole(host, role, id);
  }

  /** Puts a new machine in the place of a lost one, with its key among the known hosts. */
  private void blank(String host) {
    lab.script("reimage", host).expectExit(0);
    lab.addHosts();
  }

  private void run(String line) {
    operator.expect(0, line + " --yes");
  }

  private Map<String, Object> connection() throws IOException {
    return hasTls()
        ? operator.client("load")
        : Map.of("bootstrap.servers", String.join(",", lab.brokers()));
  }

  private interface Change {
    void apply() throws IOException;
  }

  private void underLoad(String name, Change change) throws Exception {
    var settings =
        new LoadSettings("load-" + name.replace('.', '-'), 3, 50, 100, Duration.ofMinutes(15));
    try (KafkaLoad load = KafkaLoad.start(connection(), settings)) {
      change.apply();
      lab.end(load, name);
    }
  }
}
