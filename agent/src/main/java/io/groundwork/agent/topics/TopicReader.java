package io.groundwork.agent.topics;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.query.QueryTarget;
import io.groundwork.agent.query.TopicAnswer;
import io.groundwork.agent.query.TopicChange;
import io.groundwork.agent.query.TopicContents;
import io.groundwork.agent.query.TopicQuery;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Asks a cluster about topics. Every method throws an {@link IOException} with the reason if there
 * is no answer, so that a failed read never looks like an empty topic.
 *
 * @param brokers host:port of the brokers, separated by commas
 */
public record TopicReader(String brokers, QueryTarget cluster) {
  /** The most topics for one query or resource, which must fit into one message to the agent. */
  public static final int BATCH = 1000;

  private static final int DESCRIBE_MILLIS = 15_000;
  private static final int MILLIS_PER_TOPIC = 30;

  /** The policies of a topic before and after a change. */
  public record PolicyChange(RetentionPolicy former, RetentionPolicy wanted) {}

  /** Splits a list into parts of at most {@link #BATCH}. */
  public static <T> List<List<T>> batches(List<T> all) {
    return IntStream.iterate(0, from -> from < all.size(), from -> from + BATCH)
        .mapToObj(from -> List.copyOf(all.subList(from, Math.min(all.size(), from + BATCH))))
        .toList();
  }

  /** Reads topics with their settings. */
  public TopicAnswer.Topics describe(List<String> names) throws IOException {
    return ask(new TopicQuery.Describe(brokers, names, true, millis(names)));
  }

  /** Reads the partitions of topics, without their settings. */
  public TopicAnswer.Topics locate(List<String> names) throws IOException {
    return ask(new TopicQuery.Describe(brokers, names, false, millis(names)));
  }

  /** Reads what topics hold; see {@link TopicQuery.Measure}. */
  public Map<String, TopicContents> measure(List<String> names, Map<String, Long> ages)
      throws IOException {
    return ask(new TopicQuery.Measure(brokers, names, ages, false, 2 * millis(names))).byName();
  }

  /** Reads what the partitions with a leader hold. */
  public Map<String, TopicContents> measureOnline(List<String> names) throws IOException {
    return ask(new TopicQuery.Measure(brokers, names, Map.of(), true, 2 * millis(names))).byName();
  }

  /** Reads the value that a property has for topics, also if they inherit it. */
  public Map<String, String> values(List<String> names, String property) throws IOException {
    return ask(new KafkaQuery.TopicValues(brokers, false, names, property, millis(names)))
        .byTopic();
  }

  /** Reads the transactional ids whose state the cluster keeps. */
  public TopicAnswer.TransactionalIds transactionalIds() throws IOException {
    return ask(new TopicQuery.Transactions(brokers, DESCRIBE_MILLIS));
  }

  /** Returns what the changes would delete, by topic; without the topics that lose nothing. */
  public Map<String, Deletion> deletions(Map<String, PolicyChange> changes) throws IOException {
    Map<String, PolicyChange> stricter = new TreeMap<>(changes);
    stricter.values().removeIf(each -> each.wanted().stricterThan(each.former()).isEmpty());
    Map<String, Deletion> deletions = new TreeMap<>();
    if (stricter.isEmpty()) {
      return deletions;
    }
    Map<String, Long> ages = new HashMap<>();
    stricter.forEach((name, change) -> ages.put(name, change.wanted().maxAge()));
    ages.values().removeIf(age -> age == RetentionPolicy.UNLIMITED);
    Map<String, TopicContents> contents = measure(List.copyOf(stricter.keySet()), ages);
    stricter.forEach((name, change) -> {
      TopicContents held = contents.get(name);
      if (held != null) {
        deletions.put(name, Deletion.of(held, change.former(), change.wanted()));
      }
    });
    deletions.values().removeIf(deletion -> deletion.messages() == 0);
    return deletions;
  }

  /** Returns why Kafka would reject changes, by topic. */
  Map<String, String> rejections(List<TopicChange> changes) throws IOException {
    return changes.isEmpty()
        ? Map.of()
        : ask(new TopicQuery.Validate(brokers, changes, millis(changes))).byName();
  }

  private static int millis(List<?> topics) {
    return DESCRIBE_MILLIS + MILLIS_PER_TOPIC * topics.size();
  }

  private <A extends Answer> A ask(NodeQuery.ReadOnly<A> query) throws IOException {
    QueryResult<A> result = cluster.ask(query);
    return result.orThrow(result.isFailed() ? RefusedReadException::new : IOException::new);
  }

  /** Thrown if Kafka would give the same answer again. */
  public static final class RefusedReadException extends IOException {
    private static final long serialVersionUID = 1L;

    RefusedReadException(String why) {
      super(why);
    }
  }
}
