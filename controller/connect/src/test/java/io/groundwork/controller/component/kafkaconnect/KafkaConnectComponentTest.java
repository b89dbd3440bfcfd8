package io.groundwork.controller.component.kafkaconnect;

import static io.groundwork.controller.component.kafkaconnect.TwoWorkers.SETTINGS;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.Archive;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.KafkaAccounts;
import io.groundwork.agent.resource.KafkaTopics;
import io.groundwork.agent.resource.KeyStores;
import io.groundwork.agent.resource.Unit;
import io.groundwork.agent.topics.WantedTopic;
import io.groundwork.controller.component.MemberExit;
import io.groundwork.controller.component.RequiredPort;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.metrics.MonitoringFiles;
import io.groundwork.controller.component.shared.service.ServiceStartRecord;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.inventory.Inventory;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KafkaConnectComponentTest {
  private static final String NAME = Worker.NAME;

  private final TwoWorkers cluster = new TwoWorkers();
  private final PlanContextBuilder hosts = cluster.hosts;
  private final KafkaConnectComponent component = new KafkaConnectComponent();

  @Test
  void aWorkerServesAllBrokersAndMovesItsTasksAtOnce() {
    hosts.set(SETTINGS + "/properties", "{config.providers: env, offset.flush.interval.ms: 1000}");

    assertThat(cluster.properties("c1"))
        .containsEntry("bootstrap.servers", "10.77.0.11:9092,10.77.0.12:9092,10.77.0.13:9092")
        .containsEntry("listeners", "http://10.77.0.21:8083")
        .containsEntry("scheduled.rebalance.max.delay.ms", "0")
        .containsEntry("offset.flush.interval.ms", "1000")
        .containsEntry("config.providers", "file,env")
        .containsEntry("config.providers.file.param.allowed.paths", "/etc/kafka-connect/secrets");
    assertThat(FindingText.problems(hosts.preflight(NAME)))
        .containsExactly("W c1 connect-open: the REST port 8083 of the workers needs no login");
  }

  @Test
  void workersShareTheBrokersReleaseUnlessTheyHaveTheirOwn() {
    assertThat(hosts.resource(Archive.class, NAME, "c1").path()).isEqualTo("/opt/kafka/4.4.0");

    hosts.set(SETTINGS, "{version: 3.9.1, archive: /dist/kafka_2.13-3.9.1.tgz}");

    assertThat(hosts.resource(Unit.class, NAME, "c1").content())
        .contains(
            "User=kafka-connect", "NoNewPrivileges=true", "/etc/kafka-connect/log4j.properties")
        .contains(
            "-cp /opt/kafka-connect/3.9.1/libs/*:/opt/groundwork-mirror/admin-1.jar org.apache.kafka.connect.cli.ConnectDistributed");
    assertThat(cluster.start().workers().on("c1").startedVersion()).hasToString("3.9.1");
  }

  @Test
  void kafka3WithZooKeeperAndAnAdoptedClusterAreServed() {
    PlanContextBuilder old =
        PlanContextBuilder.threeNodes()
            .set("/components/kafka/adopted", "true")
            .set("/hosts/node1/roles", "[zookeeper, kafka, kafka-connect]");

    assertThat(old.validate(NAME).messages()).isEmpty();
    assertThat(old.resource(Unit.class, NAME, "node1").content()).contains(" kafka.service");

    old.set("/components/kafka/properties/listeners", "'SSL://:9093'");
    assertThat(old.validate(NAME).messages()).singleElement().asString().contains("have kept");
  }

  @Test
  void theBrokersFilesStayAndTheirFirewallAdmitsTheWorkers() {
    assertThat(hosts.resources("kafka", "node2"))
        .filteredOn(resource -> !resource.startupFile().isEmpty())
        .isNotEmpty()
        .isSubsetOf(PlanContextBuilder.kafka4().resources("kafka", "node2"));
    assertThat(port("kafka", "node1", 9092).hosts()).contains("c1", "c2");
    assertThat(port(NAME, "c1", 8083).hosts()).containsExactly("c1", "c2");
    assertThat(port(NAME, "c1", 8083).clients()).isFalse();
  }

  private RequiredPort port(String of, String host, int number) {
    return PlanContextBuilder.component(of)
        .requirements(hosts.inventory(), hosts.host(host))
        .ports()
        .stream()
        .filter(each -> each.first() == number)
        .findFirst()
        .orElseThrow();
  }

  @Test
  void theThreeTopicsAreCompactedAndTakeOnlyReplicasFromTheInventory() {
    hosts.set("/components/kafka/topics", "{groundwork-connect-status: {replicas: 2}}");

    Map<String, String> compact = Map.of("cleanup.policy", "compact");
    assertThat(hosts.resource(KafkaTopics.class, "kafka", "node1").topics())
        .containsExactly(
            new WantedTopic("groundwork-connect-configs", 1, 3, compact, List.of()),
            new WantedTopic("groundwork-connect-offsets", 25, 3, compact, List.of()),
            new WantedTopic("groundwork-connect-status", 5, 2, compact, List.of()));
    assertThat(hosts.validate().messages()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cleanup: [compact, delete]",
        "retention: 1d",
        "partitions: 50",
        "properties: {retention.bytes: 1}"
      })
  void anEditThatCouldEmptyATopicIsRefused(String edit) {
    hosts.set("/components/kafka/topics", "{groundwork-connect-offsets: {" + edit + "}}");

    assertThat(hosts.validate(NAME).messages())
        .singleElement()
        .asString()
        .contains("the offsets of the source connectors", "could lose them");
  }

  @Test
  void aWorkerThatRunsWithoutItsRoleIsAnError() {
    startBroker();
    cluster.start();
    assertThat(FindingText.errors(hosts.checkEdits(NAME, cluster))).isEmpty();

    hosts.set("/hosts/c2/roles", "[]");

    assertThat(FindingText.errors(hosts.checkEdits(NAME, cluster)))
        .extracting(Finding::seen)
        .containsExactly("workers of Kafka Connect run that the inventory lacks: " + TwoWorkers.C2);
  }

  @Test
  void rebuildReadsTheSameFactsOfAWorkerWithoutTheOtherHosts() {
    hosts.set(SETTINGS + "/plugins/shop/archive", "/dist/shop.zip");
    hosts.set(SETTINGS + "/connectors/shop/class", "Shop");
    Inventory alone = hosts.inventory().filter(host -> host.name().equals("c1"));

    assertThat(component.requirements(alone, hosts.host("c1")).requests())
        .isEqualTo(component.requirements(hosts.inventory(), hosts.host("c1")).requests());
  }

  private void startBroker() {
    hosts
        .facts("node1")
        .file(ServiceStartRecord.path("kafka.service"), "-cp /opt/kafka/4.4.0/libs/*")
        .listener(9092, "kafka.service");
  }

  @Test
  void anEncryptedWorkerHasAnIdentityOfItsOwn(@TempDir Path folder) {
    hosts.set("/hosts/node1/roles", "[kafka, kafka-controller, kafka-connect]");
    cluster.encrypt(folder);

    Map<String, String> lines = cluster.properties("node1");
    assertThat(lines)
        .containsEntry("listeners", "https://10.77.0.11:8083")
        .containsEntry("listeners.https.ssl.client.auth", "required")
        .containsEntry("producer.security.protocol", "SASL_SSL")
        .doesNotContainKeys("producer.sasl.jaas.config", "consumer.sasl.jaas.config");
    KafkaAccounts accounts = hosts.resource(KafkaAccounts.class, "kafka", "node1");
    String password = accounts.passwords().get("kafka-connect");
    assertThat(lines.get("sasl.jaas.config")).contains(password);
    assertThat(hosts.file(Worker.PROPERTIES, NAME, "node1").secrets()).contains(password);
    assertThat(accounts.rights())
        .hasSize(10)
        .allMatch(right -> right.contains(" groundwork-connect"));

    File hostKey = hosts.file("/etc/kafka/host.pem", "kafka", "node1");
    KeyStores rest = hosts.resource(KeyStores.class, NAME, "node1");
    assertThat(hostKey.group()).isNotEqualTo(NAME);
    assertThat(rest.key()).doesNotContain(hostKey.secrets());
    assertThat(hosts.file("/etc/kafka/accepted.pem", "kafka", "node1").content())
        .doesNotContain(rest.trusted());
    assertThat(port("security", "node1", 9094).hosts()).contains("c1");
    assertThat(port("security", "node1", 9095).hosts()).doesNotContain("c1");
    assertThat(FindingText.problems(hosts.preflight(NAME))).isEmpty();

    hosts.set("/components/security/renewal", "2");
    assertThat(hosts.resource(KeyStores.class, NAME, "node1").trusted())
        .isNotEqualTo(rest.trusted());
    assertThat(cluster.properties("node1").get("sasl.jaas.config")).doesNotContain(password);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {version: 4.3.1}                                       | is not that of kafka, but archive is not set
          {version: 3.8.1, archive: /k.tgz}                      | Kafka Connect 3.8.1 is too old
          {version: 9.0.0, archive: /k.tgz}                      | version 9.0.0 is not supported
          {heap: 64m}                                            | heap 64m is too small
          {properties: {group.id: other}}                        | would no longer find their connectors
          {properties: {offset.storage.topic: other}}            | would no longer find their connectors
          {properties: {offset.storage.cleanup.policy: delete}}  | Groundwork creates this topic
          {properties: {plugin.path: /opt}}                      | list the plug-ins under
          {properties: {exactly.once.source.support: true}}      | expected disabled, preparing or enabled
          {plugins: {../up: {archive: /a.zip}}}                  | not a valid name of a plug-in
          {plugins: {a: {archive: /a.zip}, b: {archive: /a.zip}}} | b has the same archive as a
          """)
  void badSettingsAreNamed(String settings, String words) {
    hosts.set(SETTINGS, settings);

    assertThat(hosts.validate(NAME).messagesWithHint()).singleElement().asString().contains(words);
  }

  @Test
  void workersNeedBrokersAndTheSamePlugins() {
    hosts.set("/hosts/c1/kafka-connect", "{plugins: {a: {archive: /a.zip}}}");
    List.of("node1", "node2", "node3").forEach(node -> hosts.remove("/hosts/" + node));

    assertThat(hosts.validate(NAME).messages())
        .containsExactly(
            "workers have different plug-ins, but a task can move to any of them",
            "workers of Kafka Connect need brokers, but no host has the role kafka");
  }

  @Test
  void exactlyOnceIsSwitchedOnInTwoSteps() {
    cluster.start().hosts.set(SETTINGS + "/properties", "{exactly.once.source.support: enabled}");
    assertThat(FindingText.errors(hosts.preflight(NAME))).hasSize(2);

    hosts.set(SETTINGS + "/properties", "{exactly.once.source.support: preparing}");
    cluster.start().hosts.set(SETTINGS + "/properties", "{exactly.once.source.support: enabled}");
    assertThat(FindingText.errors(hosts.preflight(NAME))).isEmpty();
  }

  @Test
  void aWorkerLeavesOnlyWhileAnotherOneRuns() {
    cluster.start();
    MemberExit exit =
        component.exit(hosts.planContext(), hosts.planContextWithout("c1"), hosts.host("c1"));
    assertThat(exit.refusal()).isNull();
    assertThat(exit.gates().get(0).check(cluster)).isEqualTo(new Verdict.Pass("c2"));
    cluster.members.remove("second");
    assertThat(exit.gates().get(0).check(cluster)).isInstanceOf(Verdict.NotYet.class);

    hosts.remove("/hosts/c2");
    assertThat(
            component
                .exit(hosts.planContext(), hosts.planContextWithout("c1"), hosts.host("c1"))
                .refusal())
        .isNotNull();
  }

  @Test
  void anAbsentWorkerBlocksOnlyAPluginThatItWouldLack() {
    hosts.set(SETTINGS + "/plugins/old-one/archive", "/dist/old.zip");
    cluster.start().hosts.unreachable("c2").set(SETTINGS + "/heap", "2g");
    assertThat(component.changeBlockedBy(hosts.planContext())).isNull();

    hosts.set(SETTINGS + "/plugins/new/archive", "/dist/new.zip");
    assertThat(component.changeBlockedBy(hosts.planContext())).contains("plug-in");
  }

  @Test
  void onlyClustersWithWorkersGetTheirAlerts() {
    String metrics = "{jmx_agent: {file: /dist/agent.jar}}";
    Inventory without = PlanContextBuilder.kafka4().set("/components/metrics", metrics).inventory();
    Map<String, String> files =
        MonitoringFiles.of(hosts.set("/components/metrics", metrics).inventory()).texts();

    assertThat(files.get("targets.yaml")).contains("10.77.0.21:7073");
    assertThat(files.get("alerts.yaml")).contains("\n      - alert: ConnectTaskFailed\n");
    assertThat(MonitoringFiles.of(without).texts().get("alerts.yaml"))
        .doesNotContain("kafka_connect", "\n\n", " \n")
        .contains("\"\n      - alert: ZooKeeperSlow\n");
  }
}
