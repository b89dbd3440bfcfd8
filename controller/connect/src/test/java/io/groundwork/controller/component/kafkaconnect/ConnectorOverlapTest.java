package io.groundwork.controller.component.kafkaconnect;

import static io.groundwork.controller.component.kafkaconnect.InstalledConnect.CONNECTORS;
import static io.groundwork.controller.component.kafkaconnect.InstalledConnect.SINK;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.mirror.MirrorRecord;
import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.agent.query.ConnectorState.State;
import io.groundwork.agent.resource.KafkaConnector;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Service;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.LiveCheck;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.kafkaconnect.connectors.ConnectorHealth;
import io.groundwork.controller.component.kafkaconnect.connectors.ConnectorRemoval;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event.Finding;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No two connectors, and no connector and a mirror, share a consumer group or a slot. */
class ConnectorOverlapTest {
  private static final String GROUP = "/properties/consumer.override.group.id";
  private static final String WORKERS_GROUP = TwoWorkers.SETTINGS + "/properties/consumer.group.id";
  private static final String POSTGRES =
      "{class: io.debezium.connector.postgresql.PostgresConnector, properties: {database.hostname: db1}}";

  private final InstalledConnect cluster = new InstalledConnect();
  private final PlanContextBuilder hosts = cluster.hosts;

  private List<String> errors() {
    return cluster.reviewConnectors().stream().filter(each -> each.startsWith("ERROR")).toList();
  }

  private List<String> problems() {
    return hosts.validate(Worker.NAME).messagesWithHint();
  }

  @Test
  void twoListedSinksInOneGroupAreInvalid() {
    hosts.set(CONNECTORS + "/a", SINK).set(CONNECTORS + "/b", SINK);
    assertThat(problems()).isEmpty();

    hosts.set(CONNECTORS + "/b" + GROUP, "connect-a");
    assertThat(problems())
        .singleElement()
        .asString()
        .contains("a and b would share the consumer group connect-a");

    hosts.remove(CONNECTORS + "/b" + GROUP).set(WORKERS_GROUP, "all");
    assertThat(problems()).singleElement().asString().contains("remove consumer.group.id");

    hosts.set(CONNECTORS + "/b" + GROUP, "groundwork-connect");
    assertThat(problems()).singleElement().asString().contains("which is the workers'");
  }

  @Test
  void sourcesHaveNoGroup() {
    hosts.set(WORKERS_GROUP, "all").set(CONNECTORS + "/a", SINK);
    hosts.set(CONNECTORS + "/b", "{class: MirrorSourceConnector, properties: {topics: x}}");
    hosts.set(CONNECTORS + "/c", POSTGRES);

    assertThat(problems()).isEmpty();
  }

  @Test
  void aRenamedSinkIsRefusedWhileTheFormerOneExists() {
    hosts.set(CONNECTORS + "/a", SINK);
    cluster.install();
    hosts.set(CONNECTORS, "{b: " + SINK + "}").set(CONNECTORS + "/b" + GROUP, "connect-a");

    assertThat(errors())
        .singleElement()
        .asString()
        .contains("b and a would share the consumer group connect-a", "remove --connector a");

    cluster.stop();
    assertThat(errors()).isEmpty();
    assertThat(cluster.gatesBefore(Worker.NAME, KafkaConnector.class))
        .map(Verdict::getClass)
        .map(Class::getSimpleName)
        .containsExactly("Pass", "Never");

    cluster.stored.clear();
    assertThat(cluster.gatesBefore(Worker.NAME, KafkaConnector.class))
        .allMatch(Verdict.Pass.class::isInstance);
  }

  @Test
  void theWorkersPropertyDoesNotJoinUnlistedSinks() {
    hosts.set(CONNECTORS + "/a", SINK).set(CONNECTORS + "/b", SINK);
    cluster.install();
    hosts.remove(CONNECTORS).set(WORKERS_GROUP, "all");

    assertThat(errors()).singleElement().asString().contains("remove consumer.group.id");
    cluster.stop();
    assertThat(cluster.gatesBefore(Worker.NAME, Service.class))
        .singleElement()
        .isInstanceOf(Verdict.Never.class);
  }

  @ParameterizedTest
  @CsvSource({
    "database.dbname, other, 1",
    "database.hostname, DB1, 1",
    "database.port, 5432, 1",
    "slot.name, debezium, 1",
    "slot.name, second, 0",
    "database.port, 5433, 0",
    "database.hostname, db2, 0"
  })
  void aCopiedBlockNeedsAnotherSlotOrServer(String setting, String value, int refusals) {
    hosts.set(CONNECTORS + "/a", POSTGRES);
    cluster.install();
    hosts.set(CONNECTORS + "/b", POSTGRES).set(CONNECTORS + "/b/properties/" + setting, value);
    assertThat(problems()).hasSize(refusals).allMatch(each -> each.contains("slot debezium"));

    hosts.remove(CONNECTORS + "/a");
    assertThat(errors()).hasSize(refusals).allMatch(each -> each.contains("slot debezium"));
  }

  @Test
  void aServerThatIsASecretMayBeTheSame() {
    cluster.install();
    cluster.store(
        "a",
        Map.of(
            "connector.class",
            "Postgres",
            "database.hostname",
            "${file:/etc/kafka-connect/secrets/a.properties:database.hostname}"),
        State.RUNNING);
    hosts.set(CONNECTORS + "/b", POSTGRES);

    assertThat(errors()).singleElement().asString().contains("slot.name");
  }

