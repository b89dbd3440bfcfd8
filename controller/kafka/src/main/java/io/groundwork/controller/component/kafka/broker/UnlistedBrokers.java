package io.groundwork.controller.component.kafka.broker;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.BrokerSet;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.component.DeferredCheck;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.checklist.KafkaChecklist;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.LogDirectoryChange;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds brokers that run or have replicas, but whose host or role was deleted from the inventory.
 * Nothing would look after their data, and the others would be configured as if they were gone.
 */
public final class UnlistedBrokers {
  private static final int METADATA_MILLIS = 8000;

  private UnlistedBrokers() {}

  public static void check(
      PlanContext planContext, Brokers brokers, NodeQueries nodeQueries, Findings findings) {
    if (brokers.isServing(planContext) && !brokers.isNew(planContext)) {
      findings.addOrDefer(new AllListed(brokers), nodeQueries);
    }
  }

  /** Reports unlisted brokers in status and verify, as warnings because the cluster serves. */
  public static void warn(
      PlanContext planContext, Brokers brokers, NodeQueries nodeQueries, Findings findings) {
    if (brokers.isServing(planContext) && !brokers.lacksQuorum(planContext)) {
      ask(brokers, nodeQueries)
          .optional()
          .ifPresent(state ->
              Findings.of(errors -> check(brokers, state, errors))
                  .all()
                  .forEach(error -> findings.add(error.withLevel(Level.WARNING))));
    }
  }

  /** Returns the gate after the start of a cluster that the review could not ask. */
  static Optional<Phase> gate(PlanContext planContext, Brokers brokers) {
    return brokers.isServing(planContext) || brokers.isNew(planContext)
        ? Optional.empty()
        : Optional.of(new AllListed(brokers).phase());
  }

  private record AllListed(Brokers brokers) implements DeferredCheck {
    @Override
    public String name() {
      return "all brokers are listed";
    }

    @Override
    public String component() {
      return Broker.NAME;
    }

    @Override
    public List<Finding> findings(NodeQueries nodeQueries) throws IOException {
      Answer.AssignedPartitions state = ask(brokers, nodeQueries).orThrow();
      return Findings.of(findings -> UnlistedBrokers.check(brokers, state, findings)).all();
    }
  }

  private static BrokerSet others(Brokers brokers) {
    return new BrokerSet(brokers.all().stream().map(Broker::id).toList(), true);
  }

  private static QueryResult<Answer.AssignedPartitions> ask(
      Brokers brokers, NodeQueries nodeQueries) {
    return nodeQueries.ask(
        brokers.queryHost(),
        new KafkaQuery.Assignments(brokers.source(), others(brokers), METADATA_MILLIS));
  }

  private static void check(Brokers brokers, Answer.AssignedPartitions state, Findings findings) {
    BrokerSet others = others(brokers);
    Set<Integer> ids = new TreeSet<>(state.registeredBrokers());
    state.partitions().forEach(partition -> ids.addAll(partition.replicas()));
    ids.removeIf(id -> !others.contains(id));
    if (!ids.isEmpty()) {
      findings.add(
          Finding.error(
              null,
              KafkaChecklist.KAFKA_MEMBERS,
              "the cluster has the brokers "
                  + ids
                  + ", which are not in the inventory"
                  + (state.partitions().isEmpty()
                      ? ""
                      : ", with replicas of " + LogDirectoryChange.some(state.partitions())),
              "deleting a host or its role from the inventory neither moves its partitions nor stops it",
              Brokers.UNLISTED_BROKER_ADVICE));
    }
  }
}
