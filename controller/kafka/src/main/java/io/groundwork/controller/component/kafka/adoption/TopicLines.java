package io.groundwork.controller.component.kafka.adoption;

import io.groundwork.agent.query.TopicState;
import io.groundwork.agent.topics.TopicWords;
import io.groundwork.controller.component.kafka.checklist.AdoptionChecklist;
import io.groundwork.controller.component.kafka.process.KafkaProperties;
import io.groundwork.controller.component.kafka.topics.TopicValidation;
import io.groundwork.controller.report.Format;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Writes the settings {@code topics} and {@code unprotected}. A topic that could not do without one
 * of its brokers gets a further replica, which install adds before it stops the first one.
 */
public final class TopicLines {
  private static final String OFFSETS = "__consumer_offsets";
  private static final int USUAL_REPLICAS = 3;

  private final FormerCluster cluster;
  private final BrokerReports reports;
  private final AdoptionFindings findings;
  private final int brokers;
  private final ServiceSettings settings = new ServiceSettings();
  private final List<String> raised = new ArrayList<>();
  private final List<String> unprotected = new ArrayList<>();

  public TopicLines(FormerCluster cluster, BrokerReports reports, AdoptionFindings findings) {
    this.cluster = cluster;
    this.reports = reports;
    this.findings = findings;
    this.brokers = cluster.brokers().size();
  }

  /**
   * The lines for the inventory.
   *
   * @param topics the settings of each topic by its name, with comments
   */
  public record Lines(ServiceSettings topics, List<String> unprotected) {}

  public Lines lines() {
    if (!reports.topics().containsKey(OFFSETS)) {
      addFutureOffsets();
    }
    reports.topics().forEach(this::add);
    new TreeMap<>(TopicState.BY_REPLICATION_FACTOR).forEach(this::addIfCreatedAlone);
    if (!raised.isEmpty()) {
      findings.warn(
          null,
          AdoptionChecklist.REPLICAS,
          "topics without a spare replica: " + Format.shortList(raised),
          raised.contains(OFFSETS)
              ? "they fail with any of their brokers, and with "
                  + OFFSETS
                  + " the consumer groups do"
              : "they fail with any of their brokers",
          "The inventory gives them more replicas: install copies them before it stops a broker.");
    }
    if (!unprotected.isEmpty()) {
      findings.warn(
          null,
          AdoptionChecklist.REPLICAS,
          "too few brokers for a spare replica of " + Format.shortList(unprotected),
          "these topics are unavailable while one of their brokers is taken over",
          "The inventory accepts that in kafka.unprotected. Choose a quiet hour for install.");
    }
    return new Lines(settings, unprotected);
  }

  /** The first consumer creates this topic, perhaps between adopt and install. */
  private void addFutureOffsets() {
    Map<String, String> properties = cluster.brokers().get(0).properties();
    int replicas = number(properties.getOrDefault("offsets.topic.replication.factor", "3"));
    int minimum = number(properties.getOrDefault(TopicState.MIN_IN_SYNC, "1"));
    int wanted = withSpare(OFFSETS, Math.min(replicas, brokers), minimum);
    if (wanted > replicas) {
      settings.set(OFFSETS, Map.of("replicas", wanted));
    }
  }

  /** Lists one of Kafka's own topics if the brokers' files would give it a single replica. */
  private void addIfCreatedAlone(String property, String name) {
    boolean isAlone =
        cluster.brokers().stream()
            .anyMatch(broker ->
                "1".equals(broker.properties().get(property))
                    && KafkaProperties.isRead(property, broker.version()));
    if (!isAlone || brokers == 1 || settings.values.containsKey(name)) {
      return;
    }
    TopicState state = reports.topics().get(name);
    if (state == null) {
      settings.set(
          name,
          Map.of("replicas", Math.min(USUAL_REPLICAS, brokers)),
          "the brokers would create it with 1 replica");
    } else {
      settings.set(
          name,
          Map.of(
              "replicas",
              state.partitions().stream().mapToInt(each -> each.replicas().size()).max().orElse(1)),
          "as it has them, whatever " + property + " says");
    }
  }

  private static int number(String text) {
    return text.matches("[0-9]{1,4}") ? Integer.parseInt(text) : 1;
  }

  private void add(String name, TopicState state) {
    if (TopicValidation.isReserved(name)) {
      return;
    }
    IntSummaryStatistics replicas =
        state.partitions().stream().mapToInt(each -> each.replicas().size()).summaryStatistics();
    int wanted = withSpare(name, replicas.getMin(), state.minInSync());
    boolean isRaised = wanted > replicas.getMin();
    if (TopicState.INTERNAL.contains(name)) {
      if (isRaised) {
        settings.set(name, Map.of("replicas", Math.max(wanted, replicas.getMax())));
      }
      return;
    }
    Map<String, Object> topic = new LinkedHashMap<>();
    topic.put("partitions", state.partitions().size());
    if (isRaised || replicas.getMin() == replicas.getMax()) {
      topic.put("replicas", Math.max(wanted, replicas.getMax()));
    } else {
      settings.comments.put(
          name, "its partitions have " + TopicWords.replicas(state) + " replicas");
    }
    addOwn(name, state, Math.max(wanted, replicas.getMax()), topic);
    settings.set(name, topic);
  }

  /** Returns the replicas that a topic is to have. */
  private int withSpare(String name, int replicas, int minimum) {
    if (replicas > minimum) {
      return replicas;
    }
    if (minimum >= brokers) {
      unprotected.add(name);
      return replicas;
    }
    raised.add(name);
    settings.comments.put(name, "had " + Format.count(replicas, "replica") + ", so none to spare");
    return TopicState.INTERNAL.contains(name)
        ? Math.max(minimum + 1, Math.min(USUAL_REPLICAS, brokers))
        : minimum + 1;
  }

  /** What the inventory cannot say is left out, and stays as it is. */
  private void addOwn(String name, TopicState state, int replicas, Map<String, Object> topic) {
    Map<String, String> own = new TreeMap<>(state.own());
    own.keySet().removeIf(key -> key.endsWith(".replication.throttled.replicas"));
    if (own.containsKey(TopicState.MIN_IN_SYNC) && state.minInSync() <= replicas) {
      own.remove(TopicState.MIN_IN_SYNC);
      topic.put("min_in_sync", state.minInSync());
    }
    String retention = own.getOrDefault(TopicState.RETENTION, "").strip();
    if (retention.matches("-1|[0-9]{1,18}")) {
      own.remove(TopicState.RETENTION);
      topic.put("retention", TopicWords.retention(Long.parseLong(retention)));
    }
    List<String> cleanup =
        Stream.of("compact", "delete")
            .filter(own.getOrDefault(TopicState.CLEANUP, "")::contains)
            .toList();
    if (!cleanup.isEmpty()) {
      own.remove(TopicState.CLEANUP);
      topic.put("cleanup", cleanup.size() == 1 ? cleanup.get(0) : cleanup);
    }
    Map<String, String> properties = new TreeMap<>();
    own.forEach((key, value) -> {
      if (TopicValidation.accepts(key, value, cluster.brokers().get(0).version())) {
        properties.put(key, value);
      } else {
        settings.comments.merge(
            name, "also has " + key + "=" + value, (one, other) -> one + "; " + other);
      }
    });
    if (!properties.isEmpty()) {
      topic.put("properties", properties);
    }
  }
}
