package io.groundwork.probe.topics;

import io.groundwork.probe.client.AdminFutures;
import io.groundwork.probe.client.AdminPages;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.QueryDeadline;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Reads the settings of the brokers that run. During a migration, a broker that still runs with
 * ZooKeeper also lists the fenced brokers, and a request to one of them gets no answer.
 */
public record RunningBrokers(Admin admin, QueryDeadline deadline) {
  static final String MIGRATION = "zookeeper.metadata.migration.enable";
  private static final int PROMPT_MILLIS = 2000;

  /** Returns the settings of each broker, in the order of the ids. */
  public Map<Integer, Config> settings() throws UnansweredException, InterruptedException {
    return settings(KafkaLayouts.brokers(admin, deadline), deadline);
  }

  /**
   * @param answerBy the time limit for a broker that is not fenced
   */
  Map<Integer, Config> settings(Collection<Integer> listed, QueryDeadline answerBy)
      throws UnansweredException, InterruptedException {
    List<ConfigResource> resources =
        listed.stream()
            .map(id -> new ConfigResource(ConfigResource.Type.BROKER, id.toString()))
            .toList();
    Map<Integer, Config> settings = new TreeMap<>();
    Map<Integer, KafkaFuture<Config>> silent = new TreeMap<>();
    QueryDeadline soon = answerBy.atMost(PROMPT_MILLIS);
    for (var each : admin.describeConfigs(resources).values().entrySet()) {
      int id = Integer.parseInt(each.getKey().name());
      try {
        settings.put(id, answer(id, each.getValue(), soon));
      } catch (UnansweredException e) {
        silent.put(id, each.getValue());
      }
    }
    if (!silent.isEmpty() && settings.values().stream().anyMatch(RunningBrokers::isBridged)) {
      silent.keySet().retainAll(inSync());
    }
    for (var each : silent.entrySet()) {
      settings.put(each.getKey(), answer(each.getKey(), each.getValue(), answerBy));
    }
    return settings;
  }

  private static Config answer(int id, KafkaFuture<Config> future, QueryDeadline limit)
      throws UnansweredException, InterruptedException {
    return AdminFutures.get(future, "reading the configuration of broker " + id, limit);
  }

  private static boolean isBridged(Config settings) {
    ConfigEntry entry = settings.get(MIGRATION);
    return entry != null && Boolean.parseBoolean(entry.value());
  }

  /** A fenced broker stays only in the ISR of partitions that have no leader. */
  private Set<Integer> inSync() throws UnansweredException, InterruptedException {
    Set<Integer> ids = new HashSet<>();
    AdminPages pages = new AdminPages(admin, deadline);
    pages.topics(
        pages.topicNames(),
        topic ->
            topic.partitions().stream()
                .filter(each -> each.leader() != null)
                .forEach(each -> each.isr().forEach(node -> ids.add(node.id()))));
    return ids;
  }
}
