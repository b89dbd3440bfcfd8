package io.groundwork.controller.component.kafka.partitions;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.PartitionLayout;
import io.groundwork.agent.query.Answer.Setting;
import io.groundwork.agent.query.DamagedFiles;
import io.groundwork.agent.query.HostAnswer.LogEntries;
import io.groundwork.agent.query.HostAnswer.LogEntries.Entry;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.ServiceQuery;
import io.groundwork.agent.query.TopicAnswer;
import io.groundwork.agent.query.TopicState;
import io.groundwork.controller.component.StallCause;
import io.groundwork.controller.component.StallCause.Effect;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.fixture.FakeQueries;
import io.groundwork.controller.fixture.Kafka4Install;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The broker 1 on node2 is behind in orders-2, which node1 leads. */
class LaggingReplicasTest {
  private static final String INVALID = "Found invalid messages during fetch for partition ";
  private static final String CORRUPT = "org.apache.kafka.common.errors.CorruptRecordException: x";

  private final List<Entry> log = new ArrayList<>();
  private List<Entry> leaderLog = List.of();
  private DamagedFiles files = DamagedFiles.NONE;
  private List<Integer> inSync = List.of(0, 2);
  private Map<Integer, List<Setting>> settings = Map.of();
  private Map<String, String> topic = Map.of();

  private void logged(int times, int age, int leader, String message, String exception) {
    String fetcher = "ERROR [ReplicaFetcher replicaId=1, leaderId=" + leader + ", fetcherId=0] ";
    log.addAll(Collections.nCopies(times, new Entry(age, fetcher + message, exception)));
  }

  private List<StallCause> causes() {
    FakeQueries queries =
        (host, query) -> {
          return switch (query) {
            case KafkaQuery.Layout _ -> {
              List<Integer> all = List.of(0, 1, 2);
              yield new Answer.Layout(
                  all,
                  List.of(
                      new PartitionLayout(
                          "orders", 2, 0, all, inSync, List.of(), List.of(), List.of())));
            }
            case ServiceQuery.Log _ -> new LogEntries(host.equals("node2") ? log : leaderLog);
            case DamagedFiles.Query search ->
                host.equals("node2") && "orders-2".equals(search.partition())
                    ? files
                    : DamagedFiles.NONE;
            default ->
                query instanceof KafkaQuery.Settings
                    ? new Answer.Settings(settings, Map.of())
                    : new TopicAnswer.Topics(
                        List.of(),
                        Map.of("orders", new TopicState(List.of(), topic, Map.of(), List.of())),
                        List.of());
          };
        };
    return new PartitionsInSync(Brokers.of(Kafka4Install.complete().planContext()).orElseThrow())
        .stallCauses(queries);
  }

  @ParameterizedTest
  @ValueSource(strings = {INVALID, "Error for partition "})
  void aDamagedCopyOnTheLeaderBlocksUntilItIsReplaced(String message) {
    logged(3, 1, 0, message + "orders-2 offset 0", CORRUPT);

    StallCause cause = causes().get(0);

    assertThat(cause.effect()).isEqualTo(Effect.BLOCKS);
    assertThat(cause.reason().host()).isEqualTo("node2");
    assertThat(cause.reason().nextStep()).contains("rebuild --host node1 --replica orders-2");
  }

  @Test
  void theOnlyCopyIsNotOfferedForReplacement() {
    inSync = List.of(0);
    logged(3, 1, 0, INVALID + "orders-2 offset 0", CORRUPT);

    assertThat(causes().get(0).reason().nextStep())
        .contains("remove --topic orders")
        .doesNotContain("--replica");
  }

  @ParameterizedTest
  @CsvSource({
    "1, 1, 0, orders-2",
    "3, 300, 0, orders-2",
    "3, 1, 2, orders-2",
    "3, 1, 0, orders-21"
  })
  void aSingleOldOrUnrelatedErrorDoesNotBlock(int times, int age, int leader, String partition) {
    logged(times, age, leader, INVALID + partition + " offset 0", CORRUPT);

    assertThat(causes()).extracting(StallCause::effect).containsOnly(Effect.UNCERTAIN);
  }

  @Test
  void aPartitionThatTheFollowerHasGivenUpIsNamedHoursLater() {
    logged(
        1,
        9000,
        0,
        "Unexpected error occurred while processing data for partition orders-2 at offset 7",
        "OffsetsOutOfOrderException");

    assertThat(causes().get(0).reason().toString())
        .contains("OffsetsOutOfOrderException", "restart --only kafka --limit node2");
  }

  @Test
  void aCutSegmentOfTheFollowerIsNamedAndBlocksUntilItsCopyIsReplaced() {
    logged(
        1,
        9,
        0,
        "while processing data for partition orders-2 at offset 7",
        "InvalidOffsetException");
    var cut = new DamagedFiles.DamagedFile("/data/orders-2/7.log", "is cut short", List.of(), null);
    files = new DamagedFiles(List.of(cut), List.of());

    StallCause cause = causes().get(0);

    assertThat(cause.effect()).isEqualTo(Effect.BLOCKS);
    assertThat(cause.reason().toString())
        .contains("/data/orders-2/7.log is cut short", "rebuild --host node2 --replica orders-2");
  }

  @Test
  void aRateIsACauseOnlyForTheReplicasThatTheTopicLists() {
    settings =
        Map.of(
            0,
            List.of(
                new Setting("leader.replication.throttled.rate", "10", Setting.Source.CLUSTER)));
    topic = Map.of("leader.replication.throttled.replicas", "1:0, 2:2");
    assertThat(causes())
        .extracting(cause -> cause.reason().cause())
        .containsExactly("replica-behind");

    topic = Map.of("leader.replication.throttled.replicas", "1:0, 2:0");
    assertThat(causes().get(0).reason().toString())
        .contains(
            "node1 has leader.replication.throttled.rate=10",
            "--entity-default --delete-config leader.replication.throttled.rate");
  }

  @ParameterizedTest
  @CsvSource({
    "3, 1, node1, isr-change-stuck",
    "1, 1, node2, replica-behind",
    "3, 300, node2, replica-behind"
  })
  void aLeaderThatKeepsFailingToSendIsrChangesIsNamed(
      int times, int age, String host, String cause) {
    leaderLog =
        Collections.nCopies(
            times, new Entry(age, "rejected the request with OPERATION_NOT_ATTEMPTED", ""));

    var reason = causes().get(0).reason();

    assertThat(List.of(reason.host(), reason.cause())).containsExactly(host, cause);
  }
}
