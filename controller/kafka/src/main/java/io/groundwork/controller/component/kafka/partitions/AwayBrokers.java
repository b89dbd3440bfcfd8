package io.groundwork.controller.component.kafka.partitions;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.PartitionHealth;
import io.groundwork.agent.query.BrokerSet;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Gate.Suspect;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.LiveChecks;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.checklist.TopicChecklist;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.LogDirectoryChange;
import io.groundwork.controller.component.kafka.cluster.MetadataGate;
import io.groundwork.controller.component.kafka.cluster.PartitionDirectories;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import io.groundwork.controller.report.Advice;
import io.groundwork.controller.report.Advice.Premise;
import io.groundwork.controller.report.AdviceStep;
import io.groundwork.controller.report.Event.Finding;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Says what it costs that a repair goes on without some brokers. */
public record AwayBrokers(PlanContext planContext, Brokers brokers) {
  static final String RISK =
      "unless it is brought back first, Kafka may elect an out-of-date replica, and delete the newest messages";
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
                    TopicChecklist.PARTITIONS_OFFLINE,
                    "partitions of " + topics.examples(SHOWN) + " have no leader",
                    "their last in-sync replica is on "
                        + String.join(" or ", hosts())
                        + ", and other replicas may lack the newest messages",
                    "Bring that broker back. If its data is lost, groundwork recover lets a surviving replica lead.")
                .withAdvice(Advice.when(Premise.NO_OTHER_COPY, AdviceStep.run("recover"))));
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
    if (hosts().isEmpty() || starting().isEmpty()) {
      return;
    }
    try {
      String setting;
      if (elections().areInInventory() && mayBeElected(nodeQueries)) {
        setting = UncleanElections.SETTING + " is set";
      } else {
        Set<String> topics = elections().awaitQuorum() ? Set.of() : endangered(nodeQueries);
        if (topics.isEmpty()) {
          return;
        }
        setting = inForceFor(topics);
      }
      for (String host : hosts()) {
        new HostCheck(findings, host, TopicChecklist.UNCLEAN_ELECTION)
            .error("brokers would start without this one, and " + setting, RISK, advice(host));
      }
    } catch (UnreadableException e) {
      findings.add(LiveChecks.noAnswer(null, UncleanElections.SETTING + " of the topics", e.why()));
    }
  }

  /** Returns the gate that asks what the review could not, because the quorum was down. */
  public List<Gate> startGates(String host) {
    return hosts().isEmpty() || elections().areInInventory() || !elections().awaitQuorum()
        ? List.of()
        : List.of(new NoUncleanElection(this, host));
  }

  private UncleanElections elections() {
    return new UncleanElections(planContext, brokers);
  }

  private List<Broker> starting() {
    return brokers.reachable().stream().filter(each -> !each.process().isListening()).toList();
  }

  static String inForceFor(Set<String> topics) {
    return UncleanElections.SETTING + " is in force for " + LogDirectoryChange.some(topics);
  }

  private Advice advice(String away) {
    List<String> others = new ArrayList<>(planContext.facts().keySet());
    others.removeAll(hosts());
    return starting().stream().noneMatch(each -> each.logDirectories().lacksData())
        ? Advice.when(
            Premise.LOSS_ACCEPTED, AdviceStep.run("start", "--limit", String.join(",", others)))
        : Advice.of(AdviceStep.run("start", "--limit", away), AdviceStep.again());
  }

  private boolean mayBeElected(NodeQueries nodeQueries) {
    try {
      return starting().size() == brokers.reachable().size()
          || !waitingTopics(starting(), nodeQueries).isEmpty();
    } catch (UnreadableException e) {
      return true; // Without an answer, the risk cannot be ruled out.
    }
  }

  /** Returns the topics whose newest messages the start may cost, by the values in force. */
  private Set<String> endangered(NodeQueries nodeQueries) throws UnreadableException {
    return elections().inForce(mayWait(starting(), nodeQueries), nodeQueries);
  }

  /** Returns the topics of starting brokers that may wait for a broker that is away. */
  Set<String> mayWait(List<Broker> starting, NodeQueries nodeQueries) throws UnreadableException {
    // In KRaft mode, only a running broker would know the in-sync replicas.
    return !brokers.metadataStore().needsBroker() || brokers.isServing(planContext)
        ? waitingTopics(starting, nodeQueries)
        : topicsOn(starting, nodeQueries);
  }

  static Set<String> topicsOn(List<Broker> some, NodeQueries nodeQueries)
      throws UnreadableException {
    Set<String> topics = new TreeSet<>();
    for (Broker each : some) {
      PartitionDirectories.query(each.host(), nodeQueries).names().stream()
          .filter(LogDirectoryChange::isPartition)
          .forEach(name -> topics.add(name.substring(0, name.lastIndexOf('-'))));
    }
    return topics;
  }

  /** Returns the topics with a starting replica that only a broker that is away has in sync. */
  private Set<String> waitingTopics(List<Broker> starting, NodeQueries nodeQueries)
      throws UnreadableException {
    List<Integer> ids = starting.stream().map(Broker::id).toList();
    Answer.AssignedPartitions state =
        PartitionAssignments.read(brokers, new BrokerSet(ids, false), nodeQueries);
    return state.partitions().stream()
        .filter(each ->
            Collections.disjoint(each.inSync(), state.registeredBrokers())
                && Collections.disjoint(each.inSync(), ids))
        .map(Answer.PartitionReplicas::topic)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** The quorum runs afterwards, so the review of the advised command decides. */
  private record NoUncleanElection(AwayBrokers away, String host) implements MetadataGate {
    @Override
    public Brokers brokers() {
      return away.brokers();
    }

    @Override
    public String name() {
      return "no unclean election";
    }

    @Override
    public List<Suspect> suspects() {
      return List.of();
    }

    @Override
    public Verdict evaluate(NodeQueries nodeQueries) throws UnreadableException {
      Set<String> topics = away.endangered(nodeQueries);
      List<String> missing = away.hosts();
      return topics.isEmpty()
          ? new Verdict.Pass("no replica takes the place of one on " + String.join(", ", missing))
          : Verdict.Never.advising(
              inForceFor(topics)
                  + ", and the broker on "
                  + String.join(", ", missing)
                  + " is away: "
                  + RISK,
              away.advice(missing.get(0)));
    }
  }
}
