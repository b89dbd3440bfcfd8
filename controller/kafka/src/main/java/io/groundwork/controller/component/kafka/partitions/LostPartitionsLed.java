package io.groundwork.controller.component.kafka.partitions;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.PartitionLayout;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.PartitionMove;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.component.NodeChanges;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Step;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.KafkaStep;
import io.groundwork.controller.component.kafka.cluster.LogDirectoryChange;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import java.time.Duration;
import java.util.List;

/**
 * Asks for elections until the partitions of brokers that return without their data have a leader
 * again. Kafka 4 leaves a partition whose last in-sync replica was on a lost disk offline until its
 * periodic election, for up to five minutes. The election is the same preferred one, never an
 * unclean one.
 *
 * @param ids of the brokers that lacked data when the run began
 */
public record LostPartitionsLed(Brokers brokers, List<Integer> ids) implements KafkaStep {
  private static final int ELECTION_MILLIS = 20_000;

  /** Returns the step; empty unless a broker of a cluster with data returns without its own. */
  public static List<Step> of(Brokers brokers, PlanContext planContext) {
    if (brokers.stage().hasZooKeeperBrokers()
        || brokers.isNew(planContext)
        || !planContext.unreachable().isEmpty()) {
      return List.of();
    }
    List<Integer> ids =
        brokers.reachable().stream()
            .filter(broker -> broker.logDirectories().lacksData())
            .map(Broker::id)
            .toList();
    return ids.isEmpty() ? List.of() : List.of(new LostPartitionsLed(brokers, ids));
  }

  @Override
  public String name() {
    return "lost partitions have a leader";
  }

  /** {@link PartitionsInSync} stays closed while these partitions are offline. */
  @Override
  public boolean opensGates() {
    return true;
  }

  /** As long as {@link PartitionsInSync} would wait for the same partitions. */
  @Override
  public Duration timeout() {
    return Duration.ofMinutes(10);
  }

  @Override
  public Verdict run(NodeChanges nodeChanges) {
    try {
      // Not the assignments: they count the last known replica of an offline partition as in sync.
      Answer.Layout layout =
          UnreadableException.expect(
              nodeChanges.ask(
                  brokers.queryHost(),
                  new KafkaQuery.Layout(
                      brokers.endpoints(),
                      List.of(),
                      KafkaQuery.Layout.Selection.UNHEALTHY,
                      ELECTION_MILLIS)));
      return elect(
          layout.partitions().stream()
              .filter(each -> each.leader() < 0 && each.replicas().stream().anyMatch(ids::contains))
              .toList(),
          nodeChanges);
    } catch (UnreadableException e) {
      return e.verdict();
    }
  }

  private Verdict elect(List<PartitionLayout> offline, NodeChanges nodeChanges) {
    if (offline.isEmpty()) {
      return new Verdict.Pass("no partition of the brokers " + ids + " is offline");
    }
    List<PartitionMove> unmoved =
        offline.stream()
            .map(
                each ->
                    new PartitionMove(
                        each.topic(), each.number(), each.replicas(), each.replicas()))
            .toList();
    QueryResult<Answer.Text> answer =
        nodeChanges.change(
            brokers.queryHost(),
            new KafkaQuery.ElectLeaders(brokers.endpoints(), unmoved, ELECTION_MILLIS));
    return new Verdict.NotYet(
        "offline: "
            + LogDirectoryChange.some(offline)
            + (answer.isAnswered() ? "" : "; " + answer.why()));
  }
}
