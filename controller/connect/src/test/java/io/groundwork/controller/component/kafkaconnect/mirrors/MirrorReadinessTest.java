package io.groundwork.controller.component.kafkaconnect.mirrors;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.mirror.MirrorConnector;
import io.groundwork.agent.mirror.MirrorRecord;
import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.agent.mirror.NamePatterns;
import io.groundwork.agent.mirror.NameSample;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ConnectAnswer;
import io.groundwork.agent.query.ConnectQuery;
import io.groundwork.agent.query.ConnectorState;
import io.groundwork.agent.query.KafkaAcl;
import io.groundwork.agent.query.MirrorAnswer;
import io.groundwork.agent.query.MirrorQuery;
import io.groundwork.agent.resource.KafkaConnector;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.LiveCheck;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event.Finding;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MirrorReadinessTest {
  private MirrorClusters clusters;

  @BeforeEach
  void install(@TempDir Path folder) {
    clusters = new MirrorClusters(folder);
  }

  private List<String> findings() {
    return clusters.status();
  }

  private List<String> edits() {
    Findings findings = new Findings();
    new MirrorEdits(clusters.mirror(), clusters, findings).check();
    return findings.all().stream().map(each -> each.level() + " " + each.seen()).toList();
  }

  @ParameterizedTest
  @CsvSource({"60000, PASS", "60001, ERROR"})
  void theLagIsAnErrorBeyondMaxLag(long millis, String level) {
    MirrorAnswer.Backlog backlog =
        new MirrorAnswer.Backlog(1500, millis, NameSample.of(List.of("orders")));
    clusters.answers.put(
        MirrorQuery.Compare.class, new MirrorAnswer.Readiness(1, 2, backlog, Map.of()));

    assertThat(findings())
        .containsExactly(level + " 1,500 messages and 60 s behind, with 1 topic and 2 groups");
  }

  @Test
  void missingUsersAndRightsAreNamedAsTheStandbyNeedsThem() {
    clusters.encryptSource();
    assertThat(findings()).contains("WARNING users and ACLs that are missing here: user shop");

    MirrorSelection prefixed =
        new MirrorSelection(
            "prod", new NamePatterns(List.of("orders")), new NamePatterns(List.of("*")), "prod.");
    clusters.standby.set(
        "/components/security",
        "{encryption: required, users: {shop: {topics: {prod.*: [read], orders: [write]}}}}");
    assertThat(
            SourceAcls.missing(
                SourceAcls.listed(clusters.source.load(), "mirror"),
                prefixed,
                clusters.standby.inventory()))
        .containsExactly("shop may WRITE topic prod.orders", "shop may READ group orders-shop");
  }

  @Test
  void aSourceWithMoreRightsThanAreReadIsNamed() {
    clusters.standby.set(MirrorClusters.PROD + "/from", "{brokers: '10.78.0.11:9092'}");
    KafkaAcl right = new KafkaAcl("shop", "READ", "TOPIC", "orders");
    clusters.answers.put(
        MirrorQuery.ReadAcls.class,
        new MirrorAnswer.Acls(Collections.nCopies(MirrorAnswer.Acls.MOST, right)));

    assertThat(findings()).contains("WARNING only 1000 ACLs of the source are compared");
  }

  @Test
  void aSourceThatIsAwayFailsTheVerificationButBlocksOnlyANewMirror() {
    clusters.answers.put(
        MirrorQuery.ReadSource.class, new MirrorAnswer.Silence("no broker answers", false));

    assertThat(findings()).containsExactly("ERROR the source cannot be read");
    assertThat(edits()).containsExactly("WARNING mirror prod: c1 cannot read the source");
    clusters.stored = null;
    assertThat(edits()).containsExactly("ERROR mirror prod: c1 cannot read the source");
  }

  @Test
  void aTopicThatIsSelectedAgainMustBeKnownToHaveOnlyCopies() {
    clusters.answers.put(ConnectQuery.Offsets.class, new ConnectAnswer.Offsets(List.of()));
    clusters.answers.put(
        MirrorQuery.FindOwnMessages.class,
        new MirrorAnswer.Topics(NameSample.of(List.of("orders"))));
    clusters.workers.runs(MirrorClusters.MESSAGES, Map.of("topics", "clicks,orders"));
    assertThat(edits()).as("while it is being copied").isEmpty();

    clusters.workers.runs(MirrorClusters.MESSAGES, Map.of("topics", "clicks"));
    assertThat(edits())
        .containsExactly("ERROR mirror prod: this cluster has messages of its own in orders");
    clusters.answers.put(MirrorQuery.FindOwnMessages.class, new Answer.Failure("down", false));
    assertThat(edits()).singleElement().asString().contains("ERROR", "cannot be examined");
    clusters.answers.put(
        MirrorQuery.FindOwnMessages.class, new MirrorAnswer.Topics(NameSample.NONE));
    assertThat(edits()).isEmpty();
  }

  @Test
  void aTopicThatIsNoLongerExcludedMustHaveOnlyCopies() {
    clusters.answers.put(ConnectQuery.Offsets.class, new ConnectAnswer.Offsets(List.of()));
    clusters.answers.put(
        MirrorQuery.FindOwnMessages.class,
        new MirrorAnswer.Topics(NameSample.of(List.of("audit-test"))));
    clusters.standby.set(MirrorClusters.PROD + "/topics", "[audit-*]");
    clusters.install();
    clusters.standby.set(MirrorClusters.PROD + "/exclude", "[audit-test]");
    assertThat(edits()).as("to exclude it").isEmpty();
    clusters.install();

    clusters.standby.remove(MirrorClusters.PROD + "/exclude");

    assertThat(edits())
        .containsExactly("ERROR mirror prod: this cluster has messages of its own in audit-test");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {"[]; ''", "[orders.v1, orders-t*]; ,orders\\.v1,orders-t.*"})
  void onlyExcludeAddsToWhatEarlierReleasesLeftOut(String exclude, String added) {
    clusters.standby.set(MirrorClusters.PROD + "/topics", "[orders*]");
    clusters.standby.set(MirrorClusters.PROD + "/exclude", exclude);

    assertThat(MirrorConnectors.wanted(clusters.standby.inventory(), clusters.mirror().workers()))
        .hasSize(2)
        .extracting(each -> each.settings().get("topics.exclude"))
        .containsOnly(
            "__.*|[.].*|.*[-.]internal|.*heartbeats|groundwork-connect-(configs|offsets|status)"
                + added);
  }

  @Test
  void whileNoWorkerAnswersOnlyAnEditThatSelectsATopicAgainIsRefused() {
    Answer down = new Answer.Failure("down", false);
    clusters.answers.put(ConnectQuery.Connectors.class, down);
    clusters.answers.put(ConnectQuery.Offsets.class, down);
    assertThat(edits()).isEmpty();

    clusters.answers.put(
        MirrorQuery.ReadConnectors.class,
        new MirrorAnswer.Connectors(
            MirrorConnector.of(Map.of("topics", "clicks")), null, List.of()));
    assertThat(edits()).singleElement().asString().contains("ERROR", "cannot be examined");
    clusters.answers.put(MirrorQuery.ReadConnectors.class, down);
    assertThat(edits()).singleElement().asString().startsWith("WARNING");
  }

  @Test
  void afterAFailoverNoConnectorIsCreatedAgain() {
    clusters.stored =
        Objects.requireNonNull(clusters.stored)
            .with(new MirrorRecord.Failover(MirrorRecord.Failover.Kind.GONE, 0, true));
    assertThat(edits()).isEmpty();

    clusters.workers.present.remove(MirrorClusters.MESSAGES);
    assertThat(edits())
        .singleElement()
        .asString()
        .startsWith("ERROR mirror prod: it has failed over");
  }

  @Test
  void theConnectorsCopyOnlyCommittedMessagesAndKeepTheSourcesPasswordOutOfConnect() {
    clusters.encryptSource();

    Map<String, String> settings =
        clusters.standby.resources(Worker.NAME, "c1").stream()
            .flatMap(each ->
                each instanceof KafkaConnector connector
                        && connector.name().equals(MirrorClusters.MESSAGES)
                    ? Stream.of(connector)
                    : Stream.of())
            .findFirst()
            .orElseThrow()
            .settings();

    assertThat(settings)
        .containsEntry("source.consumer.isolation.level", "read_committed")
        .containsEntry("source.cluster.bootstrap.servers", "10.78.0.11:9094")
        .containsEntry("offset-syncs.topic.location", "target");
    assertThat(settings.get("source.cluster.sasl.jaas.config")).startsWith("${file:");
    assertThat(settings.get("source.cluster.ssl.truststore.certificates"))
        .startsWith("-----BEGIN CERTIFICATE-----");
  }

  @Test
  void aMirrorWhoseRemovalWasInterruptedIsNeitherInstalledNorVerified() {
    String seen = "mirror prod: an unfinished removal has stopped it for good";
    clusters.workers.runs(
        MirrorClusters.MESSAGES, Map.of("topics", "orders", ConnectorState.RETIRED, "true"));
    assertThat(edits()).containsExactly("ERROR " + seen);
    assertThat(readiness()).contains(seen);

    clusters.stored =
        Objects.requireNonNull(clusters.stored)
            .with(new MirrorRecord.Failover(MirrorRecord.Failover.Kind.PLANNED, 0, false));
    assertThat(edits()).isEmpty();
    assertThat(readiness()).doesNotContain(seen);
  }

  @ParameterizedTest
  @CsvSource({MirrorClusters.MESSAGES, MirrorClusters.GROUPS})
  void aRemovalThatHasDeletedTheRecordIsStillUnfinished(String connector) {
    clusters.stored = null;
    clusters.workers.present.clear();
    clusters.workers.runs(connector, Map.of("topics", "orders", ConnectorState.RETIRED, "true"));
    assertThat(edits())
        .containsExactly("ERROR mirror prod: an unfinished removal has stopped it for good");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"topics | [orders, local]", "names | prefixed", "from | {brokers: 'other:9092'}"})
  void anInterruptedFailoverAllowsOnlyAnInstallThatCopiesTheSame(String setting, String value) {
    clusters.stored =
        clusters.stored.with(
            new MirrorRecord.Failover(MirrorRecord.Failover.Kind.PLANNED, 0, false));
    assertThat(edits()).isEmpty();

    clusters.standby.set(MirrorClusters.PROD + "/" + setting, value);

    assertThat(edits())
        .singleElement()
        .asString()
        .startsWith("ERROR mirror prod: its fail-over is not complete");
  }

  private List<String> readiness() {
    Findings findings = new Findings();
    PlanContextBuilder.component(Worker.NAME)
        .liveChecks(clusters.standby.planContext())
        .run(LiveCheck.READINESS, clusters, findings);
    return findings.all().stream().map(Finding::seen).toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{encryption: both} | ''",
        "{encryption: both, anonymous: {topics: {orders: [read]}}} | ''",
        "{encryption: both, anonymous: {}} | ANONYMOUS may READ topic orders",
        "{encryption: required} | user ANONYMOUS"
      })
  void clientsWithoutALoginNeedTheirRightsOnTheStandbyToo(String security, String missing) {
    clusters.source.set(
        "/components/security", "{encryption: both, anonymous: {topics: {orders: [read]}}}");
    clusters.standby.set("/components/security", security);
    MirrorSelection orders =
        new MirrorSelection(
            "prod", new NamePatterns(List.of("orders")), new NamePatterns(List.of("*")), "");

    List<KafkaAcl> inSource = SourceAcls.listed(clusters.source.load(), null);
    assertThat(
            String.join(", ", SourceAcls.missing(inSource, orders, clusters.standby.inventory())))
        .isEqualTo(missing);
  }
}
