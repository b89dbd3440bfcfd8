package io.groundwork.controller.component.kafka.partitions;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.PartitionHealth;
import io.groundwork.agent.query.BrokerSet;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.LiveChecks;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.cluster.TopicSettings;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import io.groundwork.controller.report.Advice;
import io.groundwork.controller.report.Advice.Premise;
import io.groundwork.controller.report.AdviceStep;
import io.groundwork.controller.report.Event.Finding;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Says what it costs that a repair goes on without some brokers. */
public record AwayBrokers(PlanContext planContext, Brokers brokers) {
  private static final String UNCLEAN = "unclean.leader.election.enable";
  private static final int SHOWN = 5;

  /** Checks whether only a broker that is counted separately can give a partition its leader. */
  static boolean isWaiting(PartitionHealth partition) {
    return partition.isOffline() && PartitionStatus.hasNoOtherInSyncReplica(partition);
  }

  private List<String> hosts() {
    return planContext.isRepair()
        ? brokers.unreachable().ids().stream().map(id -> brokers.withId(id).name()).toList()
        : List.of();
  }

  /** Warns of the partitions that wait for them. */
  public void reportOffline(NodeQueries nodeQueries, Findings findings) {
    if (hosts().isEmpty()) {
      return;
    }
    try {
      TopicList topics =
          PartitionStatus.read(brokers, brokers.unreachable(), nodeQueries)
              .topics(AwayBrokers::isWaiting);
      if (!topics.isEmpty()) {
        findings.add(
            Finding.warning(
                null,
                "partitions-offline",
                "partitions of " + topics.examples(SHOWN) + " have no leader",
                "their last in-sync replica is on "
                    + String.join(" or ", hosts())
                    + ", and other replicas may lack the newest messages",
                "Bring that broker back. If its data is lost, its rebuild lets a surviving replica lead."));
      }
    } catch (UnreadableException e) {
      findings.add(LiveChecks.noAnswer(null, "the state of the partitions", e.why()));
    }
  }

  /**
   * Refuses a start after which Kafka would elect out-of-date replicas by itself. Each error
   * belongs to a broker that is away, so a limit that excludes it accepts the loss.
   */
  public void checkStart(NodeQueries nodeQueries, Findings findings) {
    List<Broker> starting =
        brokers.reachable().stream().filter(each -> !each.process().isListening()).toList();
    if (hosts().isEmpty()
        || starting.isEmpty()
        || !electsAnyReplica()
        || !mayBeElected(starting, nodeQueries)) {
      return;
    }
    List<String> others = new ArrayList<>(planContext.facts().keySet());
    others.removeAll(hosts());
    String seen = "brokers would start without this one, and " + UNCLEAN + " is set";
    String why =
        "unless it is brought back first, Kafka may elect an out-of-date replica, and delete the newest messages";
    boolean haveData = starting.stream().noneMatch(each -> each.logDirectories().lacksData());
    for (String host : hosts()) {
      Advice advice =
          haveData
              ? Advice.when(
                  Premise.LOSS_ACCEPTED,
                  AdviceStep.run("start", "--limit", String.join(",", others)))
              : Advice.of(AdviceStep.run("start", "--limit", host), AdviceStep.again());
      new HostCheck(findings, host, "unclean-election").error(seen, why, advice);
    }
  }

  /** Checks for a partition of these brokers that only one that is away has in sync. */
  private boolean mayBeElected(List<Broker> starting, NodeQueries nodeQueries) {
    if (starting.size() == brokers.reachable().size()) {
      return true;
    }
    List<Integer> ids = starting.stream().map(Broker::id).toList();
    try {
      Answer.AssignedPartitions state =
          PartitionAssignments.read(brokers, new BrokerSet(ids, false), nodeQueries);
      return state.partitions().stream()
          .map(Answer.PartitionReplicas::inSync)
          .anyMatch(
              inSync ->
                  Collections.disjoint(inSync, state.registeredBrokers())
                      && Collections.disjoint(inSync, ids));
    } catch (UnreadableException e) {
      return true; // Without an answer, the risk cannot be ruled out.
    }
  }

  /** Checks whether the inventory lets Kafka elect replicas that are not in sync. */
  public boolean electsAnyReplica() {
    return Stream.of(
            brokers.all().stream().map(each -> each.settings().properties()),
            Controllers.hosts(planContext.inventory()).stream()
                .map(each -> Controllers.settings(each).properties()),
            TopicSettings.of(planContext.inventory()).values().stream()
                .map(TopicSettings::properties))
        .flatMap(Function.identity())
        .anyMatch(properties -> Boolean.parseBoolean(properties.get(UNCLEAN)));
  }
}
