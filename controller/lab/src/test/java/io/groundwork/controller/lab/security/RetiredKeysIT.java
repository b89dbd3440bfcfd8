package io.groundwork.controller.lab.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.ReleasedVersion;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.lab.UnitHistory;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.Reader;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Retires keys of small clusters, and tries the old and the new keys at their ports. */
@Tag(Suite.SECURITY)
@OnLab(value = LabState.BARE, eachTest = true)
class RetiredKeysIT {
  private static final Duration LIMIT = Duration.ofMinutes(10);
  private static final int HANDSHAKE_MILLIS = 60_000;
  private static final int BROKER = 9095;
  private static final int CONTROLLER = 9096;
  private static final int ZOOKEEPER = 2182;
  private static final String UNITS = "kafka kafka-controller";
  private static final String KAFKA_AUTHORITY = "/etc/kafka/authority.pem";

  /** ApiVersions in version 0, with its length and without a client id. */
  private static final byte[] REQUEST = {0, 0, 0, 10, 0, 18, 0, 0, 0, 0, 0, 1, -1, -1};

  private final Lab lab;
  @TempDir private Path folder;

  RetiredKeysIT(Lab lab) {
    this.lab = lab;
  }

  private HostsYaml encrypted(HostsYaml inventory) {
    return inventory
        .set("/components/security/encryption", "required")
        .set("/components/security/authority", folder.resolve("authority").toString())
        .set("/components/security/users", "{app: {login: certificate, administrator: true}}");
  }

  @Test
  void aRemovedHostAndARenewedUserAreLockedOut() throws Exception {
    HostsYaml inventory =
        encrypted(lab.kafka4Inventory())
            .remove("/hosts/node3")
            .remove("/hosts/node2/kafka-controller")
            .set("/hosts/node2/roles", "[kafka]");
    // Otherwise these would follow the number of brokers, and restart the last one.
    for (String kind :
        List.of(
            "default", "offsets.topic", "share.coordinator.state.topic", "transaction.state.log")) {
      inventory.set("/components/kafka/properties/" + kind + ".replication.factor", "1");
    }
    Groundwork.install(inventory).expectExit(0);
    String user = Files.readString(client(inventory).resolve("client.pem"));
    String removed = lab.asRoot("node2", "cat /etc/kafka/host.pem");
    assertThat(kafkaAccepts(removed, BROKER)).isTrue();
    assertThat(kafkaAccepts(removed, CONTROLLER)).isTrue();

    List<String> processes = UnitHistory.processes(lab, UNITS, List.of("node1"));

    CommandOutput removal = run(inventory, "remove", "--host", "node2", "--yes").expectExit(0);

    assertThat(removal.out()).contains("members refuse the old keys now, without a restart");
    assertThat(kafkaAccepts(removed, BROKER)).isFalse();
    assertThat(kafkaAccepts(removed, CONTROLLER)).isFalse();
    assertThat(kafkaAccepts(lab.asRoot("node1", "cat /etc/kafka/host.pem"), CONTROLLER)).isTrue();
    assertThat(kafkaAccepts(user, BROKER)).isTrue();

    run(inventory, "remove", "--host", "node2", "--yes").expectExit(0);
    assertThat(UnitHistory.processes(lab, UNITS, List.of("node1"))).isEqualTo(processes);
    HostsYaml renewed =
        inventory.remove("/hosts/node2").set("/components/security/users/app/renewal", "2");
    Groundwork.install(renewed).expectExit(0);

    assertThat(kafkaAccepts(user, BROKER)).isFalse();
    assertThat(kafkaAccepts(Files.readString(client(renewed).resolve("client.pem")), BROKER))
        .isTrue();
    assertThat(UnitHistory.processes(lab, UNITS, List.of("node1"))).isNotEqualTo(processes);
  }

