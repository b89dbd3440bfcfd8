package io.groundwork.controller.component.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.condition.Condition;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.KafkaAccounts;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.ClusteredComponent;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.Stage;
import io.groundwork.controller.component.kafka.broker.ListenerValidation;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.controller.ActiveController;
import io.groundwork.controller.component.shared.installed.ClusterRecord;
import io.groundwork.controller.fixture.ConditionBuilder;
import io.groundwork.controller.fixture.FakeQuorum;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.Kafka4Install;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.inventory.Inventory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Switches encryption on and off in a cluster with controllers. */
class EncryptionSwitchTest {
  private static final String BROKER = "/etc/kafka/server.properties";
  private static final String CONTROLLER = "/etc/kafka-controller/controller.properties";

  @TempDir private Path folder;

  private PlanContextBuilder secure(PlanContextBuilder cluster, String encryption) {
    cluster.set(
        "/components/security",
        "{encryption: %s, authority: %s}".formatted(encryption, folder.resolve("authority")));
    PlanContextBuilder.component("security")
        .preflight(cluster.planContext(), new Findings((host, check) -> false));
    return cluster;
  }

  private static List<Stage> steps(PlanContextBuilder cluster) {
    return ((ClusteredComponent) PlanContextBuilder.component(Kafka4Install.CONTROLLER))
        .stages(cluster.planContext());
  }

  private static List<String> listeners(List<Phase> phases, String file) {
    List<String> names = new ArrayList<>();
    for (Phase phase : phases) {
      for (Resource resource : phase.resourcesByHost().getOrDefault("node1", List.of())) {
        if (resource instanceof File config && config.path().equals(file)) {
          String line =
              config
                  .content()
                  .lines()
                  .filter(l -> l.startsWith("listeners="))
                  .findFirst()
                  .orElseThrow();
          for (String listener : line.substring("listeners=".length()).split(",", -1)) {
            names.add(listener.substring(0, listener.indexOf(':')));
          }
        }
      }
    }
    return names;
  }

  @Test
  void aNewClusterStartsWithEncryptedListenersOnly() {
    PlanContextBuilder cluster = secure(PlanContextBuilder.kafka4(), "required");
    assertThat(steps(cluster)).isEmpty();
    assertThat(listeners(cluster.phases(Kafka4Install.BROKER), BROKER))
        .containsExactly("CERTIFICATE", "SCRAM");
    assertThat(listeners(cluster.phases(Kafka4Install.CONTROLLER), CONTROLLER))
        .containsExactly("CONTROLLER_TLS");
  }

  @Test
  void encryptedControllersGetTimeForTheFirstHandshake() {
    PlanContextBuilder cluster = secure(PlanContextBuilder.kafka4(), "required");
    FakeQuorum quorum = FakeQuorum.of(3000, 3001, 3002);

    new ActiveController(Controllers.of(cluster.planContext()).orElseThrow()).check(quorum);

    assertThat(quorum.queries()).extracting(query -> query.timeoutMillis()).containsExactly(8000);
  }

  @Test
  void theReportedEndpointsAreThoseThatStayOpen() {
    PlanContextBuilder cluster = secure(Kafka4Install.complete(), "required");
    assertThat(endpoints(cluster)).contains(" SSL://10.77.0.11:9095", " SSL://10.77.0.11:9096");

    new Kafka4Install(cluster).complete("node1", "node2", "node3");
    assertThat(steps(secure(cluster, "none"))).isNotEmpty();
    assertThat(endpoints(cluster)).contains(" 10.77.0.11:9092", " 10.77.0.11:9093");
  }

  private static String endpoints(PlanContextBuilder cluster) {
    return Stream.of(Kafka4Install.BROKER, Kafka4Install.CONTROLLER)
        .map(name -> PlanContextBuilder.component(name).endpoints(cluster.planContext()))
        .toList()
        .toString();
  }

