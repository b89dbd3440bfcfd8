package io.groundwork.controller.engine.facts;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.facts.FactRequest.PathState;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.former.FormerProcess;
import io.groundwork.agent.former.FormerStarter;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.Setting;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Unit;
import io.groundwork.agent.takeover.DataPlace;
import io.groundwork.agent.takeover.FormerMember;
import io.groundwork.agent.takeover.FormerMember.Stage;
import io.groundwork.agent.takeover.TakeoverTarget;
import io.groundwork.controller.command.StopCommand;
import io.groundwork.controller.component.FormerProcessBuilder;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.RunningProcess;
import io.groundwork.controller.component.shared.check.UnitDropIns;
import io.groundwork.controller.component.zookeeper.ZooKeeper;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.fixture.FactsBuilder;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.SupportFiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Plans for three hosts whose brokers and ZooKeeper members another installation runs. */
class TakeoverChecksTest {
  private static final String BROKER = "kafka.service";
  private static final String MEMBER = "zookeeper.service";

  private final PlanContextBuilder cluster =
      PlanContextBuilder.threeNodes()
          .set("/components/kafka/adopted", "true")
          .set("/components/zookeeper/adopted", "true");
  private List<String> only = List.of();

  @BeforeEach
  void setUp() {
    for (String host : cluster.hosts()) {
      cluster.facts(host).former(BROKER, Stage.FOUND, broker().inUnit(BROKER).build());
      cluster.facts(host).former(MEMBER, Stage.FOUND, member().inUnit(MEMBER, BROKER).build());
    }
  }

  private String version() {
    return Broker.settings(cluster.host("node1")).version().toString();
  }

  private FormerProcessBuilder broker() {
    return FormerProcessBuilder.kafka(version(), "log.dirs=/var/lib/kafka");
  }

  private FormerProcessBuilder member() {
    return FormerProcessBuilder.zookeeper(
        ZooKeeper.settings(cluster.host("node1")).version().toString(),
        1,
        "dataDir=/var/lib/zookeeper");
  }

  private void onNode2(FormerProcessBuilder process) {
    cluster.facts("node2").former(BROKER, Stage.FOUND, process.build());
  }

  private List<String> problems() {
    RunScenario scenario = new RunScenario(cluster);
    scenario.only = only;
    List<Finding> findings = new ArrayList<>();
    scenario.run(context ->
        findings.addAll(new TakeoverChecks(context, cluster.planContext()).check().all()));
    return FindingText.problems(findings);
  }

  @Test
  void aBrokerThatRequiresZooKeepersUnitIsNoProblem() {
    assertThat(problems()).isEmpty();
  }

  @Test
  void zooKeeperIsNotTakenOverBeforeTheBrokers() {
    only = List.of("zookeeper");
    assertThat(problems())
        .hasSize(3)
        .contains("E node1 takeover: --only takes over zookeeper before kafka");
  }

  @Test
  void anotherVersionIsRefused() {
    onNode2(FormerProcessBuilder.kafka("2.8.2", "log.dirs=/var/lib/kafka"));
    assertThat(problems())
        .containsExactly(
            "E node2 takeover: kafka 2.8.2 is to be taken over, the inventory has " + version());
  }

  @Test
  void dataInAPrivateTmpAreRefused() {
    onNode2(broker().with("log.dirs=/tmp/kafka-logs").privateTmp());
    assertThat(problems()).singleElement().asString().startsWith("E node2").contains("PrivateTmp");
  }

  @Test
  void aFileThatWasEditedAfterTheStartIsRefused() {
    onNode2(broker().editedSinceStart());
    assertThat(problems())
        .singleElement()
        .asString()
        .startsWith("E node2")
        .endsWith("was edited after process 4100 started");
  }

  @Test
  void puppetAndUnitsThatWillStopWithOursAreNamed() {
    onNode2(
        broker()
            .inUnit(BROKER, "schema-registry.service")
            .startedBy(new FormerStarter.Manager("Puppet", "its catalog")));
    assertThat(problems())
        .containsExactly(
            "W node2 takeover: Puppet (its catalog) may manage kafka",
            "W node2 takeover: schema-registry.service requires kafka.service");
  }

