package io.groundwork.controller.component.kafkaconnect.mirrors;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.mirror.MirrorRecord;
import io.groundwork.agent.mirror.TopicConfigs;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.MirrorAnswer;
import io.groundwork.agent.query.MirrorQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.TopicAnswer;
import io.groundwork.agent.query.TopicContents;
import io.groundwork.agent.query.TopicQuery;
import io.groundwork.controller.component.NodeChanges;
import io.groundwork.controller.component.Stage.Timing;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.kafkaconnect.connectors.ConnectorCluster;
import io.groundwork.controller.fixture.RecordingRun;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CopyStagesTest implements NodeChanges {
  private static final String UNLIMITED = Long.toString(Long.MAX_VALUE);
  private static final String ORDERS = "/components/kafka/topics/orders";
  private static final TopicConfigs KAFKA_4 =
      new TopicConfigs(
          3,
          Map.of(
              "cleanup.policy",
              "delete",
              "retention.ms",
              "604800000",
              "retention.bytes",
              "-1",
              "max.message.bytes",
              "1048588",
              TopicConfigs.AFTER,
              "3600000",
              TopicConfigs.BEFORE,
              UNLIMITED),
          List.of());

  private MirrorClusters clusters;
  private RecordingRun run;
  private TopicConfigs source = KAFKA_4;
  private @Nullable TopicConfigs copy = KAFKA_4;
  private int messages = 10;
  private int refusals;

  @BeforeEach
  void installTheMirror(@TempDir Path folder) {
    clusters = new MirrorClusters(folder);
    run = new RecordingRun(clusters.standby, this);
    run.components = Set.of(Worker.NAME);
    run.onStep = step -> assertThat(step.run(this).why()).isEmpty();
  }

  @Override
  public Answer send(String host, NodeQuery.ReadOnly<?> query) {
    if (query instanceof MirrorQuery.ReadConfigs) {
      return new MirrorAnswer.Configs(
          Stream.ofNullable(host.equals("c1") ? source : copy)
              .map(each -> new MirrorAnswer.Configs.TopicGroup(each, List.of("orders")))
              .toList());
    }
    return query instanceof TopicQuery.Measure
        ? new TopicAnswer.Contents(
            Map.of(
                "orders",
                new TopicContents(
                    List.of(new TopicContents.Partition(0, 0, messages, messages)),
                    null,
                    List.of(),
                    null)))
        : clusters.answer(query);
  }

  @Override
  public Answer sendChange(String host, NodeQuery<?> query) {
    if (refusals-- > 0) {
      return new Answer.Failure("no controller", false);
    } else if (query instanceof TopicQuery.Change change) {
      copy = Objects.requireNonNullElse(copy, KAFKA_4).with(change.changes().get(0).settings());
    }
    return clusters.answer(query);
  }

  /** Returns the findings of the run. */
  private List<String> install() {
    run.events.clear();
    CopyStages stages = new CopyStages(run);
    stages.expect(clusters.standby.planContext(), List.of(), 0);
    run.runAll(stages, Timing.PREPARATION);
    run.onStep.accept(CopyStep.beforeConnectors(clusters.mirror()));
    run.runAll(stages, Timing.FOLLOW_UP);
    return run.events.stream()
        .flatMap(each ->
            each instanceof Finding found
                ? Stream.of(found.level() + " " + found.seen())
                : Stream.of())
        .toList();
  }

  private List<String> statusErrors() {
    return new MirrorReadiness(clusters.mirror(), this)
        .findings().stream()
            .filter(each -> each.level() == Level.ERROR)
            .map(Finding::seen)
            .toList();
  }

  private Map<String, String> connector() {
    return clusters.workers.present.get(MirrorClusters.MESSAGES).settings();
  }

  @Test
  void aCopyThatKeepsAndAcceptsAsMuchAsItsSourceIsLeftAlone() {
    copy = copy.with(Map.of("retention.ms", "-1"));
    assertThat(install()).isEmpty();
    assertThat(clusters.changes).isEmpty();
    assertThat(statusErrors()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "retention.ms, -1, 5, -1,",
    "retention.bytes, 9, 5, 9,",
    "max.message.bytes, 9, 5, 33554432,",
    "message.timestamp.after.max.ms, 9, 5, 9223372036854775807,",
    "message.timestamp.before.max.ms, 5, 5, 9223372036854775807,",
    "cleanup.policy, compact, 'compact,delete', compact,",
    "retention.ms, -1, 5, 7200000, {log.retention.hours: 2}",
    "retention.ms, 9, 5, 9, {log.retention.hours: 2}",
    "retention.ms, -1, 5, -1, {log.retention.ms: -1}",
    "retention.bytes, -1, 5, 999999999, {log.retention.bytes: 999999999}"
  })
  void aStricterCopyIsAnErrorUntilInstallRepairsItOnce(
      String name, String there, String here, String repaired, @Nullable String defaults) {
    if (defaults != null) {
      clusters.standby.set("/components/kafka/properties", defaults);
    }
    source = source.with(Map.of(name, there));
    copy = copy.with(Map.of(name, here));
    assertThat(statusErrors())
        .containsExactly("copies without the cleanup or limits of their source: orders");

    assertThat(install()).isEmpty();

    assertThat(copy.values()).containsEntry(name, repaired);
    assertThat(clusters.changes).containsExactly("Change");
    assertThat(statusErrors()).isEmpty();
  }

  @Test
  void aNewCopyGetsOnlyWhatKafka4Accepts() {
    clusters.workers.present.clear();
    source =
        new TopicConfigs(
            3,
            Map.of(
                "cleanup.policy",
                "compact",
                "segment.bytes",
                "100",
                TopicConfigs.DIFFERENCE,
                "5",
                "remote.storage.enable",
                "true"),
            TopicConfigs.NAMES);
    copy = null;
    install();
    assertThat(copy)
        .isEqualTo(
            KAFKA_4.with(
                Map.of(
                    "cleanup.policy",
                    "compact",
                    "segment.bytes",
                    "33554432",
                    "max.message.bytes",
                    "33554432",
                    TopicConfigs.AFTER,
                    UNLIMITED)));
  }

  @Test
  void aCopyWithMessagesStopsExpiringButIsNotCompactedUnasked() {
    source = source.with(Map.of("cleanup.policy", "compact"));
    String error =
        "ERROR copies with another cleanup than their source: orders (delete instead of compact)";
    assertThat(install()).containsExactly(error);
    assertThat(install()).containsExactly(error);
    assertThat(copy.values())
        .containsEntry("cleanup.policy", "delete")
        .containsEntry("retention.ms", "-1");

    messages = 0;
    assertThat(install()).isEmpty();
    assertThat(copy.values()).containsEntry("cleanup.policy", "compact");
  }

  @ParameterizedTest
  @CsvSource({
    "topics/orders/retention, 7d, retention.ms, -1",
    "properties/log.retention.hours, 168, retention.ms, -1",
    "topics/orders/cleanup, delete, cleanup.policy, compact"
  })
  void whatTheInventoryStatesStays(String setting, String stated, String name, String there) {
    clusters.standby.set("/components/kafka/" + setting, stated);
    source = source.with(Map.of(name, there));
    assertThat(install()).isEmpty();
    assertThat(clusters.changes).isEmpty();
  }

  @Test
  void aStatedLimitBelowTheSourcesFailsTheInstall() {
    clusters.standby.set(ORDERS, "{properties: {max.message.bytes: 1048588}}");
    source = source.with(Map.of("max.message.bytes", "5000000"));
    assertThat(install())
        .containsExactly(
            "ERROR copies with a lower limit than their source: orders (max.message.bytes, in the source 5000000)");
    assertThat(clusters.changes).isEmpty();
  }

  @Test
  void aFailedTaskRestartsAfterTheLimitsHaveRisenEvenIfTheFirstAttemptFails() {
    clusters.workers.runs(MirrorClusters.MESSAGES, connector(), ConnectorCluster.FAILED);
    refusals = 1;
    install();
    assertThat(clusters.changes).containsExactly("Change", "Restart");
  }

  @Test
  void aConnectorOfTheLastReleaseGetsItsFiltersWithTheRepair() {
    Map<String, String> wanted = connector();
    Map<String, String> released = new HashMap<>(wanted);
    released.keySet().removeAll(Set.of("config.properties.exclude", "use.defaults.from"));
    clusters.workers.runs(MirrorClusters.MESSAGES, released);
    copy = null;
    install();
    assertThat(connector()).isEqualTo(wanted);
  }

  @ParameterizedTest
  @ValueSource(strings = {"--only", "--limit", "failed over", "another source", "source away"})
  void nothingChangesOutsideTheRunOrWithoutTheRecordedSource(String reason) {
    copy = null;
    switch (reason) {
      case "--only" -> run.components = Set.of("kafka");
      case "--limit" -> run.hosts = Set.of("node1");
      case "failed over" ->
          clusters.stored =
              clusters.stored.with(
                  new MirrorRecord.Failover(MirrorRecord.Failover.Kind.GONE, 0, true));
      case "another source" ->
          clusters.answers.put(
              MirrorQuery.ReadSource.class, new MirrorAnswer.Source("other", Map.of(), List.of()));
      default ->
          clusters.answers.put(
              MirrorQuery.ReadSource.class, new MirrorAnswer.Silence("down", false));
    }
    assertThat(install()).isEmpty();
    assertThat(clusters.changes).isEmpty();
  }

  @Test
  void mirrorMakerPassesOnlyKnownSettingsOn() {
    String excluded = connector().get("config.properties.exclude");
    assertThat(
            List.of(
                "message.format.version",
                "segment.bytes",
                "confluent.value.schema.validation",
                "local.retention.ms",
                TopicConfigs.BEFORE,
                "min.insync.replicas"))
        .allMatch(name -> name.matches(excluded));
    assertThat(List.of("cleanup.policy", "retention.ms", "max.message.bytes", TopicConfigs.AFTER))
        .noneMatch(name -> name.matches(excluded));
  }
}
