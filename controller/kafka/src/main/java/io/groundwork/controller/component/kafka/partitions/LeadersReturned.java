package io.groundwork.controller.component.kafka.partitions;

import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.controller.component.NodeChanges;
import io.groundwork.controller.component.Step;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.KafkaStep;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/**
 * Gives these brokers the partitions that prefer them as leaders, in growing portions, until they
 * lead all of them. Clusters whose inventory switches automatic election off keep their leaders as
 * they are.
 *
 * @param ids of the brokers
 */
public record LeadersReturned(Brokers brokers, List<Integer> ids) implements KafkaStep {
  private static final int ELECTION_MILLIS = 20_000;
  private static final String AUTOMATIC = "auto.leader.rebalance.enable";

  /**
   * Returns the step for all reachable brokers except one; empty if leaders stay as they are. With
   * ZooKeeper alone, a restart leaves the elections to Kafka.
   */
  public static List<Step> without(Brokers brokers, int without) {
    return brokers.involvesControllers() ? of(brokers, id -> id != without) : List.of();
  }

  /** Returns the step for all reachable brokers, also with ZooKeeper; empty if leaders stay. */
  public static List<Step> all(Brokers brokers) {
    return of(brokers, id -> true);
  }

  private static List<Step> of(Brokers brokers, Predicate<Integer> includes) {
    boolean automatic =
        brokers.all().stream()
            .noneMatch(b -> "false".equals(b.settings().properties().get(AUTOMATIC)));
    List<Integer> ids = brokers.reachable().stream().map(Broker::id).filter(includes).toList();
    return automatic && !ids.isEmpty() ? List.of(new LeadersReturned(brokers, ids)) : List.of();
  }

  @Override
  public String name() {
    return "leaders returned";
  }

  @Override
  public Duration timeout() {
    return Duration.ofMinutes(2);
  }

  @Override
  public boolean extendsOnProgress() {
    return true;
  }

  @Override
  public Verdict run(NodeChanges nodeChanges) {
    return Verdict.ofText(
        nodeChanges.change(
            brokers.queryHost(),
            new KafkaQuery.ReturnLeaders(brokers.servers(), ids, ELECTION_MILLIS)));
  }
}
