package io.groundwork.controller.component.kafka.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.KafkaAccounts;
import io.groundwork.agent.resource.KafkaClusterSettings;
import io.groundwork.agent.resource.KafkaTopics;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Service;
import io.groundwork.controller.component.Stage;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.process.StorageFormat;
import io.groundwork.controller.report.Event.Finding;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the steps between ZooKeeper and the controllers, and the edits that are refused. */
class MigrationPlanTest {
  private final SimulatedMigration lab = new SimulatedMigration();

  private List<String> problems() {
    return lab.cluster.validate().messagesWithPlace();
  }

  private long starts(String unit) {
    return lab.journal.stream().filter(line -> line.endsWith(" starts " + unit)).count();
  }

  @Test
  void theControllersJoinTheExistingClusterAndEachBrokerRestartsTwice() {
    lab.want("migrating");
    assertThat(problems()).isEmpty();

    lab.run(Integer.MAX_VALUE);

    assertThat(lab.journal.get(0))
        .startsWith("node1 formatted --initial-controllers 3000@10.77.0.11:9093:");
    assertThat(StorageFormat.clusterIds(lab.cluster.planContext())).containsExactly("old");
    assertThat(List.of(starts(Controllers.UNIT), starts(Broker.UNIT))).containsExactly(3L, 6L);
    assertThat(lab.file("node1", Broker.PROPERTIES))
        .contains("process.roles=broker", "node.id=0")
        .doesNotContain("zookeeper", "share.");
    assertThat(lab.file("node1", Controllers.PROPERTIES))
        .contains("zookeeper.metadata.migration.enable=true", ":2181/kafka");
    assertThat(lab.steps()).isEmpty();
    assertThat(lab.finish()).isZero();
  }

  @Test
  void superUsersWithoutALoginGetTheirAclsBeforeTheMigrationLimitsThem(@TempDir Path folder) {
    lab.cluster.set(
        "/components/security", "{encryption: both, authority: %s/ca}".formatted(folder));
    var _ = lab.cluster.preflight("security");
    lab.run(Integer.MAX_VALUE);
    assertThat(lab.file("node1", Broker.PROPERTIES)).contains("User:ANONYMOUS");

    List<Stage> steps = lab.want("migrating").steps();

    assertThat(steps.get(0).phases())
        .flatMap(phase -> phase.resourcesByHost().get("node1"))
        .singleElement()
        .isInstanceOfSatisfying(
            KafkaAccounts.class,
            acls -> assertThat(acls.rights()).contains("ANONYMOUS may ALL topic *"));
    lab.run(Integer.MAX_VALUE);
    assertThat(lab.file("node1", Broker.PROPERTIES))
        .contains("process.roles=broker", "super.users=User:groundwork\n");
    assertThat(lab.steps()).isEmpty();
  }

  @Test
  void newTopicsAndALowerDefaultWaitForTheEndOfTheMigration() {
    lab.cluster
        .set("/components/kafka/topics", "{b: {replicas: 1, min_in_sync: 1, retention: 7d}}")
        .set("/components/kafka/properties/log.retention.hours", "1");
    List<Resource> resources =
        lab.want("migrating").steps().stream()
            .flatMap(step -> step.phases().stream())
            .filter(phase -> phase.component().equals(Broker.NAME))
            .flatMap(phase -> phase.resourcesByHost().getOrDefault("node1", List.of()).stream())
            .toList();

    assertThat(resources)
        .anyMatch(KafkaTopics.class::isInstance)
        .noneMatch(
            each -> each instanceof KafkaTopics topics && topics.part() == KafkaTopics.Part.ALL)
        .noneMatch(each -> each instanceof File file && file.content().contains("retention.hours"));
    assertThat(lab.cluster.file(Broker.PROPERTIES, Broker.NAME, "node1").content())
        .contains("log.retention.hours=1");
  }