  @Test
  void aParentThatCannotBeControlledIsRefused() {
    onNode2(broker().startedBy(new FormerStarter.Parent("runit", 20, "it is not Supervisor")));
    assertThat(problems())
        .containsExactly(
            "E node2 takeover: runit (process 20) would start kafka again when it stops");
  }

  @Test
  void oneUnitForBothServicesIsRefused() {
    onNode2(broker().inUnit(MEMBER));
    assertThat(problems())
        .contains(
            "E node2 takeover: kafka runs in zookeeper.service, which is also the unit of another service here");
  }

  @Test
  void aMemberThatIsDownIsNotInstalledAnew() {
    cluster.reinstall("node2");
    cluster.facts("node2").former(MEMBER, Stage.FOUND, member().build());
    assertThat(problems())
        .containsExactly(
            "E node2 takeover: no process of kafka runs here that kafka.service could take over");
  }

  @Test
  void aFormerProcessThatHasComeBackIsNamedWithItsStarter() {
    FormerProcess again =
        broker()
            .startedBy(new FormerStarter.Line(FormerStarter.Line.Table.CRON, "/etc/crontab", 7, ""))
            .build();
    cluster.facts("node2").former(member(Stage.TAKEN_OVER, "/var/lib/kafka", again));
    assertThat(problems())
        .containsExactly(
            "E node2 takeover: the former kafka runs again as process 4100 of user kafka, started by cron (/etc/crontab:7)");
  }

  private FormerMember member(Stage stage, String data, FormerProcess process) {
    return new FormerMember(
        new TakeoverTarget(BROKER, TakeoverTarget.Role.BROKER, List.of("/var/lib/kafka")),
        stage,
        version(),
        process.properties(),
        List.of(new DataPlace("log.dirs", data, "/var/lib/kafka")),
        process);
  }

  @Test
  void stopDoesNotRunTheFormerStopScripts() {
    RunScenario scenario = new RunScenario(cluster);
    scenario.run(new StopCommand());
    assertThat(scenario.events(Event.Failed.class))
        .map(Event.Failed::what)
        .containsExactly("install must run first");
  }

  @Test
  void theFactsShowTheFormerProcessAsOurUnitWithItsDataMoved() {
    FormerMember moving =
        member(Stage.FOUND, "/tmp/kafka-logs", broker().with("log.dirs=/tmp/kafka-logs").build());
    TakeoverFacts takeovers = new TakeoverFacts(List.of(moving));
    assertThat(
            takeovers.requests(
                PathState.of(
                    List.of("/var/lib/kafka/meta.properties", "/var/lib/kafka-controller"))))
        .containsExactlyInAnyOrderElementsOf(
            PathState.of(
                List.of(
                    "/var/lib/kafka/meta.properties",
                    "/var/lib/kafka-controller",
                    "/tmp/kafka-logs",
                    "/tmp/kafka-logs/meta.properties")));
    Facts facts =
        takeovers.of(
            new FactsBuilder("node1", "10.0.0.1")
                .directory("/tmp/kafka-logs", "meta.properties")
                .file("/tmp/kafka-logs/meta.properties", "broker.id=7\n")
                .directory(UnitDropIns.place(BROKER), "override.conf")
                .listener("", 9092, 4100, "java", "rc-local.service")
                .build());
    assertThat(facts.smallText("/var/lib/kafka/meta.properties")).hasValue("broker.id=7\n");
    assertThat(UnitDropIns.exist(facts, BROKER)).isFalse();
    RunningProcess process = RunningProcess.ofBroker(facts);
    assertThat(process.isForeign() && process.isServing()).isTrue();
    assertThat(process.directories()).containsExactly("/var/lib/kafka");
  }

  @Test
  void passwordsOfTheFormerProcessAreNotInTheFactsThatAreWritten() {
    onNode2(broker().with("ssl.key.password=hunter2"));
    assertThat(SupportFiles.facts("node2", cluster.gathered("node2")).toString())
        .contains("node2")
        .doesNotContain("hunter2");
  }

  @Test
  void aLogDirectoryBesideTheVersionsIsNoOtherInstallation() {
    cluster.set("/components/kafka/logging", "{directory: /opt/kafka/logs}");
    cluster.facts("node1").directory("/opt/kafka", 0, "root", "logs", "3.9.1");
    assertThat(cluster.resources("kafka", "node1"))
        .map(Resource::id)
        .contains("link /opt/kafka/current");
  }

