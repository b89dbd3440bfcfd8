package io.groundwork.controller.component.kafka.broker;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.Setting.Source;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.TopicState;
import io.groundwork.agent.topics.TopicReader;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.checklist.KafkaChecklist;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.Launch;
import io.groundwork.controller.component.kafka.cluster.MetadataStore;
import io.groundwork.controller.component.kafka.cluster.MigrationState;
import io.groundwork.controller.component.kafka.cluster.MinInsyncReplicas;
import io.groundwork.controller.component.kafka.cluster.TopicSettings;
import io.groundwork.controller.component.kafka.process.KafkaProperties;
import io.groundwork.controller.component.kafka.topics.ClusterTopics;
import io.groundwork.controller.component.kafka.topics.TopicValidation;
import io.groundwork.controller.component.shared.setting.PropertyDefinitions;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.controller.report.Format;
import io.groundwork.inventory.value.Version;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Compares the settings that a cluster stores, for topics, single brokers and all brokers, with the
 * release that it is about to run. No inventory lists all of them, and a broker ends at its start
 * if a topic has a value that its release rejects.
 *
 * <p>A migration from ZooKeeper leads to Kafka 4, so it begins with the same comparison.
 */
public final class StoredSettings {
  private static final Version KAFKA_4 = Version.parse("4.0");
  private static final PropertyDefinitions OF_TOPICS =
      PropertyDefinitions.read(TopicValidation.class);

  /** A range of timestamps was divided into two settings. */
  private static final String DIFFERENCE = "timestamp.difference.max.ms";

  private final PlanContext planContext;
  private final Brokers brokers;
  private final Version from;
  private final Version to;
  private final Findings findings;

  private StoredSettings(
      PlanContext planContext, Brokers brokers, Version from, Version to, Findings findings) {
    this.planContext = planContext;
    this.brokers = brokers;
    this.from = from;
    this.to = to;
    this.findings = findings;
  }

  /** Adds the findings. It asks nothing unless the release changes, or a migration begins. */
  public static void check(
      PlanContext planContext, Brokers brokers, NodeQueries nodeQueries, Findings findings) {
    of(planContext, brokers, findings).ifPresent(each -> each.check(nodeQueries));
  }

  /**
   * Checks a run that changes brokers but no topics, as with --limit. The inventory's valid values
   * then do not replace the stored ones in time.
   */
  public static void checkUnchangedTopics(
      PlanContext planContext, Brokers brokers, NodeQueries nodeQueries, Findings findings) {
    if (!MigrationState.of(planContext).begins() && ClusterTopics.canBeRead(brokers)) {
      of(planContext, brokers, findings)
          .ifPresent(each -> each.checkListed(ClusterTopics.reader(brokers, nodeQueries)));
    }
  }

  private static Optional<StoredSettings> of(
      PlanContext planContext, Brokers brokers, Findings findings) {
    boolean migrates = MigrationState.of(planContext).begins();
    for (Broker broker : brokers.reachable()) {
      Launch launch = broker.process().launch();
      Version to = migrates ? KAFKA_4 : broker.settings().version().majorMinor();
      if (launch != null && !launch.version().majorMinor().equals(to)) {
        return Optional.of(
            new StoredSettings(planContext, brokers, launch.version(), to, findings));
      }
    }
    return Optional.empty();
  }

  private void check(NodeQueries nodeQueries) {
    if (!ClusterTopics.canBeRead(brokers)) {
      unread(Level.WARNING, "no broker is running");
      return;
    }
    try {
      checkTopics(ClusterTopics.reader(brokers, nodeQueries));
      checkBrokers(nodeQueries);
    } catch (IOException e) {
      unread(e);
    }
  }

  private void checkListed(TopicReader reader) {
    Map<String, TopicSettings> listed = TopicSettings.of(planContext.inventory());
    List<String> late = new ArrayList<>();
    try {
      for (List<String> some : TopicReader.batches(List.copyOf(listed.keySet()))) {
        for (var topic : reader.describe(some).byName().entrySet()) {
          topic.getValue().own().entrySet().stream()
              .filter(each -> topicProblem(each.getKey(), each.getValue()) != null)
              .forEach(each -> late.add(topic.getKey() + " (" + each + ")"));
        }
      }
    } catch (IOException e) {
      unread(e);
    }
    if (!late.isEmpty()) {
      add(
          Level.ERROR,
          "Kafka " + to + " rejects a setting of " + topics(late, Format.shortList(late)),
          "this run changes no topics, and the new brokers do not start with such a topic",
          "First run install with the former version and without --limit: it gives the topics the inventory's values.");
    }
  }

  /** Reports each setting once, with all topics that have it. */
  private void checkTopics(TopicReader reader) throws IOException {
    Map<String, Map<String, String>> rejected = new TreeMap<>();
    Map<String, List<String>> dropped = new TreeMap<>();
    topicSettings(reader)
        .forEach((topic, settings) ->
            settings.forEach((name, value) -> {
              if (topicProblem(name, value) != null) {
                rejected.computeIfAbsent(name, key -> new TreeMap<>()).put(topic, value);
              } else if (OF_TOPICS.has(name, from) && !OF_TOPICS.has(name, to)) {
                dropped.computeIfAbsent(name, key -> new ArrayList<>()).add(topic);
              }
            }));
    rejected.forEach(this::refuseTopics);
    dropped.forEach((name, topics) -> warn(name, topics(topics, Format.shortList(topics))));
  }