  @Test
  void aRebuildEndsTheOldKeysConnectionsAndRestartsNoOtherMember() throws Exception {
    HostsYaml inventory = encrypted(lab.kafka4Inventory());
    Groundwork.install(inventory).expectExit(0);
    String lost = lab.asRoot("node2", "cat /etc/kafka/host.pem");
    List<String> others = List.of("node1", "node3");
    List<String> processes = UnitHistory.processes(lab, UNITS, others);

    try (SSLSocket broker = connect("node1", lost, BROKER, KAFKA_AUTHORITY);
        SSLSocket controller = connect("node1", lost, CONTROLLER, KAFKA_AUTHORITY)) {
      assertThat(isAnswered(broker) && isAnswered(controller)).isTrue();

      assertThat(rebuild(inventory, "node2").out())
          .contains("without a restart")
          .doesNotContain("still valid");

      assertThat(isAnswered(broker) || isAnswered(controller)).isFalse();
    }
    assertRefusedEverywhere(lost);
    assertThat(UnitHistory.processes(lab, UNITS, others)).isEqualTo(processes);
    assertThat(run(inventory, "status").expectExit(0).out()).doesNotContain("retired-keys");
    run(inventory, "plan").expectExit(0);

    // A machine that keeps its system restarts alone.
    String kept = lab.asRoot("node2", "cat /etc/kafka/host.pem");
    lab.asRoot("node2", "systemctl stop kafka && find /var/lib/kafka -mindepth 1 -delete");
    run(inventory, "rebuild", "--host", "node2", "--yes").expectExit(0);

    assertRefusedEverywhere(kept);
    assertThat(UnitHistory.processes(lab, UNITS, others)).isEqualTo(processes);
  }

  @Test
  void aClusterOfTheLastReleaseRestartsOnceAndThenNotWhileABrokerIsDown() throws Exception {
    HostsYaml inventory = lab.onJava17(encrypted(lab.kafka4Inventory()));
    ReleasedVersion.V1_6_0.run("install", "-i", inventory.write().toString()).expectExit(0);
    String lost = lab.asRoot("node2", "cat /etc/kafka/host.pem");
    int stopsAndStarts = UnitHistory.of(lab, "kafka.service", List.of("node1")).size();

    assertThat(rebuild(inventory, "node2").out()).contains("one rolling restart");

    assertRefusedEverywhere(lost);
    assertThat(UnitHistory.of(lab, "kafka.service", List.of("node1"))).hasSize(stopsAndStarts + 2);
    List<String> processes = UnitHistory.processes(lab, UNITS, List.of("node1"));
    String second = lab.asRoot("node3", "cat /etc/kafka/host.pem");
    lab.asRoot("node2", "systemctl stop kafka");

    rebuild(inventory, "node3");

    run(inventory, "start").expectExit(0);
    assertRefusedEverywhere(second);
    assertThat(UnitHistory.processes(lab, UNITS, List.of("node1"))).isEqualTo(processes);
  }

  private CommandOutput rebuild(HostsYaml inventory, String node) {
    lab.script("reimage", node).expectExit(0);
    return run(
            inventory, "rebuild", "--host", node, "--host-key", lab.sshFingerprint(node), "--yes")
        .expectExit(0);
  }

  private void assertRefusedEverywhere(String key) throws IOException {
    String present = lab.asRoot("node2", "cat /etc/kafka/host.pem");
    for (String node : Lab.NODES) {
      for (int port : List.of(BROKER, CONTROLLER)) {
        assertThat(kafkaAccepts(node, key, port)).as(node + ":" + port).isFalse();
        assertThat(kafkaAccepts(node, present, port)).as(node + ":" + port).isTrue();
      }
    }
  }

