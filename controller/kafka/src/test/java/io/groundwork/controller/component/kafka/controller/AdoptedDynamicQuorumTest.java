package io.groundwork.controller.component.kafka.controller;

import static io.groundwork.controller.fixture.Kafka4Install.CONTROLLER;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.QuorumMember;
import io.groundwork.agent.resource.KafkaVoter;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.fixture.FakeQueries;
import io.groundwork.controller.fixture.Kafka4Install;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Checks adopted controllers with a dynamic quorum, which know each other by DNS names. */
class AdoptedDynamicQuorumTest {
  private static final String PROPERTIES = "/components/kafka-controller/properties";
  private static final String NAMES =
      Controllers.BOOTSTRAP + "=node1.example:9093,node2.example:9093,node3.example:9093";

  private final PlanContextBuilder cluster =
      PlanContextBuilder.kafka4()
          .set("/components/kafka/adopted", "true")
          .set(
              "/components/kafka/properties",
              "{listeners: 'PLAINTEXT://:9092', controller.listener.names: CTRL, listener.security.protocol.map: 'CTRL:SSL,PLAINTEXT:PLAINTEXT'}")
          .set(
              PROPERTIES,
              "{listeners: 'CTRL://:9093', controller.listener.names: CTRL, listener.security.protocol.map: 'CTRL:SSL'}");

  private List<String> linesOfNode2() {
    return cluster.file(Controllers.PROPERTIES, CONTROLLER, "node2").content().lines().toList();
  }

  @Test
  void aVoterIsAnnouncedAndAskedAsItAdvertisesItself() {
    cluster.set(PROPERTIES + "/advertised.listeners", "'CTRL://{host}.example:9093'");

    KafkaVoter voter = cluster.resource(KafkaVoter.class, CONTROLLER, "node2");

    assertThat(voter.listener()).isEqualTo("CTRL");
    assertThat(voter.endpoint()).isEqualTo("node2.example:9093");
    assertThat(voter.controllers()).contains("node1.example:9093").doesNotContain("10.77.0.");
    assertThat(linesOfNode2()).contains(NAMES);
  }

  @Test
  void aVoterThatNamesNoHostHasTheCanonicalNameAndFindsTheOthersAsTheyDo() {
    cluster
        .facts("node1")
        .file(
            "/var/lib/groundwork/started/kafka-controller.service"
                + Controllers.PROPERTIES
                + "#"
                + Controllers.BOOTSTRAP,
            NAMES);

    assertThat(cluster.resource(KafkaVoter.class, CONTROLLER, "node2").endpoint())
        .isEqualTo(":9093");
    assertThat(linesOfNode2()).contains(NAMES);
  }

  @Test
  void aListOfTheHostsAddressesStaysUnlessCertificatesNeedTheNames() {
    String addresses = Controllers.BOOTSTRAP + "=10.77.0.11:9093,10.77.0.12:9093,10.77.0.13:9093";
    cluster.set(PROPERTIES + "/listeners", "'CTRL://{host}.example:9093'");
    cluster
        .facts("node2")
        .file(
            "/var/lib/groundwork/started/kafka-controller.service"
                + Controllers.PROPERTIES
                + "#"
                + Controllers.BOOTSTRAP,
            addresses);
    assertThat(linesOfNode2()).contains(NAMES);

    cluster.set(PROPERTIES + "/listener.security.protocol.map", "'CTRL:PLAINTEXT'");
    assertThat(linesOfNode2()).contains(addresses);
  }

  @Test
  void theLeavingControllerDoesNotCountForTheMajorityWhateverItsAddress() {
    cluster.addKafka4Node(4, "[kafka-controller]").addKafka4Node(5, "[kafka-controller]");
    new Kafka4Install(cluster).complete(cluster.hosts().toArray(String[]::new));
    Gate gate =
        ControllerRemoval.of(
                cluster.planContext(), cluster.planContextWithout("node1"), cluster.host("node1"))
            .orElseThrow()
            .exit()
            .gates()
            .get(0);

    assertThat(gate.check(fiveVoters(3)))
        .isEqualTo(
            new Verdict.NotYet(
                "only [3001, 3002] of 5 voters have caught up, which is no majority"));
    assertThat(gate.check(fiveVoters(4)))
        .isEqualTo(new Verdict.Pass("[3001, 3002, 3003] of 5 voters are a majority without it"));
  }

  private static FakeQueries fiveVoters(int running) {
    List<QuorumMember> voters =
        IntStream.range(0, 5)
            .mapToObj(n ->
                new QuorumMember(
                    3000 + n, "disk", "vote" + n + ".example:9093", n < running ? 0 : 60_000))
            .toList();
    return (host, query) -> new Answer.Quorum(3000, voters, List.of());
  }
}
