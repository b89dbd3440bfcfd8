package io.groundwork.controller.component.kafka.controller;

import static io.groundwork.controller.fixture.Kafka4Install.BROKER;
import static io.groundwork.controller.fixture.Kafka4Install.CONTROLLER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.groundwork.agent.query.DamagedFiles;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.resource.KafkaStorage;
import io.groundwork.agent.resource.Unit;
import io.groundwork.controller.component.ClusteredComponent;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.MemberRecovery;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.Verdict.Never;
import io.groundwork.controller.component.Verdict.NotYet;
import io.groundwork.controller.component.Verdict.Pass;
import io.groundwork.controller.component.kafka.broker.KafkaMemberRecovery;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.fixture.AdoptedKraft;
import io.groundwork.controller.fixture.FakeQuorum;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event.Finding;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Checks an adopted cluster whose brokers are its controllers, too. */
class CombinedControllersTest {
  private static final List<String> HOSTS = List.of("node1", "node2", "node3");
  private static final ClusteredComponent KAFKA =
      (ClusteredComponent) PlanContextBuilder.component(BROKER);

  private final PlanContextBuilder cluster = AdoptedKraft.combined();
  private final FakeQuorum quorum = FakeQuorum.of(1, 2, 3).active(2);

  private String file(String host) {
    return cluster.file(Broker.PROPERTIES, BROKER, host).content();
  }

  private Verdict check(List<Gate> gates, String name) {
    return gates.stream()
        .filter(gate -> gate.name().startsWith(name))
        .findFirst()
        .orElseThrow()
        .check(quorum);
  }

  private void addBroker() {
    cluster.addKafka4Node(4, "[kafka]").set("/hosts/node4/kafka/id", "4");
  }

  @Test
  void oneProcessHasBothRolesAndKeepsItsVotersAndListeners() {
    assertThat(cluster.validate().messages()).isEmpty();
    assertThat(FindingText.problems(cluster.preflight(BROKER, CONTROLLER))).isEmpty();
    assertThat(cluster.checkEdits(BROKER, quorum)).isEmpty();
    assertThat(cluster.phases(CONTROLLER)).isEmpty();
    assertThat(file("node2").lines())
        .contains(
            "process.roles=broker,controller",
            "node.id=2",
            AdoptedKraft.voters(1),
            "listeners=PLAINTEXT://:9092,CONTROLLER://:9093",
            "advertised.listeners=PLAINTEXT://10.77.0.12:9092")
        .noneMatch(line -> line.contains("bootstrap") || line.contains("protocol.map"));
    assertThat(cluster.resource(KafkaStorage.class, BROKER, "node2").options()).isEmpty();
  }

  @Test
  void aProcessWithBothLinesForTheQuorumKeepsBoth() {
    String name = "controller.quorum.bootstrap.servers";
    cluster.facts("node1").file(AdoptedKraft.BROKER_FILE + name, name + "=a.example:9093");

    assertThat(file("node1").lines()).contains(AdoptedKraft.voters(1), name + "=a.example:9093");
  }

  @Test
  void theControllersAreAskedThemselvesWithoutAnAdminClient() {
    assertThat(check(cluster.gates(BROKER), "one active controller"))
        .isEqualTo(new Pass("controller 2 is active, voters: [1, 2, 3]"));
    assertThat(quorum.queries())
        .containsOnly(
            new KafkaQuery.StaticQuorum("10.77.0.11:9093,10.77.0.12:9093,10.77.0.13:9093", 4000));
    assertThat(cluster.gates(BROKER)).extracting(Gate::component).containsOnly(BROKER);
    assertThat(cluster.gates(BROKER))
        .flatExtracting(Gate::suspects)
        .extracting(Gate.Suspect::unit)
        .containsOnly(Broker.UNIT);
  }

  @Test
  void aRestartNeedsTheGatesOfBothRoles() {
    List<Gate> gates = cluster.rollingRestartPolicy(BROKER).stopGates("node1");
    quorum.voter(3, 60_000);

    assertThat(gates)
        .extracting(Gate::name)
        .containsExactly("broker may go now", "controller may go now");
    assertThat(check(gates, "controller"))
        .isEqualTo(new NotYet("the controllers [3] have not caught up"));
  }

  @Test
  void theActiveControllerRestartsLast() {
    assertThat(cluster.rollingRestartPolicy(BROKER).restartOrder(HOSTS, quorum))
        .containsExactly("node1", "node3", "node2");
  }

  @Test
  void aMajorityOfTheVotersCannotStop() {
    assertThat(
            check(KAFKA.stopGates(cluster.planContext(), Set.of("node1", "node2")), "controllers"))
        .isInstanceOf(Never.class);
  }

  @Test
  void allVotersStopTogetherAfterTheOtherBrokers() {
    addBroker();
    cluster.set("/hosts/node4/kafka/combined", "false");

    assertThat(
            cluster
                .rollingRestartPolicy(BROKER)
                .lastToStop(List.of("node1", "node3", "node4", "node2")))
        .containsExactlyInAnyOrderElementsOf(HOSTS);
  }

  @Test
  void onlyTheStopOfVotersAnnouncesTheWaitForTheQuorum() {
    addBroker();
    cluster.set("/hosts/node4/kafka/combined", "false");
    var policy = cluster.rollingRestartPolicy(BROKER);

    assertThat(policy.stopDelayReason(List.of("node4", "node1")).orElseThrow())
        .contains("five minutes");
    assertThat(policy.stopDelayReason(List.of("node4"))).isEmpty();
  }

