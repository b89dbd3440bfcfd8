package io.groundwork.probe.topics;

import io.groundwork.probe.client.AdminPages;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.QueryDeadline;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;

/** Reads the effective min.insync.replicas of topics from the brokers. */
public final class TopicMinimums {
  public static final String SETTING = "min.insync.replicas";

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
    int highest = highest(brokers);
    Map<String, Integer> values = new TreeMap<>();
    new AdminPages(admin, deadline)
        .topicSettings(
            topics,
            (topic, settings) -> {
              ConfigEntry entry = settings.get(SETTING);
              if (entry != null) {
                boolean own = entry.source() == ConfigSource.DYNAMIC_TOPIC_CONFIG;
                values.put(topic, own ? number(entry) : Math.max(highest, number(entry)));
              }
            });
    return values;
  }

  private int highest(Collection<Integer> brokers)
      throws UnansweredException, InterruptedException {
    QueryDeadline soon = deadline.atMost(BROKER_MILLIS);
    int highest = 1;
    for (Config each : new RunningBrokers(admin, deadline).settings(brokers, soon).values()) {
      ConfigEntry entry = each.get(SETTING);
      highest = entry == null ? highest : Math.max(highest, number(entry));
    }
    return highest;
  }

  private static int number(ConfigEntry entry) {
    String value = entry.value();
    return value != null && value.matches("[1-9][0-9]{0,3}") ? Integer.parseInt(value) : 1;
  }
}