  @Test
  void olderBrokersAreUpgradedBeforeAnyControllerStarts() {
    SimulatedMigration old = new SimulatedMigration("3.5.2").version("3.9.2").want("migrating");

    old.run(Integer.MAX_VALUE);

    assertThat(old.journal.subList(0, 6)).allMatch(line -> line.endsWith("starts kafka.service"));
    assertThat(old.journal.get(6)).contains("formatted");
  }

  @Test
  void theWayBackEndsWithTheFilesOfTheBeginning() {
    Map<String, String> before = lab.running();

    lab.install("migrating", "zookeeper");

    assertThat(lab.running()).isEqualTo(before);
    assertThat(lab.steps()).isEmpty();
    assertThat(lab.cluster.phases(Controllers.NAME)).isEmpty();
  }

  @Test
  void onlyTheControllersRestartAtTheEndAndTheUserIsAsked() {
    lab.install("migrating").want("kraft");
    assertThat(lab.steps())
        .extracting(Stage::consequence)
        .singleElement()
        .asString()
        .contains("no way back");

    lab.run(Integer.MAX_VALUE);

    assertThat(List.of(starts(Controllers.UNIT), starts(Broker.UNIT))).containsExactly(3L, 0L);
    assertThat(lab.file("node1", Controllers.PROPERTIES)).doesNotContain("zookeeper");
  }

