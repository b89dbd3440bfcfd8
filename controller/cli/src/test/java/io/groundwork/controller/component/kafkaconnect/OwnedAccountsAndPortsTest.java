package io.groundwork.controller.component.kafkaconnect;

import static io.groundwork.controller.component.kafkaconnect.InstalledConnect.CONNECTORS;
import static io.groundwork.controller.component.kafkaconnect.InstalledConnect.MIRRORS;
import static io.groundwork.controller.component.kafkaconnect.InstalledConnect.SINK;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.ConnectorState.State;
import io.groundwork.agent.query.KafkaAcl;
import io.groundwork.agent.query.MirrorQuery;
import io.groundwork.agent.resource.KafkaAccounts;
import io.groundwork.agent.resource.Service;
import io.groundwork.controller.command.PlanCommand;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.LiveCheck;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.kafkaconnect.connectors.SecretsFile;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.fixture.Kafka4Install;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A change of the brokers takes no account and no port from Connect, whatever the run selects. */
class OwnedAccountsAndPortsTest {
  private static final String SECURITY = "/components/security";

  private final InstalledConnect cluster = new InstalledConnect();

  @TempDir Path folder;

  private void installEncrypted() {
    cluster.workers.encrypt(folder);
    cluster.hosts.set(SECURITY + "/other_users", "remove").set(CONNECTORS + "/old", SINK);
    cluster.install();
  }

  private String plan(String... only) {
    RunScenario scenario = cluster.scenario();
    scenario.only = List.of(only);
    scenario
        .nodes
        .get("node1")
        .differs(cluster.hosts.file(Broker.PROPERTIES, "kafka", "node1"), "content");
    scenario.run(new PlanCommand());
    return scenario.events(Event.Finding.class).stream()
        .filter(RunContext::isError)
        .toList()
        .toString();
  }

  private List<String> reviewBrokerOn(String limit) {
    Findings findings = new Findings();
    PlanContextBuilder.component("kafka")
        .liveChecks(cluster.hosts.planContext())
        .run(
            LiveCheck.DEPENDANTS,
            new LiveCheck.Changes(Map.of(), (component, host) -> host.equals(limit), cluster),
            findings);
    return InstalledConnect.texts(findings.all());
  }

  @Test
  void onlyKafkaStillRunsTheChecksOfConnect() {
    installEncrypted();
    cluster.hosts.remove(CONNECTORS);

    assertThat(plan("kafka")).contains("connector-unlisted", "lose their accounts");
  }

  @Test
  void workersWithoutTheirRoleKeepAllAccounts() {
    installEncrypted();
    cluster.dropRole();

    assertThat(plan())
        .contains("Kafka Connect logs in as kafka-connect", "old logs in as connect-old");
  }

  @Test
  void stoppedWorkersOnUnlistedHostsKeepThemUntilTheirSettingsAreDeleted() {
    installEncrypted();
    cluster.stopWorkers();
    cluster.dropHosts();

    assertThat(cluster.reviewBrokers()).hasSize(2).allMatch(each -> each.contains("logs in as"));
    cluster.kafka.topics.remove("groundwork-connect-configs");
    assertThat(cluster.reviewBrokers()).isEmpty();
  }

  @Test
  void afterAStopAGateKeepsTheAccount() {
    installEncrypted();
    cluster.stop();
    cluster.hosts.remove(CONNECTORS);

    assertThat(cluster.reviewBrokers()).isEmpty();
    assertThat(cluster.gatesBefore("kafka", KafkaAccounts.class))
        .singleElement()
        .isInstanceOfSatisfying(
            Verdict.Never.class,
            closed -> assertThat(closed.why()).contains("connect-old", "remove --connector old"));

    cluster.failing = MirrorQuery.ReadConfigTopic.class;
    assertThat(cluster.gatesBefore("kafka", KafkaAccounts.class))
        .containsExactly(new Verdict.NotYet("timed out"));
  }

  @Test
  void theAccountOfARemovedConnectorAndAStrangerGo() {
    installEncrypted();
    cluster.hosts.remove(CONNECTORS);
    cluster.stored.clear();
    cluster.accounts.put("user stranger", "granted");

    assertThat(cluster.reviewBrokers()).isEmpty();
    assertThat(cluster.gatesBefore("kafka", KafkaAccounts.class))
        .containsExactly(new Verdict.Pass("no conflict"));
  }

  @Test
  void aConnectorThatOthersMadeKeepsItsOwnUser() {
    installEncrypted();
    cluster.accounts.put("etl may READ topic orders", "granted");
    cluster.store(
        "theirs",
        Map.of("consumer.override.sasl.jaas.config", "a.B required username=\"etl\";"),
        State.RUNNING);

    assertThat(cluster.reviewBrokers())
        .singleElement()
        .asString()
        .contains("theirs logs in as etl", "under security.users");
  }

