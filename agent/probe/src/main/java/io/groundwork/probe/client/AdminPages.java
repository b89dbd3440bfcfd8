package io.groundwork.probe.client;

import io.groundwork.probe.client.ClientErrors.UnansweredException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/**
 * Reads topics, their settings and the offsets of their partitions in pages, so that the client's
 * objects for a large cluster are never in memory at once. A topic that is deleted meanwhile is
 * left out.
 */
public final class AdminPages {
  /** Topics for each request. The answer about settings has about forty for each topic. */
  private static final int TOPICS = 250;

  /**
   * Partitions for each request for offsets. The client keeps them in a table in which their hash
   * codes collide, so that its time grows with the square of their number.
   */
  private static final int PARTITIONS = 250;

  /** The pages that are on their way at the same time. */
  private static final int CONCURRENT = 4;

  private final Admin admin;
  private final QueryDeadline deadline;
  private final int pageMillis;
  private IsolationLevel isolation = IsolationLevel.READ_UNCOMMITTED;

  /** Receives what has been read. */
  public interface Visitor<T> {
    void visit(T value) throws UnansweredException, InterruptedException;
  }

  public AdminPages(Admin admin, QueryDeadline deadline) {
    this(admin, deadline, deadline.totalMillis());
  }

  /**
   * @param pageMillis the longest time for one page, so that a long deadline is used only while
   *     pages arrive
   */
  public AdminPages(Admin admin, QueryDeadline deadline, int pageMillis) {
    this.admin = admin;
    this.deadline = deadline;
    this.pageMillis = pageMillis;
  }

  /** Returns a reader for which a partition ends at its first open transaction. */
  public AdminPages committedOnly() {
    AdminPages pages = new AdminPages(admin, deadline, pageMillis);
    pages.isolation = IsolationLevel.READ_COMMITTED;
    return pages;
  }

  /** Splits values into lists of at most this size. */
  public static <T> List<List<T>> split(Collection<T> values, int size) {
    List<T> all = List.copyOf(values);
    List<List<T>> pages = new ArrayList<>();
    for (int from = 0; from < all.size(); from += size) {
      pages.add(all.subList(from, Math.min(all.size(), from + size)));
    }
    return pages;
  }

  /** Returns the names of all topics in order, including Kafka's internal ones. */
  public Set<String> topicNames() throws UnansweredException, InterruptedException {
    KafkaFuture<Set<String>> names =
        admin.listTopics(new ListTopicsOptions().listInternal(true)).names();
    return new TreeSet<>(AdminFutures.get(names, "listing topics", deadline.atMost(pageMillis)));
  }

  /** Visits the descriptions of topics, in the order of the names. */
  public void topics(Collection<String> names, Visitor<TopicDescription> visitor)
      throws UnansweredException, InterruptedException {
    for (List<String> page : split(names, CONCURRENT * TOPICS)) {
      Map<String, KafkaFuture<TopicDescription>> asked =
          admin.describeTopics(page).topicNameValues();
      QueryDeadline limit = deadline.atMost(pageMillis);
      for (String name : page) {
        TopicDescription topic = existing(asked.get(name), "describing topic " + name, limit);
        if (topic != null) {
          visitor.visit(topic);
        }
      }
    }
  }

  /** Returns the number of the partitions of these topics. */
  public int countPartitions(Collection<String> names)
      throws UnansweredException, InterruptedException {
    AtomicInteger count = new AtomicInteger();
    topics(names, topic -> count.addAndGet(topic.partitions().size()));
    return count.get();
  }

  /** Visits the names and settings of topics, in the order of the names. */
  public void topicSettings(Collection<String> names, BiConsumer<String, Config> visitor)
      throws UnansweredException, InterruptedException {
    for (List<String> together : split(names, CONCURRENT * TOPICS)) {
      Map<String, KafkaFuture<Config>> asked = new HashMap<>();
      for (List<String> page : split(together, TOPICS)) {
        admin
            .describeConfigs(
                page.stream()
                    .map(name -> new ConfigResource(ConfigResource.Type.TOPIC, name))
                    .toList())
            .values()
            .forEach((topic, settings) -> asked.put(topic.name(), settings));
      }
      QueryDeadline limit = deadline.atMost(pageMillis);
      for (String name : together) {
        Config settings = existing(asked.get(name), "reading the settings of " + name, limit);
        if (settings != null) {
          visitor.accept(name, settings);
        }
      }
    }
  }

  private static <T> @Nullable T existing(
      @Nullable KafkaFuture<T> answer, String what, QueryDeadline limit)
      throws UnansweredException, InterruptedException {
    AdminFutures.await(
        Objects.requireNonNull(answer), what, UnknownTopicOrPartitionException.class, limit);
    return answer.isCompletedExceptionally() ? null : AdminFutures.get(answer, what, limit);
  }

  /**
   * Visits an offset of each partition, which must have a leader.
   *
   * @param none the types of errors for which a partition is left out
   * @return whether no partition was left out
   */
  public boolean offsets(
      Collection<TopicPartition> partitions,
      Function<TopicPartition, OffsetSpec> which,
      List<Class<? extends Exception>> none,
      BiConsumer<TopicPartition, ListOffsetsResultInfo> visitor)
      throws UnansweredException, InterruptedException {
    String what = "reading the offsets of partitions";
    boolean isComplete = true;
    for (List<TopicPartition> together : split(partitions, 2 * CONCURRENT * PARTITIONS)) {
      var asked = requestOffsets(together, which);
      QueryDeadline limit = deadline.atMost(pageMillis);
      for (var each : asked.entrySet()) {
        AdminFutures.await(each.getValue(), what, none, limit);
        if (each.getValue().isCompletedExceptionally()) {
          isComplete = false;
        } else {
          visitor.accept(each.getKey(), AdminFutures.get(each.getValue(), what, limit));
        }
      }
    }
    return isComplete;
  }

  /** Sends the requests for the offsets of some thousand partitions, and does not wait. */
  public Map<TopicPartition, KafkaFuture<ListOffsetsResultInfo>> requestOffsets(
      Collection<TopicPartition> partitions, Function<TopicPartition, OffsetSpec> which) {
    Map<TopicPartition, KafkaFuture<ListOffsetsResultInfo>> asked = new LinkedHashMap<>();
    for (List<TopicPartition> page : split(partitions, PARTITIONS)) {
      Map<TopicPartition, OffsetSpec> wanted = new HashMap<>();
      page.forEach(partition -> wanted.put(partition, which.apply(partition)));
      ListOffsetsResult result = admin.listOffsets(wanted, new ListOffsetsOptions(isolation));
      page.forEach(partition -> asked.put(partition, result.partitionResult(partition)));
    }
    return asked;
  }
}