  @Test
  void aVoterThatHasLostItsQuorumIsNotKilledWhileKafkaWaitsForIt() {
    addBroker();
    cluster.set("/hosts/node4/kafka/combined", "false");

    assertThat(cluster.resource(Unit.class, BROKER, "node2").content().lines())
        .contains("TimeoutStopSec=540");
    assertThat(cluster.resource(Unit.class, BROKER, "node4").content().lines())
        .contains("TimeoutStopSec=300");
  }

  @Test
  void aVoterRestartsWithoutItsRack() {
    cluster.set("/components/kafka/restart", "rack").set("/components/kafka/rack", "a");

    assertThat(
            cluster
                .rollingRestartPolicy(BROKER)
                .groups()
                .obstacle(Set.of("node1", "node2"), quorum))
        .endsWith("is a controller, too");
  }

  @Test
  void aFurtherBrokerGetsTheVotersButNoVote() {
    addBroker();
    assertThat(cluster.checkEdits(BROKER, quorum))
        .extracting(Finding::why)
        .containsExactly("the members of a static quorum cannot change");

    cluster.set("/hosts/node4/kafka/combined", "false");
    assertThat(cluster.validate().messages()).singleElement().asString().contains("CONTROLLER");

    cluster.set("/hosts/node4/kafka/properties", "{listeners: 'PLAINTEXT://:9092'}");
    assertThat(cluster.validate().messages()).isEmpty();
    assertThat(cluster.checkEdits(BROKER, quorum)).isEmpty();
    assertThat(file("node4").lines()).contains("process.roles=broker", AdoptedKraft.voters(1));
    assertThat(cluster.rollingRestartPolicy(BROKER).stopGates("node4"))
        .extracting(Gate::name)
        .doesNotContain("controller may go now");
  }

  @Test
  void aVoterCanNeitherLeaveNorGiveUpItsRole() {
    assertThat(
            KAFKA
                .exit(
                    cluster.planContext(),
                    cluster.planContextWithout("node1"),
                    cluster.host("node1"))
                .refusal()
                .why())
        .startsWith("its broker is a controller, too");

    cluster.set("/hosts/node1/kafka/combined", "false");
    assertThat(FindingText.problems(cluster.preflight(BROKER)))
        .contains(
            "E node1 kafka-controller-members: the broker was started with a controller in its process");
  }

  @Test
  void aVoterDoesNotStartWithoutItsMetadata() {
    cluster.set("/hosts/node1/kafka/log_dirs", "[/data/kafka]");

    assertThat(cluster.rollingRestartPolicy(BROKER).membersWithoutData(List.of(), HOSTS, quorum))
        .filteredOn(finding -> finding.seen().contains("metadata"))
        .extracting(Finding::host, Finding::seen)
        .containsExactly(tuple("node1", "the controller has no metadata in /data/kafka"));
  }

  @Test
  void aRebuildWaitsUntilTheOtherVotersLackNothing() {
    MemberRecovery recovery =
        KAFKA.recovery(
            cluster.inventory(), cluster.planContextWithout("node1"), cluster.host("node1"));

    assertThat(check(recovery.othersHealthyGates(), "controllers without"))
        .isEqualTo(new Pass("[2, 3] of 3 voters are a majority without it"));
    quorum.voter(3, 60_000);
    assertThat(check(recovery.deregisteredGates(), "controllers without"))
        .isInstanceOf(NotYet.class);
  }

  @Test
  void theMetadataOfTheOnlyVoterAreNeverGivenUp() {
    MemberRecovery broker =
        KafkaMemberRecovery.of(
            cluster.inventory(), cluster.planContextWithout("node1"), cluster.host("node1"));
    MemberRecovery alone = new CombinedRecovery(broker, cluster.host("node1"), null);
    DamagedFiles.Part log =
        new DamagedFiles.Part("/data/kafka", "__cluster_metadata-0", DamagedFiles.Content.METADATA);

    assertThat(check(alone.repairGates(), "controllers without")).isInstanceOf(Verdict.Never.class);
    assertThat(check(alone.removalGates(), "controllers without"))
        .isInstanceOf(Verdict.Never.class);
    assertThat(alone.soleData(quorum)).isPresent();
    assertThat(alone.soleCopies(List.of(log), cluster.gathered("node1"), quorum))
        .map(MemberRecovery.SoleCopy::part)
        .containsExactly(log);
  }

  @Test
  void onlyAnAdoptedClusterWithoutZooKeeperMayCombineTheRoles() {
    assertThat(AdoptedKraft.combined().remove("/components/kafka/adopted").validate().messages())
        .anyMatch(error -> error.contains("share a process only in adopted clusters"));
    assertThat(AdoptedKraft.combined().remove("/components/kafka/metadata").validate().messages())
        .anyMatch(error -> error.contains("cannot use ZooKeeper"));
    assertThat(cluster.set("/components/kafka/version", "3.2.3").validate().messages())
        .anyMatch(error -> error.contains("Kafka 3.2.3 does not support this setting"));
  }

  @Test
  void theControllerNeedsItsListener() {
    cluster.set("/components/kafka/properties/listeners", "'PLAINTEXT://:9092'");

    assertThat(cluster.validate().messages())
        .singleElement()
        .asString()
        .contains("has no listener CONTROLLER for the controller");
  }
}