  @ParameterizedTest
  @CsvSource({"zookeeper, migrating", "migrating, zookeeper", "migrating, kraft"})
  void aRunThatIsCutShortAfterEachChangeEndsLikeAWholeOne(String from, String to) {
    SimulatedMigration whole = new SimulatedMigration().install(from).want(to);
    whole.run(Integer.MAX_VALUE);
    lab.install(from).want(to);

    while (lab.run(1) > 0) {
      assertThat(lab.refusals()).as("after %s", lab.journal).isEmpty();
    }

    assertThat(lab.journal).isEqualTo(whole.journal);
    assertThat(lab.running()).isEqualTo(whole.running());
    assertThat(lab.finish()).isZero();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 4, 10, 12, 13})
  void theWayBackIsOpenFromEveryPointOfTheWay(int changes) {
    Map<String, String> before = lab.running();
    lab.want("migrating").run(changes);

    assertThat(lab.want("zookeeper").refusals()).isEmpty();
    lab.run(Integer.MAX_VALUE);

    assertThat(lab.running()).isEqualTo(before);
    assertThat(lab.steps()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {4, 7, 9})
  void controllersThatHaveBegunToLeaveDoNotStartAgain(int changes) {
    lab.install("migrating").want("zookeeper").run(changes);

    assertThat(lab.want("migrating").refusals())
        .extracting(Finding::seen)
        .singleElement()
        .asString()
        .contains("the way back to ZooKeeper has begun");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 14})
  void kraftIsRefusedWhileABrokerRunsWithZooKeeper(int changes) {
    lab.want("migrating").run(changes);

    assertThat(lab.want("kraft").refusals())
        .isNotEmpty()
        .allMatch(finding -> finding.why().contains("not all brokers run in KRaft mode"));
  }

  @Test
  void neitherAHigherVersionNorARemovedLineEndsTheMigration() {
    lab.install("migrating").cluster.remove("/components/kafka/metadata");
    assertThat(problems())
        .singleElement()
        .asString()
        .contains("a host has the role kafka-controller");

    assertThat(lab.version("4.4.0").refusals())
        .extracting(Finding::seen)
        .containsExactly("the cluster is still migrating, but the inventory has Kafka 4.4.0");
  }

  @Test
  void theWayBackNeedsTheControllers() {
    lab.install("migrating").want("zookeeper");
    lab.cluster
        .hosts()
        .forEach(host ->
            lab.cluster
                .set("/hosts/" + host + "/roles", "[zookeeper, kafka]")
                .remove("/hosts/" + host + "/kafka-controller"));

    assertThat(lab.refusals())
        .extracting(Finding::action)
        .singleElement()
        .asString()
        .contains("put the role kafka-controller back");
  }

  @Test
  void theWayBackClosesWithTheFirstController() {
    lab.install("migrating").want("kraft").run(1);

    for (String metadata : List.of("migrating", "zookeeper")) {
      assertThat(lab.want(metadata).refusals())
          .extracting(Finding::seen)
          .containsExactly("a controller has run without ZooKeeper");
    }
  }

  @Test
  void kafka4FollowsWithoutStepsAndKeepsTheMinimum() {
    lab.install("migrating", "kraft").version("4.4.0");

    assertThat(lab.refusals()).isEmpty();
    assertThat(lab.steps()).isEmpty();
    assertThat(lab.cluster.resource(KafkaClusterSettings.class, Broker.NAME, "node1").initial())
        .containsEntry("min.insync.replicas", "2");
    assertThat(lab.file("node1", Controllers.PROPERTIES)).contains("min.insync.replicas=2");
  }

  @Test
  void planAndStatusSayWhereTheClusterStands() {
    assertThat(MigrationOutlook.describe(lab.cluster.planContext())).isNull();
    assertThat(MigrationOutlook.describe(lab.want("migrating").cluster.planContext()))
        .startsWith("zookeeper:")
        .endsWith("to migrating");
    assertThat(MigrationOutlook.describe(lab.install("migrating").cluster.planContext()))
        .startsWith("migrating:")
        .contains("Next: kafka.metadata: kraft");
    assertThat(MigrationOutlook.describe(lab.install("kraft").cluster.planContext()))
        .startsWith("kraft:")
        .contains("Next: upgrade to Kafka 4");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          /components/kafka/version | 3.9.1 | Kafka 3.9.1 does not support this setting
          /hosts/node2/kafka/version | 3.9.3 | differ in version: 3.9.2, 3.9.3
          /hosts/node2/kafka/metadata | kraft | have different metadata
          /hosts/node2/kafka/id | 1001 | broker id 1001 is above reserved.broker.max.id
          /hosts/node2/kafka/properties | {min.insync.replicas: 1} | differ in min.insync.replicas
          /components/kafka/properties | {control.plane.listener.name: A} | does not work with KRaft
          /components/kafka/properties | {inter.broker.protocol.version: 3.5} | needs protocol 3.9
          /components/kafka/properties | {zookeeper.set.acl: true} | the way back could not
          /components/kafka/properties | {create.topic.policy.class.name: a.B} | would not enforce
          /components/kafka-controller/properties | {metadata.log.dir: /m} | cannot have their own
          """)
  void anInventoryThatCannotMigrateIsInvalid(String path, String value, String message) {
    lab.want("migrating").cluster.set(path, value);

    assertThat(problems()).singleElement().asString().contains(message);
  }

  @Test
  void aLowerMinInSyncPrecedesTheFirstRestartOnTheWayBack() {
    SimulatedMigration migrating = new SimulatedMigration().install("migrating").want("zookeeper");
    migrating.cluster.set("/components/kafka/topics/orders", "{replicas: 2, min_in_sync: 1}");

    assertThat(migrating.steps().get(0).phases().get(0).has(KafkaTopics.class)).isTrue();
  }

  @Test
  void stoppedControllersStartBeforeATopicIsChanged() {
    lab.install("migrating").want("zookeeper");
    lab.cluster.set("/components/kafka/topics/orders", "{replicas: 2, min_in_sync: 1}");
    for (String host : lab.cluster.hosts()) {
      lab.cluster.facts(host).withoutListeners().listener(9092, Broker.UNIT);
    }

    assertThat(lab.steps().get(0).phases())
        .filteredOn(each -> each.has(KafkaTopics.class) || each.has(Service.class))
        .map(each -> each.has(Service.class) ? each.component() : "topics")
        .startsWith(Controllers.NAME, "topics")
        .endsWith(Broker.NAME);
  }
}