  @Test
  void removeAdvisesDroppingASlotOnlyIfNoOtherConnectorHasIt() {
    hosts.set(CONNECTORS + "/a", POSTGRES).set(CONNECTORS + "/b", POSTGRES);
    cluster.install();
    ConnectorRemoval removal = new ConnectorRemoval(cluster.workers.workers(), "a");
    Supplier<String> advice = () -> removal.leftovers(cluster.stored, hosts.inventory()).toString();

    assertThat(advice.get()).contains("the slot is also that of b").doesNotContain("pg_drop");
    cluster.stored.remove("b");
    assertThat(advice.get()).doesNotContain("pg_drop");
    hosts.remove(CONNECTORS + "/b");
    assertThat(advice.get()).contains("pg_drop_replication_slot('debezium')");
  }

  private String excludedGroups() {
    return cluster.install().stored.get("mirror-prod-groups").settings().get("groups.exclude");
  }

  @Test
  void aStarOfAMirrorLeavesOutTheGroupsOfSinksOnItsTopics() {
    cluster.mirror("topics: [orders]");
    hosts.set(CONNECTORS + "/local", SINK.replace("orders", "local"));
    assertThat(excludedGroups()).isEqualTo(MirrorSelection.EXCLUDED_GROUPS);

    hosts.set(CONNECTORS + "/a", SINK);
    assertThat(cluster.reviewConnectors()).singleElement().asString().contains("starts at its");
    assertThat(excludedGroups()).isEqualTo(MirrorSelection.EXCLUDED_GROUPS + ",connect-a");
    assertThat(cluster.reviewConnectors()).isEmpty();

    hosts.remove(CONNECTORS + "/a");
    assertThat(errors())
        .singleElement()
        .asString()
        .contains("mirror prod selects the group connect-a of the connector a");
  }

  @Test
  void aGroupThatIsWrittenOutIsCopiedForASinkThatWaits() {
    cluster.mirror("topics: [orders], groups: ['*', connect-a]");
    hosts.set(CONNECTORS + "/a", SINK);

    assertThat(excludedGroups()).isEqualTo(MirrorSelection.EXCLUDED_GROUPS);
    assertThat(cluster.reviewConnectors()).singleElement().asString().contains("WARNING", "skips");
    hosts.set(CONNECTORS + "/a/state", "stopped");
    assertThat(cluster.reviewConnectors()).isEmpty();
  }

  @Test
  void aStarOfAMirrorDoesNotWriteToAConnectorsHistory() {
    cluster.install().mirror("topics: ['*']");
    hosts.set(
        CONNECTORS + "/a", "{class: MySql, properties: {schema.history.internal.kafka.topic: h}}");

    assertThat(errors()).singleElement().asString().contains("mirror prod would write to h");
    cluster.mirror("topics: ['*'], exclude: [h]");
    assertThat(errors()).isEmpty();
  }

  @Test
  void aMirrorWhoseGroupsWereEmptiedStillCopiesThem() {
    cluster.mirror("topics: [orders], groups: [readers]");
    cluster.install().mirror("topics: [orders], groups: []");
    assertThat(cluster.reviewConnectors())
        .anyMatch(each -> each.contains("still copies consumer offsets"));
  }

  @ParameterizedTest
  @CsvSource({"stopped", "running", "on new hosts"})
  void aMirrorThatHasFailedOverGetsNoNewConnector(String workers) {
    cluster.mirror("topics: [orders]");
    cluster.install();
    if (workers.equals("stopped")) {
      cluster.stop();
    } else if (workers.equals("on new hosts")) {
      cluster.stopWorkers();
      hosts.reinstall("c1");
      hosts.reinstall("c2");
    }
    cluster.mirrors.replaceAll((name, each) ->
        each.with(new MirrorRecord.Failover(MirrorRecord.Failover.Kind.GONE, 1, true)));
    assertThat(cluster.gatesBefore(Worker.NAME, KafkaConnector.class))
        .allMatch(Verdict.Pass.class::isInstance);

    cluster.stored.remove("mirror-prod-messages");
    assertThat(cluster.gatesBefore(Worker.NAME, KafkaConnector.class))
        .last()
        .asString()
        .contains("Never", "one of its connectors is missing");
  }

  @Test
  void adviceQuotesANameThatAShellWouldSplit() {
    cluster.install().store("ann's sink", Map.of(), State.FAILED);
    Findings findings = new Findings();
    new ConnectorHealth(cluster.workers.workers(), List.of()).checkWork(cluster, findings);

    assertThat(cluster.reviewConnectors())
        .singleElement()
        .asString()
        .endsWith("groundwork remove --connector 'ann'\\''s sink'");
    assertThat(findings.all().get(0).action()).endsWith("--connector 'ann'\\''s sink'");
  }

  @Test
  void aPausedConnectorIsNamedBeforeItIsResumed() {
    hosts.set(CONNECTORS + "/a", SINK);
    cluster.install().store("a", cluster.stored.get("a").settings(), State.PAUSED);
    String named = "connector a is paused, and install resumes it";
    Findings findings = new Findings();
    Resource connector = hosts.resource(KafkaConnector.class, Worker.NAME, "c1");
    PlanContextBuilder.component(Worker.NAME)
        .liveChecks(hosts.planContext())
        .run(
            LiveCheck.CHANGES,
            new LiveCheck.Changes(
                Map.of(connector, Drift.of(KafkaConnector.STATE, "paused", "running")),
                (name, each) -> true,
                cluster),
            findings);

    assertThat(findings.all()).map(Finding::seen).containsExactly(named);
    cluster.stop();
    assertThat(cluster.gatesBefore(Worker.NAME, KafkaConnector.class))
        .contains(new Verdict.Pass(named));
  }
}