  @Test
  void theKeyOfARebuiltZooKeeperMemberIsLockedOutOnceRestartsAreAccepted() throws Exception {
    HostsYaml inventory = encrypted(lab.inventory());
    for (String member : List.of("/hosts/node2", "/hosts/node3")) {
      inventory.remove(member + "/kafka").set(member + "/roles", "[zookeeper]");
    }
    Groundwork.install(inventory).expectExit(0);
    Map<String, Object> user = settings(client(inventory));
    try (Admin admin = Admin.create(user)) {
      admin.createTopics(List.of(new NewTopic("single", 1, (short) 1))).all().get();
    }
    String lost = lab.asRoot("node3", "cat /etc/zookeeper/zookeeper.pem");
    lab.script("reimage", "node3").expectExit(0);

    CommandOutput rebuild =
        run(inventory, "rebuild", "--host", "node3", "--host-key", lab.sshFingerprint("node3"));

    assertThat(rebuild.expectExit(0).out()).contains("is still valid", "not safe now", "single");
    assertThat(zooKeeperAccepts(lost)).isTrue();

    Groundwork.install(inventory.set("/components/kafka/unprotected", "[single]")).expectExit(0);

    assertThat(zooKeeperAccepts(lost)).isFalse();
    assertThat(zooKeeperAccepts(lab.asRoot("node3", "cat /etc/zookeeper/zookeeper.pem"))).isTrue();
    try (Admin admin = Admin.create(user)) {
      assertThat(admin.listTopics().names().get()).contains("single");
    }
  }

  private static CommandOutput run(HostsYaml inventory, String... command) {
    List<String> arguments = new ArrayList<>(List.of(command));
    arguments.addAll(List.of("-i", inventory.write().toString()));
    return Groundwork.start(arguments.toArray(String[]::new)).await(LIMIT);
  }

  private Path client(HostsYaml inventory) {
    Path files = folder.resolve("app");
    run(inventory, "client", "app", "-o", files.toString()).expectExit(0);
    return files;
  }

  private static Map<String, Object> settings(Path client) throws IOException {
    Properties properties = new Properties();
    try (Reader reader = Files.newBufferedReader(client.resolve("client.properties"))) {
      properties.load(reader);
    }
    Map<String, Object> settings = new HashMap<>();
    properties.forEach((name, value) -> settings.put(name.toString(), value));
    return settings;
  }

  private boolean kafkaAccepts(String key, int port) throws IOException {
    return kafkaAccepts("node1", key, port);
  }

  private boolean kafkaAccepts(String node, String key, int port) throws IOException {
    try (SSLSocket socket = connect(node, key, port, KAFKA_AUTHORITY)) {
      return isAnswered(socket);
    }
  }

  /** Sends the request that Kafka answers for every client that has logged in. */
  private static boolean isAnswered(SSLSocket socket) throws IOException {
    socket.setSoTimeout(HANDSHAKE_MILLIS);
    try {
      socket.getOutputStream().write(REQUEST);
      DataInputStream answer = new DataInputStream(socket.getInputStream());
      answer.readFully(new byte[answer.readInt()]);
      return true;
    } catch (SSLException | SocketException | EOFException refused) {
      return false;
    }
  }

  private boolean zooKeeperAccepts(String key) throws IOException {
    try (SSLSocket socket =
        connect("node1", key, ZOOKEEPER, "/etc/zookeeper/zookeeper-authority.pem")) {
      return completesHandshake(socket);
    }
  }

  private SSLSocket connect(String node, String key, int port, String authority)
      throws IOException {
    Map<String, String> files =
        Map.of(
            "ssl.keystore.type",
            "PEM",
            "ssl.keystore.key",
            key,
            "ssl.keystore.certificate.chain",
            key,
            "ssl.truststore.type",
            "PEM",
            "ssl.truststore.certificates",
            lab.asRoot("node1", "cat " + authority));
    String address = lab.inventory().get("/hosts/" + node + "/address");
    try (DefaultSslEngineFactory tls = new DefaultSslEngineFactory()) {
      tls.configure(new ConfigDef().withClientSslSupport().parse(files));
      return (SSLSocket) tls.sslContext().getSocketFactory().createSocket(address, port);
    }
  }

  /** With TLS 1.2, the refusal of a certificate is part of the handshake. */
  static boolean completesHandshake(SSLSocket socket) throws IOException {
    socket.setSoTimeout(HANDSHAKE_MILLIS);
    socket.setEnabledProtocols(new String[] {"TLSv1.2"});
    try {
      socket.startHandshake();
      return true;
    } catch (SSLException | SocketException refused) {
      return false;
    }
  }
}