  @Test
  void aRunningClusterOpensTheNewWayBeforeItClosesTheOldOne() {
    PlanContextBuilder cluster = secure(Kafka4Install.complete(), "required");
    List<Stage> steps = steps(cluster);
    assertThat(steps)
        .extracting(Stage::text)
        .containsExactly(
            "members accept TLS connections, too", "members use TLS connections among themselves");
    assertThat(listeners(steps.get(0).phases(), BROKER))
        .containsExactly("PLAINTEXT", "CERTIFICATE", "SCRAM");
    assertThat(listeners(steps.get(0).phases(), CONTROLLER))
        .containsExactly("CONTROLLER", "CONTROLLER_TLS");
    assertThat(listeners(steps.get(1).phases(), BROKER))
        .containsExactly("CERTIFICATE", "SCRAM", "PLAINTEXT");
    assertThat(listeners(cluster.phases(Kafka4Install.BROKER), BROKER))
        .containsExactly("CERTIFICATE", "SCRAM");
  }

  @Test
  void anInterruptedSwitchContinuesWhereItStopped() {
    PlanContextBuilder cluster = secure(Kafka4Install.complete(), "both");
    new Kafka4Install(cluster).complete("node1", "node2", "node3");
    cluster.set("/components/security/encryption", "required");
    assertThat(steps(cluster)).isEmpty();
    cluster.set("/components/security/encryption", "none");
    assertThat(steps(cluster))
        .extracting(Stage::text)
        .containsExactly(
            "clients without a login become super users, as members without TLS must be",
            "members no longer use TLS connections among themselves");
  }

  @Test
  void theSettingsMustStayUntilEncryptionIsSwitchedOff() {
    PlanContextBuilder cluster = secure(PlanContextBuilder.kafka4(), "required");
    new Kafka4Install(cluster).complete("node1", "node2", "node3");
    cluster.remove("/components/security");
    assertThatThrownBy(() -> cluster.phases(Kafka4Install.BROKER))
        .isInstanceOf(InvalidInputException.class);
  }

  @Test
  void usersGetTheirRightsAndComputedPasswords() {
    PlanContextBuilder cluster = secure(PlanContextBuilder.kafka4(), "required");
    cluster.set(
        "/components/security/users",
        "{orders: {topics: {orders: [read, write]}, groups: [orders-*]},"
            + " reports: {login: certificate, topics: {audit-*: [read]}}}");
    KafkaAccounts accounts =
        cluster.resources(Kafka4Install.BROKER, "node1").stream()
            .filter(KafkaAccounts.class::isInstance)
            .map(KafkaAccounts.class::cast)
            .findFirst()
            .orElseThrow();
    assertThat(accounts.rights())
        .containsExactly(
            "orders may READ topic orders",
            "orders may WRITE topic orders",
            "orders may READ group orders-*",
            "reports may READ topic audit-*");
    assertThat(accounts.passwords()).containsOnlyKeys("orders");
    assertThat(accounts.passwords().get("orders")).hasSize(32);
  }

  @Test
  void clientsBehindALoadBalancerAreToldItsPort() {
    PlanContextBuilder cluster = secure(PlanContextBuilder.kafka4(), "required");
    cluster.set(
        "/components/kafka/listeners",
        "{office: {port: 9097, advertised: '{host}.example.com', advertised_port: 443}}");
    assertThat(cluster.file(BROKER, Kafka4Install.BROKER, "node1").content())
        .contains(",OFFICE://10.77.0.11:9097", ",OFFICE://node1.example.com:443");
    assertThat(cluster.validate("kafka").messages()).isEmpty();

    cluster.set("/components/kafka/listeners/office/advertised", "kafka.example.com");
    assertThat(cluster.validate("kafka").messages())
        .singleElement()
        .asString()
        .contains("office of node1 and office of node2 both advertise kafka.example.com:443");
  }

