package io.groundwork.controller.lab.security;

import static io.groundwork.controller.lab.ConnectWorkers.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.ClientSettings;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.ConnectWorkers;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.KafkaTools;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.RunningCommand;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.lab.UnderLoad;
import io.groundwork.controller.lab.UnitHistory;
import io.groundwork.controller.load.KafkaLoad;
import io.groundwork.controller.load.LoadSettings;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Limits clients without a login in running clusters, and lets brokers listen on localhost. */
@UnderLoad
@Tag(Suite.SECURITY)
@OnLab(value = LabState.BARE, eachTest = true)
class AnonymousClientsIT {
  private static final String SECURITY = "/components/security";
  private static final String ANONYMOUS = SECURITY + "/anonymous";
  private static final String BIND = "/components/kafka/bind";

  private final Lab lab;

  @TempDir private Path folder;

  AnonymousClientsIT(Lab lab) {
    this.lab = lab;
  }

  private HostsYaml both(HostsYaml inventory) {
    return inventory
        .set(SECURITY + "/encryption", "both")
        .set(SECURITY + "/authority", folder.resolve("authority").toString())
        .set(SECURITY + "/users", "{monitor: {cluster: [describe]}, guest: {}}");
  }

  @Test
  void allowedClientsNoticeNeitherTheLimitNorItsEnd() throws Exception {
    lab.restore(LabState.KAFKA_4);
    assertThat(listensOnLocalhost(9092)).isFalse();
    HostsYaml inventory =
        both(lab.kafka4Inventory())
            .set(BIND, "all")
            .set(ANONYMOUS, "{topics: {open-*: [read, write]}, groups: ['*']}");
    try (KafkaLoad load = KafkaLoad.start(lab.brokers(), slow("open-up"))) {
      run(inventory, "install").expectExit(0);
      lab.endWithoutRefusal(load, "clients without a login are limited");
    }
    assertThat(kcat("-C", "-t", "open-up", "-c", "1").exit()).isZero();
    assertThat(kcat("-C", "-t", LabState.TOPIC, "-c", "1").err()).contains("authorization failed");
    assertIsLimited();
    assertOnlyTheMonitorDescribesTheCluster(inventory);
    assertThat(new KafkaTools(lab, "localhost:9092").run("kafka-topics.sh", "--list").lines())
        .containsExactly("open-up");
    assertThat(kcat("-L").out()).contains(lab.brokers());
    assertThat(listensOnLocalhost(9093)).as("a controller").isFalse();
    assertThat(listensOnLocalhost(9094)).isTrue();
    assertThat(namesInCertificate()).contains("localhost", "127.0.0.1");
    assertThat(run(inventory, "install").expectExit(0).count("changed")).isZero();
    run(inventory, "status").expectExit(0);

    run(inventory.set(ANONYMOUS + "/topics/open-*", "[read, write, create]"), "install")
        .expectExit(0);
    inventory.set(SECURITY + "/encryption", "none").remove(ANONYMOUS).remove(BIND);
    try (KafkaLoad load = KafkaLoad.start(lab.brokers(), slow("open-down"))) {
      run(inventory, "install", "--go-back").expectExit(0);
      lab.endWithoutRefusal(load, "TLS is switched off where clients were limited");
    }
    assertThat(kcat("-C", "-t", LabState.TOPIC, "-c", "1").exit()).isZero();
    assertThat(listensOnLocalhost(9092)).isFalse();
  }