  @Test
  void nothingWithAFormerNameChangesBeforeTheMembersTurn() {
    cluster
        .facts("node1")
        .link("/opt/kafka", "/opt/kafka_2.13")
        .directory("/var/lib/kafka", "meta.properties");
    List<String> ids = cluster.resources("kafka", "node1").stream().map(Resource::id).toList();
    assertThat(ids)
        .startsWith("group kafka", "user kafka")
        .contains("link /opt/groundwork-kafka/current")
        .noneMatch(id -> id.contains(" /opt/kafka/"))
        .containsSubsequence("service kafka.service", "end of the take-over by kafka.service");
    assertThat(ids.subList(0, ids.indexOf("take-over by kafka.service"))).hasSize(3);
    assertThat(cluster.resource(Unit.class, "kafka", "node1").content())
        .contains("-cp /opt/groundwork-kafka/" + version() + "/libs/*");
    assertThat(FindingText.problems(cluster.preflight("kafka")))
        .noneMatch(problem -> problem.contains("data-owner"));
  }

  @Test
  void everyValueThatChangesIsNamedButNoPassword() {
    onNode2(
        broker()
            .with(
                "num.io.threads=16\nbackground.threads=10\nmessage.max.byte=1\nssl.key.password=hunter2"));
    assertThat(changedValues())
        .contains(
            "W node2 takeover-values: num.io.threads is 16, and will be 8",
            "W node2 takeover-values: ssl.key.password will have another value")
        .noneMatch(problem -> problem.matches(".*(background|max.byte|hunter2|generation).*"));
  }

  @Test
  void theNameThatAdoptHasWrittenDownIsNoChangeButAnotherPortIs() {
    String advertised = "/components/kafka/properties/advertised.listeners";
    cluster
        .set("/components/kafka/properties/listeners", "'PLAINTEXT://:9092'")
        .set(advertised, "'PLAINTEXT://{host}.example:9092'");
    onNode2(broker().with("listeners=PLAINTEXT://:9092\nadvertised.listeners=PLAINTEXT://:9092"));
    String change = "takeover-values: advertised.listeners";

    assertThat(changedValues()).noneMatch(each -> each.contains(change));
    cluster.set(advertised, "'PLAINTEXT://{host}.example:443'");
    assertThat(changedValues()).anyMatch(each -> each.contains(change));
  }

  @Test
  void aValueThatTheClusterStoresIsNoChange() {
    cluster.set(
        "/components/kafka/properties", "{min.insync.replicas: 1, log.retention.ms: 999000000}");
    cluster.facts("node2").listener(9092, BROKER);
    onNode2(broker().with("min.insync.replicas=2\nlog.retention.hours=72"));
    String change = "W node2 takeover-values: (min.insync|log.retention).*";

    assertThat(changedValues()).filteredOn(each -> each.matches(change)).hasSize(3);
    assertThat(
            changedValues(
                new Setting("min.insync.replicas", "1", Setting.Source.CLUSTER),
                new Setting("log.retention.ms", "999000000", Setting.Source.CLUSTER)))
        .noneMatch(each -> each.matches(change));
  }

  private List<String> changedValues(Setting... stored) {
    return FindingText.problems(
        cluster.checkEdits(
            "kafka",
            (host, query) ->
                query instanceof KafkaQuery.Settings asked
                    ? new Answer.Settings(Map.of(asked.nodes().get(0), List.of(stored)), Map.of())
                    : new Answer.Failure("no answer", false)));
  }

  @Test
  void aBrokerWithAGeneratedIdKeepsIt() {
    cluster.set("/hosts/node2/kafka/id", "1001");
    cluster.facts("node2").listener(9092, BROKER);
    onNode2(broker().with("broker.id=-1"));

    assertThat(FindingText.problems(cluster.preflight("kafka")))
        .noneMatch(problem -> problem.contains("kafka-id"));
    assertThat(cluster.file(Broker.PROPERTIES, "kafka", "node2").content())
        .contains("broker.id=1001\n", "broker.id.generation.enable=false\n");
  }
}