  @Test
  void noUserTakesTheAccountOfAnUnlistedConnector() {
    installEncrypted();
    cluster.hosts.remove(CONNECTORS).set(SECURITY + "/other_users", "keep");
    cluster.hosts.set(SECURITY + "/users", "{connect-old: {}}");

    assertThat(cluster.reviewConnectors())
        .singleElement()
        .asString()
        .contains("ERROR", "passwords");
  }

  @ParameterizedTest
  @CsvSource({"running", "stopped"})
  void theOpenPortClosesOnlyInARunThatIncludesTheWorkers(String state) {
    cluster.install().workers.encrypt(folder);
    if (state.equals("stopped")) {
      cluster.stop();
    }

    assertThat(cluster.reviewBrokers(Worker.NAME)).isEmpty();
    assertThat(cluster.reviewBrokers())
        .hasSize(2)
        .allMatch(each -> each.contains("connects to 10.77.0.11:9092") && each.contains("--only"));

    cluster.hosts.set(SECURITY + "/encryption", "both");
    assertThat(cluster.reviewBrokers()).isEmpty();
  }

  private void wantBoth() {
    cluster.workers.encrypt(folder);
    cluster.hosts.set(SECURITY + "/encryption", "both");
  }

  private List<String> deniedWithoutLogin() {
    return cluster.hosts.resources("kafka", "node1").stream()
        .filter(KafkaAccounts.class::isInstance)
        .flatMap(each -> ((KafkaAccounts) each).rights().stream())
        .map(KafkaAcl::parse)
        .filter(acl -> acl.isDenied() && !acl.name().startsWith("__"))
        .map(acl -> acl.operation() + " " + acl.name())
        .toList();
  }

  @Test
  void clientsWithoutALoginLoseConnectsTopicsOnceTheWorkersLogIn() {
    cluster.mirror("topics: [orders], groups: []");
    cluster.install();
    wantBoth();
    assertThat(cluster.reviewBrokers(Worker.NAME)).isEmpty();
    assertThat(deniedWithoutLogin()).isEmpty();

    cluster.install();
    assertThat(deniedWithoutLogin())
        .containsExactly(
            "ALL groundwork-connect-*",
            "ALL groundwork-connect",
            "ALL groundwork-mirrors.internal",
            "ALL mm2-offset-syncs.prod.internal",
            "ALL prod.checkpoints.internal");
  }

  @Test
  void workersThatWouldGetNoLoginNeedTheirRoleBeforeTheLimit() {
    cluster.install();
    wantBoth();
    cluster.dropRole();
    assertThat(cluster.reviewBrokers())
        .hasSize(2)
        .allMatch(each -> each.contains("without a login") && each.contains("the role"));

    cluster.dropHosts();
    assertThat(cluster.reviewBrokers()).singleElement().asString().contains("without a login");
  }

  @ParameterizedTest
  @CsvSource({"node1:9092, false", "node1:9094, true"})
  void aSchemaHistoryIsProtectedOnceItsClientLogsIn(String servers, boolean isProtected) {
    String history = CONNECTORS + "/shop/properties/schema.history.internal.kafka.";
    cluster.hosts.set(CONNECTORS + "/shop", "{class: MySql}");
    cluster.hosts.set(history + "topic", "schemas").set(history + "bootstrap.servers", servers);
    wantBoth();
    cluster.install();

    assertThat(deniedWithoutLogin().contains("WRITE schemas")).isEqualTo(isProtected);
    assertThat(deniedWithoutLogin()).doesNotContain("READ schemas", "ALL schemas");
  }

  @Test
  void thePlanOfAnotherPortIsRefusedWithOnlyAndWithoutTheRole() {
    cluster.install().hosts.set("/components/kafka/port", "9192");

    assertThat(plan()).doesNotContain("port-in-use");
    assertThat(plan("kafka")).contains("port-in-use", "the worker of Kafka Connect on c1");
    cluster.dropRole();
    assertThat(plan()).contains("port-in-use", "Give this host the role kafka-connect again");
  }

  @Test
  void aPortThatAnEarlierRunHasClosedIsNoWayToTheBrokers() {
    cluster.install().hosts.set("/components/kafka/port", "9192");
    for (String host : List.of("node1", "node2")) {
      assertThat(reviewBrokerOn(host)).isEmpty();
      new Kafka4Install(cluster.hosts).start("kafka", host);
    }

    assertThat(reviewBrokerOn("node3")).hasSize(2).allMatch(each -> each.contains(":9092"));
    assertThat(cluster.reviewBrokers()).hasSize(2);
    assertThat(cluster.reviewBrokers(Worker.NAME)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"node1:9192, 0", "node1:9292, 0", "node1:443, 0", "node1:9392, 1"})
  void aSecondAddressHelpsIfTheBrokerHasItsPortAfterTheRun(String second, int refusals) {
    cluster.hosts.set(
        "/components/kafka/listeners",
        "{outside: {port: 9292, advertised_port: 443, login: none}}");
    cluster.install().hosts.set("/components/kafka/port", "9192");
    cluster.store("theirs", Map.of("bootstrap.servers", "node1:9092," + second), State.RUNNING);

    assertThat(cluster.reviewBrokers(Worker.NAME)).hasSize(refusals);
  }