  @Test
  void aListenerForAnotherNetworkUsesTheAddressThere() {
    PlanContextBuilder cluster = secure(PlanContextBuilder.kafka4(), "required");
    cluster.set(
        "/components/kafka/listeners",
        "{office: {port: 9097, network: 203.0.113.0/24, advertised: '{host}.example.com'}}");
    cluster.facts("node1").addresses("10.77.0.11", "203.0.113.7");
    String config =
        cluster.resources(Kafka4Install.BROKER, "node1").stream()
            .filter(File.class::isInstance)
            .map(File.class::cast)
            .filter(file -> file.path().equals(BROKER))
            .findFirst()
            .orElseThrow()
            .content();
    assertThat(config)
        .contains(",OFFICE://203.0.113.7:9097")
        .contains(",OFFICE://node1.example.com:9097")
        .contains("OFFICE:SASL_SSL")
        .contains("listener.name.office.sasl.enabled.mechanisms=SCRAM-SHA-512");
  }

  @Test
  void thePlainPortStaysOpenWhileAClientOnAnotherHostUsesIt() {
    PlanContextBuilder cluster = secure(Kafka4Install.complete(), "required");
    Condition seen =
        new ConditionBuilder("node1", "10.77.0.11", Map.of())
            .client(9092, "10.77.0.12", 1)
            .client(9094, "10.9.0.6", 1)
            .client(9092, "10.9.0.7", 2)
            .build();
    Findings findings = new Findings();

    ListenerValidation.checkClients(cluster.planContext(), Map.of("node1", seen), findings);

    assertThat(FindingText.errors(findings.all()))
        .map(Finding::seen)
        .containsExactly("clients still use port 9092 without TLS: 10.9.0.7 (2)");
  }

  @Test
  void anEncryptedClusterGetsNoSecondCertificateAuthority() {
    PlanContextBuilder cluster = secure(Kafka4Install.complete(), "required");
    new Kafka4Install(cluster).complete("node1", "node2", "node3");
    Path other = folder.resolve("other");
    cluster.set("/components/security/authority", other.toString());

    assertThat(FindingText.errors(cluster.preflight("security")))
        .map(Finding::seen)
        .anyMatch(seen -> seen.endsWith("there is none in " + other));
    assertThat(other).doesNotExist();
  }

  @Test
  void aRenamedClusterIsToldToRenameTheFolderOfItsAuthority() throws IOException {
    PlanContextBuilder cluster = secure(Kafka4Install.complete(), "required");
    new Kafka4Install(cluster).complete("node1", "node2", "node3");
    String record = new ClusterRecord("former", "10.77.0.11", Map.of()).file().content();
    cluster.hosts().forEach(host -> cluster.facts(host).file(ClusterRecord.PATH, record));
    Inventory written = cluster.remove("/components/security/authority").inventory();
    Inventory renamed =
        new Inventory(folder.resolve("hosts.yaml"), "shop", written.hosts(), written.secrets());
    Path former = Files.move(folder.resolve("authority"), folder.resolve("former-authority"));
    Supplier<List<Finding>> errors =
        () ->
            FindingText.errors(
                Findings.of(all ->
                        PlanContextBuilder.component("security")
                            .preflight(cluster.planContext(renamed), all))
                    .all());

    assertThat(errors.get())
        .first()
        .extracting(Finding::action)
        .asString()
        .contains(
            "still in " + former, "Rename that folder to " + folder.resolve("shop-authority"));
    Files.move(former, folder.resolve("shop-authority"));
    assertThat(errors.get()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"scram_port, 9092", "certificate_port, 9093", "controller_port, 9093"})
  void tlsTakesAPlainPortOnlyOnceThatIsClosed(String setting, String port) {
    String path = "/components/security/" + setting;
    PlanContextBuilder cluster = secure(Kafka4Install.complete(), "both").set(path, port);
    assertThat(cluster.validate().messagesWithHint())
        .anyMatch(each -> each.contains("only with encryption: required"));

    secure(cluster, "required").set(path, port);
    assertThat(cluster.validate().messages()).isEmpty();
    assertThat(cluster.preflight("kafka", "kafka-controller").toString())
        .contains("with another port for TLS first");

    new Kafka4Install(cluster.remove(path)).complete("node1", "node2", "node3");
    assertThat(cluster.set(path, port).preflight("kafka", "kafka-controller").toString())
        .doesNotContain("with another port for TLS first");
  }
}
