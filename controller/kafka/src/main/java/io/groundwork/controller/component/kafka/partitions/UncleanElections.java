package io.groundwork.controller.component.kafka.partitions;

import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.topics.TopicReader;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.cluster.MetadataStore;
import io.groundwork.controller.component.kafka.cluster.TopicSettings;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the topics for which Kafka elects replicas that are not in sync. */
public record UncleanElections(PlanContext planContext, Brokers brokers) {
  static final String SETTING = "unclean.leader.election.enable";
  private static final Pattern IN_ZNODE =
      Pattern.compile("\"" + Pattern.quote(SETTING) + "\"\\s*:\\s*\"\\s*(\\w+)");
  private static final int QUERY_MILLIS = 30_000;

  /** Checks whether the inventory allows them for any topic. */
  boolean areInInventory() {
    return Stream.of(
            brokers.all().stream().map(each -> each.settings().properties()),
            Controllers.hosts(planContext.inventory()).stream()
                .map(each -> Controllers.settings(each).properties()),
            TopicSettings.of(planContext.inventory()).values().stream()
                .map(TopicSettings::properties))
        .flatMap(Function.identity())
        .anyMatch(properties -> Boolean.parseBoolean(properties.get(SETTING)));
  }

  /** Returns those of these topics for which the cluster has stored that they are allowed. */
  Set<String> inForce(Set<String> topics, NodeQueries nodeQueries) throws UnreadableException {
    Set<String> allowed = new TreeSet<>();
    for (List<String> some : TopicReader.batches(List.copyOf(topics))) {
      allowed.addAll(
          brokers.metadataStore() instanceof MetadataStore.InZooKeeper zookeeper
              ? inZooKeeper(zookeeper, some, nodeQueries)
              : inKraft(some, nodeQueries));
    }
    return allowed;
  }

  private List<String> inZooKeeper(
      MetadataStore.InZooKeeper zookeeper, List<String> topics, NodeQueries nodeQueries)
      throws UnreadableException {
    List<String> paths = new ArrayList<>(List.of("/config/brokers"));
    topics.forEach(topic -> paths.add("/config/topics/" + topic));
    Map<String, Boolean> values = new HashMap<>();
    zookeeper
        .read(brokers.queryHost(), paths, 1, nodeQueries)
        .forEach((path, data) -> {
          Matcher value = IN_ZNODE.matcher(data);
          if (value.find()) {
            values.put(path, Boolean.valueOf(value.group(1)));
          }
        });
    // Any broker may become the controller.
    boolean isDefault =
        values.entrySet().stream()
            .anyMatch(each -> each.getKey().startsWith("/config/brokers/") && each.getValue());
    return topics.stream()
        .filter(topic -> values.getOrDefault("/config/topics/" + topic, isDefault))
        .toList();
  }

  /** The controllers hold the elections, and answer while no broker runs. */
  private List<String> inKraft(List<String> topics, NodeQueries nodeQueries)
      throws UnreadableException {
    Controllers controllers = askedControllers().orElse(null);
    Map<String, String> values =
        UnreadableException.expect(
                controllers == null
                    ? nodeQueries.ask(
                        brokers.queryHost(),
                        new KafkaQuery.TopicValues(
                            brokers.servers(), false, topics, SETTING, QUERY_MILLIS))
                    : nodeQueries.ask(
                        controllers.queryHost(),
                        new KafkaQuery.TopicValues(
                            controllers.servers(), true, topics, SETTING, QUERY_MILLIS)))
            .byTopic();
    return topics.stream().filter(topic -> Boolean.parseBoolean(values.get(topic))).toList();
  }

  /** Static voters may be too old to answer clients. */
  private Optional<Controllers> askedControllers() {
    return Controllers.of(planContext).filter(each -> !each.isFixed());
  }

  /** Checks whether they can be read only once the run has started the quorum. */
  boolean awaitQuorum() {
    return (!brokers.metadataStore().needsBroker() || askedControllers().isPresent())
        && brokers.lacksQuorum(planContext);
  }

  /** Checks whether a member that can be asked for them runs. */
  boolean canBeRead() {
    return !brokers.lacksQuorum(planContext)
        && (askedControllers().isPresent() || brokers.isServing(planContext));
  }
}
