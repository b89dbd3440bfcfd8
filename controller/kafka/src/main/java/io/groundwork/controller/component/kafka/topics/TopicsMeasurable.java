package io.groundwork.controller.component.kafka.topics;

import io.groundwork.agent.query.TopicState;
import io.groundwork.agent.topics.TopicReader;
import io.groundwork.controller.component.Gate.Suspect;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.KafkaGate;
import io.groundwork.controller.report.Format;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Passes when the cluster can say what topics hold, which their review needs.
 *
 * @param measured some of the topics; of the others, only the settings are needed
 */
record TopicsMeasurable(Brokers brokers, List<String> topics, List<String> measured)
    implements KafkaGate {
  @Override
  public String name() {
    return "topics answer";
  }

  /** Allows for the recovery of the logs after a crash. */
  @Override
  public Duration timeout() {
    return Duration.ofMinutes(10);
  }

  /** Empty, because the others can answer for a broker whose disk runs full again. */
  @Override
  public List<Suspect> suspects() {
    return List.of();
  }

  @Override
  public Verdict check(NodeQueries nodeQueries) {
    TopicReader reader = ClusterTopics.reader(brokers, nodeQueries);
    try {
      Map<String, TopicState> states = reader.locate(topics).byName();
      List<String> existing = measured.stream().filter(states::containsKey).toList();
      if (existing.stream()
          .map(states::get)
          .flatMap(each -> each.partitions().stream())
          .anyMatch(each -> each.leader() < 0)) {
        return new Verdict.NotYet(
            "a partition of " + Format.shortList(existing) + " has no leader");
      }
      // With ZooKeeper, a broker knows no topic in its first seconds.
      return states.isEmpty()
          ? new Verdict.NotYet("no broker knows " + Format.shortList(topics))
          : new Verdict.Pass(
              Format.count(
                  existing.isEmpty() ? states.size() : reader.measure(existing, Map.of()).size(),
                  "topic"));
    } catch (IOException e) {
      return ClusterTopics.closed(e);
    }
  }
}
