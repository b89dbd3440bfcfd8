package io.groundwork.controller.component.kafka.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ClusterLimits;
import io.groundwork.agent.query.MigrationAnswer;
import io.groundwork.agent.query.MigrationQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.fixture.FakeQueries;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.fixture.SmallHeap;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ContentComparisonTest {
  private static final Map<String, Map<Integer, Long>> IN_T = Map.of("t", Map.of(0, 50L));
  private final FakeContents kafka = new FakeContents();
  private Duration elapsed = Duration.ZERO;
  private final ContentComparison comparison =
      new ContentComparison(
          Brokers.of(PlanContextBuilder.threeNodes().planContext()).orElseThrow(),
          () -> elapsed.toNanos());

  private Verdict after(Runnable step) {
    assertThat(comparison.before().check(kafka)).isInstanceOf(Verdict.Pass.class);
    step.run();
    return comparison.after().check(kafka);
  }

  @Test
  void whatClientsAddIsNoDifference() {
    kafka.topics.put("t", "id A, replicas [0, 1]");
    kafka.reading("g", "t", IN_T);

    Verdict verdict =
        after(() -> {
          kafka.topics.putAll(Map.of("t", "id A, replicas [0, 1] [1, 2]", "new", "id B"));
          kafka.reading("g", "t", Map.of("t", Map.of(0, 100L, 1, 3L)));
        });

    assertThat(verdict)
        .isEqualTo(
            new Verdict.Pass("topics: 1, settings: 0, quotas: 0, users: 0, ACLs: 0, offsets: 1"));
  }

  @Test
  void aDifferenceOnTheLastPageIsFound() {
    IntStream.range(1000, 2001).forEach(number -> kafka.topics.put("t" + number, "id A"));
    List.of("a", "b", "c").forEach(group -> kafka.idle(group, Map.of("t", Map.of(0, 50L, 1, 50L))));

    Verdict verdict =
        after(() -> {
          kafka.topics.put("t2000", "id B");
          kafka.idle("c", Map.of("t", Map.of(0, 9L, 1, 5000L)));
        });

    assertThat(verdict.why())
        .startsWith("topic t2000 was id A, is id B; offset of group c in t-0 was 50, is 9. If you");
  }

  @Test
  void offsetsThatNoMemberReadMayExpireAndAreNamed() {
    kafka.idle("idle", IN_T);
    kafka.reading("moved-on", "u", IN_T);
    kafka.idle("returned", IN_T);

    Verdict verdict =
        after(() -> {
          kafka.groups.remove("idle");
          kafka.reading("moved-on", "u", Map.of());
          kafka.reading("returned", "t", Map.of());
        });

    assertThat(((Verdict.Pass) verdict).proof())
        .endsWith("expired or were deleted: 3, of idle, moved-on, returned");
  }

  @Test
  void mostGroupsDoNotExpireInOneStep() {
    IntStream.range(0, 8).forEach(number -> kafka.idle("g" + number, IN_T));
    assertThat(after(() -> kafka.groups.keySet().removeAll(List.of("g0", "g1", "g2", "g3"))))
        .isInstanceOf(Verdict.Pass.class);

    assertThat(after(kafka.groups::clear).why())
        .startsWith("4 of 4 groups have lost offsets, too many for Kafka's expiry: g4, g5");
  }

  @Test
  void aGroupThatRebalancesAtAReadingStillReadsItsTopics() {
    kafka.rebalancing("before", IN_T);
    kafka.reading("after", "t", IN_T);

    Verdict verdict =
        after(() -> {
          kafka.reading("before", "t", Map.of());
          kafka.rebalancing("after", Map.of());
        });

    assertThat(verdict.why())
        .contains("group before in t-0 is missing", "group after in t-0 is missing");
  }

  @Test
  void onlyAStandaloneGroupExpiresOffsetByOffset() {
    List<String> groups = List.of("left", "standalone");
    kafka.standalone.add("standalone");
    groups.forEach(group -> kafka.idle(group, Map.of("t", Map.of(0, 50L, 1, 60L))));

    assertThat(after(() -> groups.forEach(group -> kafka.idle(group, IN_T))).why())
        .startsWith("offset of group left in t-1 is missing. If you");
  }

  @Test
  void offsetsThatMembersReadCannotExpire() {
    kafka.reading("g", "t", IN_T);

    assertThat(after(() -> kafka.reading("g", "t", Map.of())).why())
        .startsWith("offset of group g in t-0 is missing");
  }

  @Test
  void offsetsOfAGroupThatEndsExpireOnlyAfterTheBrokersRetention() {
    kafka.values.put(MigrationQuery.Contents.OFFSET_RETENTION, "5");
    kafka.reading("g", "t", IN_T);
    assertThat(after(kafka.groups::clear).why()).startsWith("offset of group g in t-0 is missing");

    elapsed = Duration.ofMinutes(5);
    assertThat(comparison.after().check(kafka)).isInstanceOf(Verdict.Pass.class);
  }

  @Test
  void aClusterAtTheLimitsIsComparedIn512Megabytes() throws Exception {
    assertThat(SmallHeap.run(LargestCluster.class))
        .endsWith(
            "topics: 50000, settings: 150000, quotas: 0, users: 0, ACLs: 0, offsets: 2500000");
  }

  /** Has 50,000 topics of five partitions, and ten groups that read them all. */
  static final class LargestCluster {
    private static final int PARTITIONS = 5;
    private static final List<String> TOPICS =
        IntStream.range(0, ClusterLimits.PARTITIONS / PARTITIONS)
            .mapToObj(number -> "shop.orders.payment-authorization.events.eu-central.v" + number)
            .toList();

    private LargestCluster() {}

    public static void main(String[] arguments) {
      FakeQueries kafka = (host, query) -> SmallHeap.transferred(answer(query));
      ContentComparison comparison =
          new ContentComparison(
              Brokers.of(PlanContextBuilder.threeNodes().planContext()).orElseThrow());
      assertThat(comparison.before().check(kafka)).isInstanceOf(Verdict.Pass.class);
      System.out.print(((Verdict.Pass) comparison.after().check(kafka)).proof());
    }

    private static Answer answer(NodeQuery<?> query) {
      Map<String, String> values = new HashMap<>();
      if (query instanceof MigrationQuery.ListNames) {
        return new MigrationAnswer.Names(
            TOPICS,
            ClusterLimits.PARTITIONS,
            IntStream.range(0, ClusterLimits.OFFSETS / ClusterLimits.PARTITIONS)
                .mapToObj(n -> "g" + n)
                .toList(),
            List.of());
      } else if (query instanceof MigrationQuery.Offsets page) {
        Map<Integer, Long> offsets = new HashMap<>();
        IntStream.range(0, PARTITIONS).forEach(number -> offsets.put(number, 5_000_000_000L));
        return new MigrationAnswer.OffsetPage(
            List.of(
                new MigrationAnswer.GroupOffsets(
                    page.groups().get(0),
                    true,
                    TOPICS,
                    TOPICS.stream().collect(Collectors.toMap(topic -> topic, topic -> offsets)))));
      } else if (query instanceof MigrationQuery.Topics page) {
        for (String topic : page.names()) {
          values.put(
              "topic " + topic,
              "id " + topic.hashCode() + " [1001, 1002, 1003]".repeat(PARTITIONS));
          for (String name : List.of("retention.ms", "cleanup.policy", "min.insync.replicas")) {
            values.put("setting " + name + " of topic " + topic, "2");
          }
        }
      }
      return new MigrationAnswer.Contents(values);
    }
  }
}
