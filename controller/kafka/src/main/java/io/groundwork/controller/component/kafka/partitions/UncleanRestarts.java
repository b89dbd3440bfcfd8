package io.groundwork.controller.component.kafka.partitions;

import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.RollingRestartPolicy;
import io.groundwork.controller.component.RunControl;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.checklist.TopicChecklist;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.KafkaGate;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import io.groundwork.controller.report.Advice;
import io.groundwork.controller.report.Advice.Premise;
import io.groundwork.controller.report.AdviceStep;
import io.groundwork.controller.report.Event.Finding;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Guards the starts that free full disks against unclean leader elections. They have no plan for
 * {@link AwayBrokers} to review.
 *
 * @param starting the brokers that start or restart
 * @param deleted the topics that are given up
 */
public record UncleanRestarts(
    RunControl run, UncleanElections elections, List<Broker> starting, Set<String> deleted) {
  private static final String COST = " a broker that starts before the others can cost ";

  /** Returns the sentence for the question; empty if no topic allows such elections. */
  public Optional<String> cost() {
    if (elections.areInInventory()) {
      return Optional.of(
          "Unclean leader election is on, so" + COST + "any topic its newest messages.");
    }
    if (elections.brokers().all().size() == 1) {
      return Optional.empty();
    }
    String unknown =
        "If a topic has " + UncleanElections.SETTING + "," + COST + "it its newest messages.";
    if (!elections.canBeRead()) {
      return Optional.of(unknown);
    }
    try {
      return Optional.of(
              allowed(AwayBrokers.topicsOn(starting, run.nodeQueries()), run.nodeQueries()))
          .filter(topics -> !topics.isEmpty())
          .map(topics -> AwayBrokers.inForceFor(topics) + ", so" + COST + "the newest messages.");
    } catch (UnreadableException e) {
      return Optional.of(unknown);
    }
  }

  /** Refuses if a starting replica would take the place of one that stays down. */
  public void review() {
    if (away().isEmpty() || !(elections.canBeRead() || elections.areInInventory())) {
      return;
    }
    try {
      run.stopAtError(refusal(run.nodeQueries()).stream().toList());
    } catch (UnreadableException e) {
      run.stopAtError(
          List.of(refusal(UncleanElections.SETTING + " of their topics is unknown: " + e.why())));
    }
  }

  /** Waits for the quorum that the run has started, to ask what {@link #review} could not. */
  public void reviewAfterQuorum() {
    if (!away().isEmpty() && elections.awaitQuorum() && !elections.areInInventory()) {
      run.requireOpen(List.of(new NoneAllowed(this)));
    }
  }

  /** A limit that excludes a broker accepts the loss of what only it has. */
  private List<String> away() {
    return elections.brokers().all().stream()
        .filter(each ->
            !each.process().isListening()
                && starting.stream().noneMatch(other -> other.id() == each.id()))
        .map(Broker::name)
        .filter(run.changeableHosts()::contains)
        .toList();
  }

  private String limit() {
    Set<String> others = new TreeSet<>(run.changeableHosts());
    away().forEach(others::remove);
    return String.join(",", others);
  }

  private Set<String> allowed(Set<String> topics, NodeQueries nodeQueries)
      throws UnreadableException {
    Set<String> kept = new TreeSet<>(topics);
    kept.removeAll(deleted);
    return elections.areInInventory() ? kept : elections.inForce(kept, nodeQueries);
  }

  private Optional<Finding> refusal(NodeQueries nodeQueries) throws UnreadableException {
    Set<String> waiting =
        elections.areInInventory() && !elections.canBeRead()
            ? AwayBrokers.topicsOn(starting, nodeQueries)
            : new AwayBrokers(elections.planContext(), elections.brokers())
                .mayWait(starting, nodeQueries);
    Set<String> topics = allowed(waiting, nodeQueries);
    return topics.isEmpty()
        ? Optional.empty()
        : Optional.of(
            refusal(
                elections.areInInventory()
                    ? UncleanElections.SETTING + " is set"
                    : AwayBrokers.inForceFor(topics)));
  }

  private Finding refusal(String setting) {
    return Finding.error(
        null,
        TopicChecklist.UNCLEAN_ELECTION,
        "brokers would start without the one on " + String.join(", ", away()) + ", and " + setting,
        AwayBrokers.RISK,
        Advice.when(Premise.LOSS_ACCEPTED, AdviceStep.again("--limit", limit())));
  }

  private record NoneAllowed(UncleanRestarts restarts) implements KafkaGate {
    @Override
    public Brokers brokers() {
      return restarts.elections().brokers();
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
    public Verdict check(NodeQueries nodeQueries) {
      try {
        return restarts
            .refusal(nodeQueries)
            .<Verdict>map(RollingRestartPolicy::verdict)
            .orElse(new Verdict.Pass("no topic that waits for another broker allows one"));
      } catch (UnreadableException e) {
        return new Verdict.NotYet(e.why() + "; --limit " + restarts.limit() + " accepts the risk");
      }
    }
  }
}
