package io.groundwork.agent.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.engine.Converger;
import io.groundwork.agent.engine.Outcome;
import io.groundwork.agent.mirror.MirrorRecord;
import io.groundwork.agent.mirror.MirrorRoute;
import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.agent.mirror.NamePatterns;
import io.groundwork.agent.query.ConnectorState;
import io.groundwork.agent.resource.drift.Drift;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
        .apply(
            new KafkaMirror(
                UNIT, List.of(FakeConnect.PORT), FakeMirrors.route(name, servers, prefix, topics)));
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
  void anExclusionIsRecordedWithoutTheSourceAndStaysKnown() {
    assertThat(apply("prod", "a1:9092", "", List.of("audit-*")).error()).isNull();
    clusters.isSourceGone = true;
    MirrorRoute all = FakeMirrors.route("prod", "a1:9092", "", List.of("audit-*"));
    MirrorSelection fewer =
        all.selection()
            .withTopics(all.selection().topics(), new NamePatterns(List.of("audit-test")));

    Outcome excluded =
        new Converger(machine.node())
            .apply(
                new KafkaMirror(
                    UNIT, List.of(), new MirrorRoute(fewer, all.source(), all.target())));

    assertThat(excluded.error()).isNull();
    assertThat(apply("prod", "a1:9092", "", List.of("audit-*")).drift()).isEqualTo(Drift.NONE);
    assertThat(stored().excluded().all()).containsExactly("audit-test");
  }

  @Test
  void aRecordOfFormat1IsNoDrift() {
    String text =
        "format=1\ncreated=1\nsource.id=source-id\nsource.servers=a1:9092\nprefix=\ntopics=orders\n";
    clusters.records.put("prod", MirrorRecord.parse("prod", text));

    assertThat(apply("prod", "a1:9092", "", ORDERS).drift()).isEqualTo(Drift.NONE);
    assertThat(stored()).isEqualTo(MirrorRecord.parse("prod", text));
  }

  private void deleteTheRecord(Map<String, String> moreSettings) {
    install();
    clusters.records.clear();
    Map<String, String> settings = new TreeMap<>(moreSettings);
    settings.putAll(Map.of("topics", "orders", "source.cluster.bootstrap.servers", "a1:9092"));
    machine.connect.put("mirror-prod-messages", settings, ConnectorState.State.RUNNING);
  }

  @ParameterizedTest
  @CsvSource({"false, source-id", "true, unknown"})
  void aDeletedRecordIsMadeFromTheConnector(boolean isSourceGone, String id) {
    deleteTheRecord(Map.of());
    clusters.isSourceGone = isSourceGone;

    assertThat(apply("prod", "a1:9092", "", ORDERS).error()).isNull();

    assertThat(stored().origin()).isEqualTo(new MirrorRecord.Origin(id, "a1:9092"));
    assertThat(stored().topicIds()).as("a topic may have been created again since").isEmpty();
  }

  @Test
  void aDeletedRecordAdmitsNoOtherSourceNameOrTopicWithMessages() {
    deleteTheRecord(Map.of());
    clusters.topicsWithMessages.addAll(List.of("audit", "prod.orders"));

    assertThat(apply("prod", "c1:9092", "", ORDERS).error()).contains("of its own in orders:");
    assertThat(apply("prod", "a1:9092", "prod.", ORDERS).error()).contains("names has changed");
    assertThat(apply("prod", "a1:9092", "", List.of("orders", "audit")).error())
        .contains("of its own in audit:");
  }

  @Test
  void theRecordThatARemovalHasDeletedStaysDeleted() {
    deleteTheRecord(Map.of(ConnectorState.RETIRED, "true"));

    assertThat(apply("prod", "a1:9092", "", ORDERS).error()).contains("of its own in orders:");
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
