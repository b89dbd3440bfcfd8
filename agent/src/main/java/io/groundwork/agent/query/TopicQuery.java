package io.groundwork.agent.query;

import java.util.List;
import java.util.Map;

/** A question about Kafka's topics, or a change of them. The same for Kafka 3 and 4. */
public sealed interface TopicQuery extends NodeQuery, NodeQuery.Probed {

  /** Returns host:port of the brokers, separated by commas. */
  String brokers();

  /**
   * Reads topics with a few requests, however many they are. Answered with {@link
   * TopicAnswer.Topics}.
   *
   * @param withSettings whether to read their settings, too, which takes most of the time
   */
  record Describe(String brokers, List<String> names, boolean withSettings, int timeoutMillis)
      implements TopicQuery, NodeQuery.ReadOnly {}

  /**
   * Reads what topics hold, and who reads them. Answered with {@link TopicAnswer.Contents}. Fails
   * if a partition has no leader.
   *
   * @param ages for some of the topics, the age in milliseconds from which a message counts as old
   */
  record Measure(String brokers, List<String> names, Map<String, Long> ages, int timeoutMillis)
      implements TopicQuery, NodeQuery.ReadOnly {}

  /**
   * Reads all topics and consumer groups. Answered with {@link KafkaUsage}.
   *
   * @param stopped ids of brokers that are not asked, although they may still be registered
   */
  record Usage(String brokers, List<Integer> stopped, int timeoutMillis)
      implements TopicQuery, NodeQuery.ReadOnly {}

  /**
   * Lets Kafka validate changes without making them. Answered with {@link TopicAnswer.Rejections}.
   */
  record Validate(String brokers, List<TopicChange> changes, int timeoutMillis)
      implements TopicQuery, NodeQuery.ReadOnly {}

  /** Makes changes, and waits until new topics serve. Answered with {@link Answer.Text}. */
  record Change(String brokers, List<TopicChange> changes, int timeoutMillis)
      implements TopicQuery {}

  /**
   * Deletes a topic with its messages. Answered with {@link Answer.Text}; nothing changes if there
   * is no such topic.
   */
  record Delete(String brokers, String name, int timeoutMillis) implements TopicQuery {}
}
