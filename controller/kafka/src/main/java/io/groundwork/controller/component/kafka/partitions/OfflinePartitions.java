package io.groundwork.controller.component.kafka.partitions;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.PartitionLayout;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.PartitionMove;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.component.NodeChanges;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.LogDirectoryChange;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Finds partitions without a leader, and asks for their election. Kafka 4 leaves a partition whose
 * last in-sync replica was on a lost disk offline until its periodic election, for up to five
 * minutes. The election is the same preferred one, never an unclean one.
 *
 * @param host asks the brokers
 * @param endpoints the addresses of the brokers, by id
 * @param which selects the partitions that count
 * @param proof is reported if none of them is offline
 */
public record OfflinePartitions(
    String host, Map<String, String> endpoints, Predicate<PartitionLayout> which, String proof) {
  private static final int QUERY_MILLIS = 20_000;

  /** Passes if there are none. */
  public Verdict check(NodeQueries nodeQueries) {
    return evaluate(nodeQueries, offline -> "");
  }

  /** Passes if there are none, and asks for an election otherwise. */
  public Verdict elect(NodeChanges nodeChanges) {
    return evaluate(
        nodeChanges,
        offline -> {
          List<PartitionMove> unmoved =
              offline.stream()
                  .map(each ->
                      new PartitionMove(
                          each.topic(), each.number(), each.replicas(), each.replicas()))
                  .toList();
          QueryResult<Answer.Text> answer =
              nodeChanges.change(
                  host, new KafkaQuery.ElectLeaders(endpoints, unmoved, QUERY_MILLIS));
          return answer.isAnswered() ? "" : "; " + answer.why();
        });
  }

  private Verdict evaluate(
      NodeQueries nodeQueries, Function<List<PartitionLayout>, String> remark) {
    // Not the assignments: they count the last known replica of an offline partition as in sync.
    KafkaQuery.Layout query =
        new KafkaQuery.Layout(
            endpoints, List.of(), KafkaQuery.Layout.Selection.UNHEALTHY, QUERY_MILLIS);
    return Verdict.of(
        nodeQueries.ask(host, query),
        layout -> {
          List<PartitionLayout> offline =
              layout.partitions().stream().filter(each -> each.leader() < 0).filter(which).toList();
          return offline.isEmpty()
              ? new Verdict.Pass(proof)
              : new Verdict.NotYet(
                  "offline: " + LogDirectoryChange.some(offline) + remark.apply(offline));
        });
  }
}
