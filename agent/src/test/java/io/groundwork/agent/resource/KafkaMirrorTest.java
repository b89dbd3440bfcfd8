package io.groundwork.agent.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.engine.Converger;
import io.groundwork.agent.engine.Outcome;
import io.groundwork.agent.mirror.MirrorRecord;
import io.groundwork.agent.mirror.NamePatterns;
import io.groundwork.agent.query.ConnectorState;
import io.groundwork.agent.resource.drift.Drift;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KafkaMirrorTest {
  private static final String UNIT = "kafka-connect.service";
  private static final List<String> ORDERS = List.of("orders");

  private TempMachine machine;
  private FakeMirrors clusters;

  @BeforeEach
  void startWorker(@TempDir Path root) throws IOException {
    machine = new TempMachine(root);
    machine.put("/etc/systemd/system/" + UNIT, "[Service]\nExecStart=/bin/true\n");
    machine.systemd.unit(UNIT).active = "active";
    machine.systemd.unit(UNIT).pid = 812;
    clusters = machine.mirrors;
  }

  private Outcome apply(String name, String servers, String prefix, List<String> topics) {
    return new Converger(machine.node())
        .apply(new KafkaMirror(UNIT, FakeMirrors.route(name, servers, prefix, topics)));
  }

  private void install() {
    assertThat(apply("prod", "a1:9092", "", ORDERS).error()).isNull();
    clusters.topicsWithMessages.add("orders");
  }

  private MirrorRecord stored() {
    return Objects.requireNonNull(clusters.records.get("prod"));
  }

  @Test
  void aTopicWithMessagesOfItsOwnIsRefusedAlsoWhenItIsAddedLater() {
    install();
    clusters.topicsWithMessages.add("audit-eu");

    assertThat(apply("prod", "a1:9092", "", ORDERS))
        .returns(null, Outcome::error)
        .returns(Drift.NONE, Outcome::drift);
    assertThat(apply("prod", "a1:9092", "", List.of("orders", "audit-*")).error())
        .contains("this cluster has messages of its own in audit-eu:");
  }

  @Test
  void anEditThatWouldCopyEverythingAgainIsRefused() {
    install();

    assertThat(apply("prod", "a1:9092", "prod.", ORDERS).error())
        .contains("names has changed from same");
    assertThat(apply("main", "a1:9092", "main.", ORDERS).error())
        .contains("the mirror prod has copied the same topics");
    assertThat(apply("prod", "a2:9092", "", ORDERS).error())
        .as("another address of the same source")
        .isNull();
    clusters.sourceId = "other-id";
    assertThat(apply("prod", "c1:9092", "", ORDERS).error())
        .contains("its source is now the cluster other-id");
  }

  @Test
  void theClusterItselfAndALoopAreRefused() {
    MirrorRecord back =
        new MirrorRecord(
            "standby",
            0,
            new MirrorRecord.Origin("target-id", "b1:9092"),
            "",
            new NamePatterns(List.of("ord*")),
            Map.of(),
            null);
    clusters.mirrorsOfSource.add(back);
    assertThat(apply("prod", "a1:9092", "", ORDERS).error()).contains("with its mirror standby");

    clusters.mirrorsOfSource.set(
        0, back.with(new MirrorRecord.Failover(MirrorRecord.Failover.Kind.PLANNED, 1, true)));
    assertThat(apply("prod", "a1:9092", "", ORDERS).error()).as("the way back").isNull();

    clusters.sourceId = "target-id";
    assertThat(apply("self", "b1.example.com:9092", "self.", ORDERS).error())
        .contains("its source is this cluster itself");
  }

  @Test
  void anEditDoesNotRecordTheIdOfATopicThatWasCreatedAgain() {
    install();
    clusters.topicIds.putAll(Map.of("orders", "id-2", "audit", "id-3"));

    assertThat(apply("prod", "a1:9092", "", List.of("orders", "audit")).error()).isNull();
    assertThat(stored().topicIds()).isEqualTo(Map.of("orders", "id-1", "audit", "id-3"));
  }

  @Test
  void afterAFailoverNoEditChangesTheRecord() {
    install();
    clusters.records.put(
        "prod", stored().with(new MirrorRecord.Failover(MirrorRecord.Failover.Kind.GONE, 1, true)));

    assertThat(apply("prod", "c1:9092", "", List.of("audit")))
        .returns(null, Outcome::error)
        .returns(Drift.NONE, Outcome::drift);
  }

  @Test
  void aRetiredConnectorIsLeftAsItIs() {
    machine.connect.put(
        "shop", Map.of(ConnectorState.RETIRED, "true"), ConnectorState.State.STOPPED);
    KafkaConnector wanted =
        new KafkaConnector(
            UNIT,
            List.of(FakeConnect.PORT),
            "shop",
            Map.of("a", "1"),
            ConnectorState.Target.RUNNING,
            false);

    assertThat(new Converger(machine.node()).apply(wanted))
        .returns(null, Outcome::error)
        .returns(Drift.NONE, Outcome::drift);
  }
}
