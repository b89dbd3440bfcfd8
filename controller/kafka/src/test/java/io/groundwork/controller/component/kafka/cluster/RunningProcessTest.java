package io.groundwork.controller.component.kafka.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.resource.KafkaVoter;
import io.groundwork.controller.fixture.Kafka4Install;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.inventory.value.Version;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Checks what is known of brokers and controllers from their last start. */
class RunningProcessTest {
  private static final String STARTED =
      "/var/lib/groundwork/started/kafka-controller.service" + Controllers.PROPERTIES;
  private static final String VOTERS =
      "3000@10.77.0.11:9093,3001@10.77.0.12:9093,3002@10.77.0.13:9093";

  private static RunningProcess foreign(Map<String, String> properties) {
    return RunningProcess.startedByOthers(
        Broker.UNIT, Version.parse("3.4.1"), properties, true, Facts.NONE);
  }

  private static PlanContextBuilder withStaticVoters() {
    PlanContextBuilder cluster = Kafka4Install.complete();
    cluster
        .hosts()
        .forEach(host ->
            cluster
                .facts(host)
                .file(STARTED + "#" + Controllers.VOTERS, Controllers.VOTERS + "=" + VOTERS));
    return cluster;
  }

  @Test
  void aBrokerOfAnotherInstallationIsDescribedByItsProperties() {
    RunningProcess process =
        foreign(
            Map.of(
                "broker.id",
                "7",
                "zookeeper.connect",
                "zk:2181",
                "min.insync.replicas",
                "2",
                "inter.broker.protocol.version",
                "2.8-IV1"));

    assertThat(process.isForeign()).isTrue();
    assertThat(process.isListening()).isTrue();
    assertThat(process.id()).isEqualTo("7");
    assertThat(process.launch().protocol()).hasToString("2.8");
    assertThat(process.launch().minInsyncReplicas()).isEqualTo(2);
  }

  @Test
  void theStageFollowsFromTheProperties() {
    String flag = RunningProcess.MIGRATION;
    assertThat(foreign(Map.of()).stage()).isNull();
    assertThat(foreign(Map.of("zookeeper.connect", "zk:2181")).stage())
        .isEqualTo(MetadataStage.ZOOKEEPER);
    assertThat(foreign(Map.of("zookeeper.connect", "zk:2181", flag, "true")).stage())
        .isEqualTo(MetadataStage.BRIDGED);
    assertThat(foreign(Map.of("process.roles", "controller", flag, "true")).stage())
        .isEqualTo(MetadataStage.MIGRATING);
    assertThat(foreign(Map.of("process.roles", "broker")).stage()).isEqualTo(MetadataStage.KRAFT);
  }

  @Test
  void staticVotersAreKept() {
    PlanContextBuilder cluster = withStaticVoters();

    assertThat(
            List.of(
                cluster.file(Broker.PROPERTIES, Broker.NAME, "node2").content(),
                cluster.file(Controllers.PROPERTIES, Controllers.NAME, "node2").content()))
        .allSatisfy(text ->
            assertThat(text)
                .contains(Controllers.VOTERS + "=" + VOTERS)
                .doesNotContain(Controllers.BOOTSTRAP));
    assertThat(cluster.resources(Controllers.NAME, "node2"))
        .noneMatch(KafkaVoter.class::isInstance);
    assertThat(cluster.checkEdits(Controllers.NAME, (host, query) -> new Answer.Text("")))
        .isEmpty();
  }

  @Test
  void aStaticQuorumGetsNoFurtherController() {
    PlanContextBuilder cluster = withStaticVoters().addKafka4Node(4, "[kafka-controller]");

    assertThat(cluster.checkEdits(Controllers.NAME, (host, query) -> new Answer.Text("")))
        .extracting(Finding::why)
        .containsExactly("the members of a static quorum cannot change");
  }
}