  @ParameterizedTest
  @CsvSource({"encryption, none", "scram_port, 9194"})
  void theEncryptedPortIsGuardedAlike(String setting, String value) {
    installEncrypted();
    cluster.hosts.set(SECURITY + "/" + setting, value);

    assertThat(cluster.reviewBrokers()).hasSize(2).allMatch(each -> each.contains(":9094"));
  }

  @Test
  void aPluginsOwnClientAndAnUnlistedMirrorDoNotFollowTheWorkers() {
    String servers = "schema.history.internal.kafka.bootstrap.servers";
    cluster.hosts.set(CONNECTORS + "/shop", "{class: MySql}");
    cluster.hosts.set(CONNECTORS + "/shop/properties/" + servers, "node1:9092");
    cluster.mirror("topics: [orders], groups: []");
    cluster.install().hosts.set("/components/kafka/port", "9192");

    assertThat(cluster.reviewBrokers(Worker.NAME)).singleElement().asString().contains(servers);

    cluster.hosts.set(CONNECTORS + "/shop/properties/" + servers, "node1:9192").remove(MIRRORS);
    assertThat(cluster.reviewBrokers(Worker.NAME))
        .singleElement()
        .asString()
        .contains("the mirror prod connects to 10.77.0.11:9092");
  }

  @Test
  void afterAStopWorkersGetNoEncryptionThatAnUnlistedConnectorLacks() {
    cluster.hosts.set(CONNECTORS + "/old", SINK);
    cluster.install().stop();
    cluster.hosts.remove(CONNECTORS);
    cluster.workers.encrypt(folder);

    assertThat(cluster.gatesBefore(Worker.NAME, Service.class))
        .singleElement()
        .asString()
        .contains("Never", "they need an account");
  }

  @Test
  void afterAStopAnUnlistedWorkerClosesAGate() {
    cluster.install().stop();
    cluster.workers.members.put("third", "connect-10.77.0.23:8083");

    assertThat(cluster.gatesBefore(Worker.NAME, Service.class))
        .singleElement()
        .asString()
        .contains("Never", "that the inventory lacks: 10.77.0.23:8083");
  }

  @Test
  void anAddressInASecretKeepsItsPortAndIsNotShown() {
    String setting = "database.history.kafka.bootstrap.servers";
    String file = SecretsFile.path("old");
    cluster.install().hosts.set("/components/kafka/port", "9192");
    cluster.store("old", Map.of(setting, "${file:" + file + ":" + setting + "}"), State.RUNNING);
    cluster.secrets.put("c2" + file, setting + "=node1:9092\n");

    assertThat(cluster.reviewBrokers(Worker.NAME))
        .singleElement()
        .asString()
        .contains("ERROR", "old connects to an address in its secrets")
        .doesNotContain("9092");

    cluster.secrets.put("c2" + file, setting + "=elsewhere:9092\n");
    assertThat(cluster.reviewBrokers(Worker.NAME)).isEmpty();
  }

  @Test
  void stoppedWorkersOnUnlistedHostsKeepTheirPortUntilTheirSettingsAreDeleted() {
    cluster.install().stopWorkers();
    cluster.dropHosts();
    cluster.hosts.set("/components/kafka/port", "9192");
    assertThat(cluster.reviewBrokers())
        .singleElement()
        .asString()
        .contains("Kafka Connect connects to 10.77.0.11:9092", "groundwork-connect-configs");

    cluster.kafka.topics.remove("groundwork-connect-configs");
    assertThat(cluster.reviewBrokers()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          theirs               | bootstrap.servers                | node1:9192             | RUNNING | 1
          mirror-prod-messages | target.cluster.bootstrap.servers | node1:9192,node2:9192  | PAUSED  | 1
          mirror-prod-messages | source.cluster.bootstrap.servers | node1:9192             | RUNNING | 0
          theirs               | bootstrap.servers                | node1:9192             | STOPPED | 0
          theirs               | bootstrap.servers                | node1:9192,node2:9092  | RUNNING | 0
          theirs               | bootstrap.servers                | node1:9192,other:9192  | RUNNING | 0
          theirs               | bootstrap.servers                | node1:7000             | RUNNING | 0
          """)
  void aConnectorThatKnowsOnlyClosedPortsFailsTheRun(
      String name, String setting, String servers, State state, int errors) {
    cluster.install().hosts.facts("node1").listener(7000, "proxy.service");
    cluster.store(name, Map.of(setting, servers), state);
    Findings findings = new Findings();

    PlanContextBuilder.component(Worker.NAME)
        .liveChecks(cluster.hosts.planContext())
        .run(LiveCheck.WORK, cluster, findings);

    assertThat(findings.all()).hasSize(errors).allMatch(each -> each.id().equals("port-closed"));
  }
}
