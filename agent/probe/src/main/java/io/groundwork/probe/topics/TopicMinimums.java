package io.groundwork.probe.topics;

import io.groundwork.probe.client.AdminFutures;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.QueryDeadline;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Reads the effective min.insync.replicas of topics from the brokers. */
public final class TopicMinimums {
  public static final String SETTING = "min.insync.replicas";

  /** Topics for each request, because the answer contains all settings of each topic. */
  private static final int BATCH = 500;

  /** A broker that has just died stays registered for some seconds, but does not answer. */
  private static final int BROKER_MILLIS = 5000;

  private final Admin admin;
  private final QueryDeadline deadline;

  public TopicMinimums(Admin admin, QueryDeadline deadline) {
    this.admin = admin;
    this.deadline = deadline;
  }

  /**
   * Returns the value for each topic. If a topic has no value of its own, that of its leader
   * counts. Brokers differ while a change is in progress, so the highest value of any broker is
   * used.
   *
   * @param brokers ids of the running brokers
   */
  public Map<String, Integer> ofTopics(Collection<String> topics, Collection<Integer> brokers)
      throws UnansweredException, InterruptedException {
    int highest = 1;
    QueryDeadline soon = new QueryDeadline(Math.min(BROKER_MILLIS, deadline.remainingMillis()));
    for (ConfigEntry entry :
        read(ConfigResource.Type.BROKER, brokers.stream().map(String::valueOf).toList(), soon)
            .values()) {
      highest = Math.max(highest, number(entry));
    }
    Map<String, Integer> values = new TreeMap<>();
    List<String> names = List.copyOf(topics);
    for (int from = 0; from < names.size(); from += BATCH) {
      List<String> batch = names.subList(from, Math.min(names.size(), from + BATCH));
      for (Map.Entry<String, ConfigEntry> topic :
          read(ConfigResource.Type.TOPIC, batch, deadline).entrySet()) {
        boolean own = topic.getValue().source() == ConfigSource.DYNAMIC_TOPIC_CONFIG;
        values.put(
            topic.getKey(),
            own ? number(topic.getValue()) : Math.max(highest, number(topic.getValue())));
      }
    }
    return values;
  }

  /** Returns the setting by the name of the resource. A topic deleted meanwhile is left out. */
  private Map<String, ConfigEntry> read(
      ConfigResource.Type type, List<String> names, QueryDeadline limit)
      throws UnansweredException, InterruptedException {
    List<ConfigResource> resources = new ArrayList<>();
    names.forEach(name -> resources.add(new ConfigResource(type, name)));
    Map<String, ConfigEntry> entries = new TreeMap<>();
    for (Map.Entry<ConfigResource, KafkaFuture<Config>> each :
        admin.describeConfigs(resources).values().entrySet()) {
      String name = each.getKey().name();
      String kind = type == ConfigResource.Type.BROKER ? "broker " : "topic ";
      String what = "reading the configuration of " + kind + name;
      AdminFutures.await(each.getValue(), what, UnknownTopicOrPartitionException.class, limit);
      if (!each.getValue().isCompletedExceptionally()) {
        ConfigEntry entry = AdminFutures.get(each.getValue(), what, limit).get(SETTING);
        if (entry != null) {
          entries.put(name, entry);
        }
      }
    }
    return entries;
  }

  private static int number(ConfigEntry entry) {
    String value = entry.value();
    return value != null && value.matches("[1-9][0-9]{0,3}") ? Integer.parseInt(value) : 1;
  }
}