  /** Returns the settings by topic. Topics get those of the inventory before a broker restarts. */
  private Map<String, Map<String, String>> topicSettings(TopicReader reader) throws IOException {
    Set<String> names = new TreeSet<>(TopicState.INTERNAL);
    names.addAll(reader.locate(List.of()).others());
    Map<String, Map<String, String>> settings = new TreeMap<>();
    for (List<String> some : TopicReader.batches(List.copyOf(names))) {
      reader
          .describe(some)
          .byName()
          .forEach((name, state) -> settings.put(name, new TreeMap<>(state.own())));
    }
    TopicSettings.of(planContext.inventory())
        .forEach((name, listed) ->
            settings.computeIfAbsent(name, key -> new TreeMap<>()).putAll(listed.properties()));
    return settings;
  }

  private @Nullable Violation topicProblem(String name, String value) {
    return OF_TOPICS.has(name, to) ? TopicValidation.problem(name, value, to) : null;
  }

  private void refuseTopics(String name, Map<String, String> values) {
    List<String> named = new ArrayList<>();
    values.forEach((topic, value) -> named.add(topic + " (" + value + ")"));
    String first = values.keySet().iterator().next();
    String topic = values.size() == 1 ? first : "TOPIC";
    Violation problem = Objects.requireNonNull(topicProblem(name, "" + values.get(first)));
    String removal = removal("topics --entity-name " + topic, name);
    boolean canBeListed = Collections.disjoint(values.keySet(), TopicState.INTERNAL);
    add(
        Level.ERROR,
        "Kafka " + to + " rejects " + name + " of " + topics(named, String.join(", ", named)),
        problem.hint() + ". Its brokers do not start with such a topic",
        canBeListed
            ? "Set a valid value in the inventory, as kafka.topics: {%s: {properties: {%s: VALUE}}}. Or remove the setting: %s"
                .formatted(topic, name, removal)
            : "Remove the setting: " + removal);
  }

  private static String topics(List<String> all, String names) {
    return (all.size() == 1 ? "the topic " : "the topics ") + names;
  }

  private void checkBrokers(NodeQueries nodeQueries) throws IOException {
    List<Integer> ids =
        brokers.reachable().stream()
            .filter(each -> each.process().isListening())
            .map(Broker::id)
            .toList();
    KafkaQuery.Settings query =
        new KafkaQuery.Settings(brokers.servers(), false, ids, MetadataStore.METADATA_MILLIS);
    Answer.Settings settings = nodeQueries.ask(brokers.queryHost(), query).orThrow();
    Set<Answer.Setting> defaults = new HashSet<>();
    settings
        .byNode()
        .forEach((id, values) -> {
          for (Answer.Setting each : values) {
            if (each.source() == Source.NODE) {
              checkBroker(each, "broker " + id, "brokers --entity-name " + id);
            } else if (each.source() == Source.CLUSTER && defaults.add(each)) {
              checkBroker(each, "all brokers", "brokers --entity-default");
            }
          }
        });
    // A broker that has failed with the new release may listen without answering. It needs install.
    settings
        .failures()
        .forEach((id, why) -> unread(Level.WARNING, "broker " + id + ": " + why.reason()));
  }

  private void checkBroker(Answer.Setting setting, String owner, String entity) {
    String name = setting.name();
    if (!KafkaProperties.isRead(name, to)) {
      if (KafkaProperties.isRead(name, from)) {
        warn(name, owner);
      }
      return;
    }
    String value = setting.value();
    Violation problem = value == null ? null : KafkaProperties.problem(name, value, to);
    if (problem != null) {
      add(
          Level.ERROR,
          "Kafka " + to + " rejects " + name + "=" + value + ", which is stored for " + owner,
          "" + problem.hint(),
          "Remove the setting: " + removal(entity, name));
    } else if (name.equals(MinInsyncReplicas.SETTING)
        && setting.source() == Source.NODE
        && from.number(0) < 4
        && brokers.all().get(0).settings().isKafka4()) {
      add(
          Level.WARNING,
          "Kafka " + to + " drops " + name + " of " + owner + " when its features are raised",
          "it has one value for all brokers",
          "Set it under kafka.properties. Then remove the stored one: " + removal(entity, name));
    }
  }

  private static String removal(String entity, String name) {
    return "kafka-configs.sh --alter --entity-type " + entity + " --delete-config " + name;
  }

  private void warn(String name, String owner) {
    add(
        Level.WARNING,
        "Kafka " + to + " drops " + name + " of " + owner,
        "it no longer has this setting",
        name.endsWith(DIFFERENCE)
            ? "To keep the limit, set %s and %s."
                .formatted(
                    name.replace("difference", "before"), name.replace("difference", "after"))
            : "No action needed, unless clients depend on it.");
  }

  /** Limits have only become stricter with a major release. */
  private void unread(IOException failure) {
    unread(from.number(0) == to.number(0) ? Level.WARNING : Level.ERROR, "" + failure.getMessage());
  }

  private void unread(Level level, String why) {
    add(
        level,
        "the stored settings cannot be compared with Kafka " + to + ": " + why,
        "a broker does not start if its release rejects a setting of a topic",
        "Start or repair the brokers with the former inventory, then run the command again.");
  }

  private void add(Level level, String seen, String why, String action) {
    findings.add(new Finding(null, KafkaChecklist.KAFKA_STORED, level, seen, why, action, false));
  }
}
