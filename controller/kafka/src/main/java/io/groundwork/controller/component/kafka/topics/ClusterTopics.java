package io.groundwork.controller.component.kafka.topics;

import io.groundwork.agent.topics.TopicReader;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import java.io.IOException;

/** Connects the reader of topics with a running cluster. */
public final class ClusterTopics {
  private ClusterTopics() {}

  /** Returns a reader that asks from the cluster's query host. */
  public static TopicReader reader(Brokers brokers, NodeQueries nodeQueries) {
    return new TopicReader(
        brokers.servers(), query -> nodeQueries.send(brokers.queryHost(), query));
  }

  /** Returns the verdict of a gate whose reader has failed. It does not wait after a refusal. */
  static Verdict closed(IOException failure) {
    String why = "the topics cannot be read: " + failure.getMessage();
    return failure instanceof TopicReader.RefusedReadException
        ? new Verdict.Never(why)
        : new Verdict.NotYet(why);
  }

  /** Checks whether any broker listens, according to the facts. Only brokers know the topics. */
  public static boolean canBeRead(Brokers brokers) {
    return brokers.reachable().stream().anyMatch(broker -> broker.process().isListening());
  }
}