  @Test
  void statedRightsWaitUntilWorkersHaveTheirLoginAndReplaceTheDefault() throws Exception {
    HostsYaml inventory =
        ConnectWorkers.withOneBroker(lab.inventory())
            .remove("/hosts/node3")
            .set("/components/zookeeper/unprotected", "[node1]")
            .set(
                "/components/kafka/unprotected",
                "[kept, open-1, __consumer_offsets, groundwork-connect-configs, groundwork-connect-offsets, groundwork-connect-status]")
            .set("/components/kafka/topics", "{kept: {partitions: 1}, open-1: {partitions: 1}}");
    ConnectWorkers.add(inventory, ConnectWorkers.VERSION, List.of("node2"));
    run(inventory, "install").expectExit(0);

    String rights = "{topics: {open-*: [read]}}";
    CommandOutput refused = run(both(inventory).set(ANONYMOUS, rights), "install").expectExit(3);
    assertThat(refused.out()).contains("anonymous-clients", "without security.anonymous");
    assertThat(refused.count("changed")).isZero();
    run(inventory.remove(ANONYMOUS), "install").expectExit(0);
    assertThat(topics()).contains(LabState.TOPIC);

    List<String> worker = UnitHistory.processes(lab, ConnectWorkers.UNIT, List.of("node2"));
    run(inventory.set(ANONYMOUS, rights), "install").expectExit(0);
    assertThat(topics()).containsExactly("open-1");
    assertIsLimited();
    assertOnlyTheMonitorDescribesTheCluster(inventory);

    run(inventory.remove(ANONYMOUS), "install", "--go-back").expectExit(0);
    assertThat(topics()).contains(LabState.TOPIC).noneMatch(each -> each.contains("connect"));
    assertThat(UnitHistory.processes(lab, ConnectWorkers.UNIT, List.of("node2"))).isEqualTo(worker);
  }

  private static LoadSettings slow(String topic) {
    return new LoadSettings(topic, 3, 20, 100, Duration.ofMinutes(15));
  }

  /** The controllers decide the first two, after a broker has forwarded them. */
  private void assertIsLimited() {
    AclBinding everything =
        new AclBinding(
            new ResourcePattern(ResourceType.TOPIC, "*", PatternType.LITERAL),
            new AccessControlEntry(
                "User:ANONYMOUS", "*", AclOperation.ALL, AclPermissionType.ALLOW));
    try (Admin anybody = withoutLogin()) {
      assertDenied(anybody.createTopics(List.of(new NewTopic("mine", 1, (short) 1))).all());
      assertDenied(anybody.createAcls(List.of(everything)).all());
      assertDenied(anybody.describeTopics(List.of(LabState.TOPIC)).allTopicNames());
    }
  }

  private void assertOnlyTheMonitorDescribesTheCluster(HostsYaml inventory) throws Exception {
    try (Admin monitor = Admin.create(client(inventory, "monitor"));
        Admin guest = Admin.create(client(inventory, "guest"))) {
      assertThat(monitor.describeLogDirs(List.of(0)).allDescriptions().get()).containsKey(0);
      assertDenied(monitor.describeTopics(List.of(LabState.TOPIC)).allTopicNames());
      assertDenied(guest.describeLogDirs(List.of(0)).allDescriptions());
    }
  }

  private static void assertDenied(KafkaFuture<?> request) {
    assertThatThrownBy(request::get).hasCauseInstanceOf(AuthorizationException.class);
  }

  private Map<String, Object> client(HostsYaml inventory, String user) throws IOException {
    Path written = folder.resolve("written");
    Path used = folder.resolve(user);
    String file = inventory.write().toString();
    Groundwork.run(
            "client", user, "-i", file, "-o", written.toString(), "--used-in", used.toString())
        .expectExit(0);
    return ClientSettings.read(Files.move(written, used));
  }

  private Admin withoutLogin() {
    return Admin.create(Map.of("bootstrap.servers", lab.brokers().get(0)));
  }

  private Set<String> topics() throws Exception {
    try (Admin anybody = withoutLogin()) {
      return anybody.listTopics().names().get();
    }
  }

  private CommandOutput kcat(String... arguments) {
    List<String> command = new ArrayList<>(List.of("kcat", "-b", lab.brokers().get(0)));
    command.addAll(List.of(arguments));
    return RunningCommand.start(Map.of(), command).await(Duration.ofSeconds(30));
  }

  private List<Object> namesInCertificate() throws CertificateException {
    String pem = lab.asRoot("node1", "sed -n '/BEGIN CERT/,/END CERT/p' /etc/kafka/host.pem");
    X509Certificate own =
        (X509Certificate)
            CertificateFactory.getInstance("X.509")
                .generateCertificate(
                    new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII)));
    return own.getSubjectAlternativeNames().stream().<Object>map(name -> name.get(1)).toList();
  }

  private boolean listensOnLocalhost(int port) {
    return lab.on("node1", "bash -c ': </dev/tcp/127.0.0.1/" + port + "'").exit() == 0;
  }
}
