package io.groundwork.controller.component.kafka.controller;

import static io.groundwork.controller.fixture.Kafka4Install.BROKER;
import static io.groundwork.controller.fixture.Kafka4Install.CONTROLLER;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.resource.KafkaStorage;
import io.groundwork.agent.resource.Takeover;
import io.groundwork.agent.takeover.FormerMember;
import io.groundwork.controller.component.ClusteredComponent;
import io.groundwork.controller.component.FormerProcessBuilder;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Verdict.Pass;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.process.FeatureDowngrade;
import io.groundwork.controller.fixture.AdoptedKraft;
import io.groundwork.controller.fixture.AdvisedEdits;
import io.groundwork.controller.fixture.FakeQueries;
import io.groundwork.controller.fixture.FakeQuorum;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event.Finding;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Checks an adopted cluster of Kafka 3 with separate controllers and static voters. */
class StaticVotersTest {
  private static final String PROPERTIES = "/components/kafka-controller/properties/";

  private final PlanContextBuilder cluster = AdoptedKraft.separate();
  private final FakeQuorum quorum = FakeQuorum.of(3000, 3001, 3002);

  private List<Finding> featureRisks(String version, int metadata) {
    cluster.set("/components/kafka/version", version);
    FakeQueries features =
        (host, query) ->
            new ClusterAnswer.Settings(Map.of("metadata.version", String.valueOf(metadata)));
    return FeatureDowngrade.find(cluster.planContext(), features);
  }

  @Test
  void aControllerKeepsItsListenerAndItsVoters() {
    assertThat(cluster.validate().messages()).isEmpty();
    assertThat(FindingText.problems(cluster.preflight(BROKER, CONTROLLER))).isEmpty();
    assertThat(cluster.checkEdits(CONTROLLER, quorum)).isEmpty();
    assertThat(cluster.file(Controllers.PROPERTIES, CONTROLLER, "node1").content().lines())
        .contains("listeners=CONTROLLER://0.0.0.0:9093", AdoptedKraft.voters(3000))
        .noneMatch(line -> line.contains("protocol.map"));
    assertThat(cluster.resource(KafkaStorage.class, CONTROLLER, "node1").options()).isEmpty();
  }

  @Test
  void theGatesOfTheControllersNeedNoBrokerAndNoMigration() {
    assertThat(cluster.gates(CONTROLLER))
        .allSatisfy(gate -> assertThat(gate.check(quorum)).isInstanceOf(Pass.class));
    assertThat(quorum.queries()).hasOnlyElementsOfType(KafkaQuery.StaticQuorum.class);
    assertThat(cluster.gates(BROKER))
        .extracting(Gate::name)
        .doesNotContain("metadata only in controllers");
  }

  @Test
  void theProbeLogsInAtAProtectedListener() {
    cluster
        .set(PROPERTIES + "listeners", "'QUORUM://{host}:9093'")
        .set(PROPERTIES + "controller.listener.names", "QUORUM")
        .set(PROPERTIES + "listener.security.protocol.map", "'QUORUM:SSL'");

    assertThat(cluster.validate().messages()).isEmpty();
    assertThat(Controllers.of(cluster.planContext()).orElseThrow().servers())
        .startsWith("login:QUORUM://node1:9093,login:QUORUM://node2:9093");
  }

  @Test
  void theListenerMustHaveTheControllersPort() {
    cluster.set("/components/kafka-controller/port", "9094");

    assertThat(cluster.validate().messages())
        .singleElement()
        .asString()
        .contains("no CONTROLLER with port 9094");
  }

  @Test
  void theDisksTellWhetherTheQuorumIsStatic() {
    String state = "/var/lib/kafka-controller/__cluster_metadata-0/quorum-state";
    cluster.facts("node2").file(state, "{\"leaderId\":3000,\"data_version\":0}");
    assertThat(Controllers.of(cluster.planContext()).orElseThrow().isStatic()).isTrue();

    cluster.facts("node2").file(state, "{\"leaderId\":3000,\"data_version\":1}");
    assertThat(Controllers.of(cluster.planContext()).orElseThrow().isStatic()).isFalse();
    assertThat(cluster.file(Controllers.PROPERTIES, CONTROLLER, "node1").content())
        .contains(Controllers.BOOTSTRAP + "=")
        .doesNotContain(Controllers.VOTERS);
  }

  @Test
  void aValueThatAControllerWouldGetFromTheBrokersIsAnnounced() {
    cluster
        .facts("node1")
        .former(
            Controllers.UNIT,
            FormerMember.Stage.FOUND,
            FormerProcessBuilder.kafka(
                    "3.5.2",
                    """
                    process.roles=controller
                    node.id=3000
                    controller.listener.names=CONTROLLER
                    listeners=CONTROLLER://0.0.0.0:9093
                    log.dirs=/var/lib/kafka-controller
                    """
                        + AdoptedKraft.voters(3000))
                .build());
    assertThat(FindingText.problems(cluster.preflight(CONTROLLER))).isEmpty();
    assertThat(cluster.resources(CONTROLLER, "node1")).anyMatch(Takeover.class::isInstance);

    cluster.set("/components/kafka/properties/num.partitions", "6");
    assertThat(FindingText.problems(cluster.preflight(CONTROLLER)))
        .containsExactly("W node1 takeover-values: num.partitions is 1, and will be 6");
  }

  @Test
  void aVoterCannotBeRemoved() {
    ClusteredComponent controllers = (ClusteredComponent) PlanContextBuilder.component(CONTROLLER);

    assertThat(
            controllers
                .exit(
                    cluster.planContext(),
                    cluster.planContextWithout("node1"),
                    cluster.host("node1"))
                .refusal()
                .why())
        .startsWith("its controller has a static vote");
  }

  @Test
  void installStartsNoVoterOnANewMachine() {
    cluster.reinstall("node3");

    assertThat(
            cluster
                .rollingRestartPolicy(CONTROLLER)
                .membersWithoutData(List.of("node3"), List.of(), quorum))
        .singleElement()
        .satisfies(
            finding -> assertThat(finding.action()).endsWith("groundwork rebuild --host node3"));
  }

  @Test
  void kafka4NeedsTheFeaturesOfKafka33() {
    assertThat(featureRisks("4.4.0", 7)).isEmpty();
    assertThat(featureRisks("4.4.0", 1))
        .singleElement()
        .satisfies(finding -> assertThat(finding.action()).endsWith("upgrade --metadata 3.3"));
  }

  @Test
  void aClusterGoesBackOnlyAsFarAsItsFeaturesAllow() {
    assertThat(featureRisks("3.4.1", 8)).isEmpty();
    List<Finding> risks = featureRisks("3.4.1", 11);
    assertThat(risks)
        .extracting(Finding::action)
        .containsExactly("Set components.kafka.version to 3.5.0 or later, with its archive.");
    cluster.set("/components/kafka/archive", "/srv/dist/kafka_2.13-3.5.0.tgz");
    AdvisedEdits.edits(risks.get(0).action()).get(0).applyTo(cluster);
  }
}
