package io.groundwork.probe.mirror;

import io.groundwork.agent.mirror.TopicConfigs;
import io.groundwork.agent.query.MirrorAnswer;
import io.groundwork.agent.query.MirrorQuery;
import io.groundwork.probe.client.AdminPages;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.QueryDeadline;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.TopicDescription;

/** Reads the settings of a mirror's topics in one of its clusters. */
public final class ConfigReader {
  private ConfigReader() {}

  public static MirrorAnswer.Configs read(MirrorQuery.ReadConfigs query, QueryDeadline deadline)
      throws UnansweredException, InterruptedException {
    Map<TopicConfigs, List<String>> topicsByConfigs = new HashMap<>();
    return new MirrorQueries(deadline)
        .in(
            query.cluster(),
            cluster -> {
              Map<String, TopicDescription> topics = cluster.topics(query.selection()::hasTopic);
              new AdminPages(cluster.admin(), deadline)
                  .topicSettings(
                      topics.keySet(),
                      (name, settings) ->
                          topicsByConfigs
                              .computeIfAbsent(
                                  reduce(Objects.requireNonNull(topics.get(name)), settings),
                                  each -> new ArrayList<>())
                              .add(name));
              return new MirrorAnswer.Configs(
                  topicsByConfigs.entrySet().stream()
                      .map(each ->
                          new MirrorAnswer.Configs.TopicGroup(each.getKey(), each.getValue()))
                      .toList());
            });
  }

  private static TopicConfigs reduce(TopicDescription topic, Config settings) {
    Map<String, String> values = new TreeMap<>();
    List<String> own = new ArrayList<>();
    for (String name : TopicConfigs.NAMES) {
      ConfigEntry entry = settings.get(name);
      if (entry != null && entry.value() != null) {
        values.put(name, entry.value().strip());
        if (!entry.isDefault() && entry.source() != ConfigEntry.ConfigSource.STATIC_BROKER_CONFIG) {
          own.add(name);
        }
      }
    }
    return new TopicConfigs(topic.partitions().size(), values, own);
  }
}
