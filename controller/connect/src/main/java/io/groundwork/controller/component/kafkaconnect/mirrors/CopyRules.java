package io.groundwork.controller.component.kafkaconnect.mirrors;

import static io.groundwork.agent.mirror.TopicConfigs.AFTER;
import static io.groundwork.agent.mirror.TopicConfigs.BEFORE;
import static io.groundwork.agent.mirror.TopicConfigs.DIFFERENCE;
import static io.groundwork.agent.mirror.TopicConfigs.MESSAGE_BYTES;
import static io.groundwork.agent.mirror.TopicConfigs.SEGMENT_BYTES;

import io.groundwork.agent.mirror.MirrorConnector;
import io.groundwork.agent.mirror.TopicConfigs;
import io.groundwork.agent.query.TopicState;
import io.groundwork.agent.resource.MirrorAdminJar;
import io.groundwork.agent.topics.RetentionPolicy;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.KafkaSettings;
import io.groundwork.controller.component.kafka.cluster.TopicSettings;
import io.groundwork.controller.component.kafka.topics.RetentionLines;
import io.groundwork.inventory.Inventory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Decides which settings a copy needs to keep and to accept all that its source does. The limits of
 * an existing copy only rise, and what the standby's inventory states is left alone.
 *
 * @param standby the settings of the receiving brokers
 */
record CopyRules(KafkaSettings standby) {
  /** What the mirror's producer can send, in bytes. */
  static final int LARGEST_MESSAGE = 32 << 20;

  private static final String NO_LIMIT = Long.toString(Long.MAX_VALUE);
  private static final List<String> LIMITS = List.of(MESSAGE_BYTES, AFTER, BEFORE, DIFFERENCE);

  static CopyRules of(Inventory inventory) {
    return new CopyRules(Broker.settings(inventory.with(Broker.NAME).get(0)));
  }

  /**
   * Returns the connector's settings for the copies that MirrorMaker creates between two installs.
   * One setting that the standby refuses would cost a copy all the others, so only known ones pass.
   */
  Map<String, String> forMirrorMaker() {
    List<String> names = new ArrayList<>(List.of(TopicState.CLEANUP, MESSAGE_BYTES));
    List.of(TopicConfigs.RETENTION, TopicConfigs.COMPACTION, storage()).forEach(names::addAll);
    if (hasTwoTimestampLimits()) {
      names.add(AFTER);
    }
    return Map.of(
        MirrorConnector.CONFIG_FILTER,
        "(?!(" + String.join("|", names) + ")$).*",
        "use.defaults.from",
        hasDefault(
                "log\\.retention\\.\\w+|message\\.max\\.bytes|compression\\.type|log\\.message\\.timestamp\\.after\\.max\\.ms")
            ? "target"
            : "source");
  }

  /**
   * Returns the connector's settings with which the copies that MirrorMaker creates accept any
   * message.
   */
  Map<String, String> forMirrorAdmin() {
    Map<String, String> settings =
        new TreeMap<>(Map.of("forwarding.admin.class", MirrorAdminJar.CLASS));
    String minimum = "target.admin." + MirrorAdminJar.MINIMUM;
    settings.put(minimum + MESSAGE_BYTES, Integer.toString(LARGEST_MESSAGE));
    for (String limit : hasTwoTimestampLimits() ? List.of(AFTER, BEFORE) : List.of(DIFFERENCE)) {
      settings.put(minimum + limit, NO_LIMIT);
    }
    return settings;
  }

  private boolean hasDefault(String expression) {
    return standby.properties().keySet().stream().anyMatch(name -> name.matches(expression));
  }

  private boolean hasTwoTimestampLimits() {
    return standby.version().atLeast("3.6");
  }

  private List<String> storage() {
    return Boolean.parseBoolean(standby.properties().get("remote.log.storage.system.enable"))
        ? Stream.concat(TopicConfigs.STORAGE.stream(), TopicConfigs.TIERING.stream()).toList()
        : TopicConfigs.STORAGE;
  }

  /**
   * Returns the settings that say how long a source keeps messages. A default of the standby's
   * inventory replaces that of the source.
   */
  private List<String> retention(TopicConfigs source) {
    List<String> names =
        new ArrayList<>(source.policy().compacts() ? TopicConfigs.COMPACTION : List.of());
    for (String name : TopicConfigs.RETENTION) {
      String units = name.equals(TopicState.RETENTION) ? "(ms|minutes|hours)" : "bytes";
      if (source.policy().deletes()
          && (source.own().contains(name) || !hasDefault("log\\.retention\\." + units))) {
        names.add(name);
      }
    }
    return names;
  }

  /** Returns the settings of a new copy. */
  Map<String, String> creation(TopicConfigs source) {
    Map<String, String> settings = new TreeMap<>();
    copy(source, retention(source).stream(), settings);
    copy(source, storage().stream().filter(source.own()::contains), settings);
    settings.put(TopicState.CLEANUP, source.policy().cleanup());
    settings.put(MESSAGE_BYTES, Long.toString(messageBytes(source)));
    if (source.own().contains(SEGMENT_BYTES)) {
      settings.put(
          SEGMENT_BYTES, Long.toString(Math.max(LARGEST_MESSAGE, source.limit(SEGMENT_BYTES))));
    }
    if (hasTwoTimestampLimits()) {
      settings.putAll(Map.of(AFTER, NO_LIMIT, BEFORE, NO_LIMIT));
    }
    return settings;
  }

  private static void copy(TopicConfigs source, Stream<String> names, Map<String, String> into) {
    names
        .filter(source.values()::containsKey)
        .forEach(name -> into.put(name, source.values().get(name)));
  }

  /** Services that only speak Kafka's protocol may not report a limit. */
  private static long messageBytes(TopicConfigs source) {
    return Math.max(
        LARGEST_MESSAGE, Long.parseLong(source.values().getOrDefault(MESSAGE_BYTES, "0")));
  }

  /**
   * Returns the values that an existing copy lacks. Only another cleanup among them can delete
   * messages.
   */
  Map<String, String> missingSettings(String name, TopicConfigs source, TopicConfigs copy) {
    Map<String, String> settings = missingRetention(source, copy);
    Map<String, String> limits = headroom(name, source, copy);
    // A message is older when it is copied, so any limit of its age is too low.
    limits
        .keySet()
        .removeIf(each ->
            !each.equals(BEFORE) && !each.equals(DIFFERENCE) && !isStricter(each, source, copy));
    settings.putAll(limits);
    return unstated(name, settings);
  }

  /** Returns the values that a topic lacks to keep the same messages as another. */
  private Map<String, String> missingRetention(TopicConfigs source, TopicConfigs copy) {
    Map<String, String> settings = new TreeMap<>();
    TopicConfigs least = withStandbyDefaults(source);
    Stream<String> names =
        Stream.concat(
            retention(source).stream(),
            source.policy().deletes() ? TopicConfigs.RETENTION.stream() : Stream.of());
    copy(least, names.filter(each -> copy.limit(each) < least.limit(each)), settings);
    if (hasOtherCleanup(source, copy)) {
      settings.put(TopicState.CLEANUP, source.policy().cleanup());
    }
    return settings;
  }

  /**
   * Returns the settings of a source, lowered to the defaults that replace its own. An existing
   * copy may not follow these defaults, because it can have a retention from before they were set.
   */
  private TopicConfigs withStandbyDefaults(TopicConfigs source) {
    RetentionPolicy defaults = RetentionLines.of(standby.properties()).policy();
    Map<String, String> lowered = new TreeMap<>();
    for (String name : TopicConfigs.RETENTION) {
      long limit = name.equals(TopicState.RETENTION) ? defaults.millis() : defaults.bytes();
      if (!retention(source).contains(name)
          && source.values().containsKey(name)
          && limit < source.limit(name)) {
        lowered.put(name, Long.toString(limit));
      }
    }
    return source.with(lowered);
  }

  private static boolean hasOtherCleanup(TopicConfigs one, TopicConfigs other) {
    return one.policy().compacts() != other.policy().compacts()
        || one.policy().deletes() != other.policy().deletes();
  }

  /**
   * Checks whether a copy may delete what both its source and the standby's inventory keep, because
   * a stated value is not installed.
   */
  boolean lacksStatedRetention(String name, TopicConfigs source, TopicConfigs copy) {
    TopicConfigs stated = copy.with(stated(name));
    return missingRetention(source, copy).keySet().stream()
        .anyMatch(each ->
            each.equals(TopicState.CLEANUP)
                ? hasOtherCleanup(stated, copy)
                : copy.limit(each) < stated.limit(each));
  }

  /** Checks whether a setting says which messages a topic accepts, and not which it keeps. */
  static boolean isLimit(String setting) {
    return LIMITS.contains(setting);
  }

  private static boolean isStricter(String limit, TopicConfigs source, TopicConfigs copy) {
    return LIMITS.contains(limit)
        && (!limit.equals(MESSAGE_BYTES) || source.values().containsKey(limit))
        && copy.limit(limit) < source.limit(limit);
  }

  /**
   * Returns the limits to raise so that a copy takes any message. The source's limits are not
   * enough: it measures a message compressed, and may have had other limits when that came.
   */
  Map<String, String> headroom(String name, TopicConfigs source, TopicConfigs copy) {
    Map<String, String> settings =
        new TreeMap<>(Map.of(AFTER, NO_LIMIT, BEFORE, NO_LIMIT, DIFFERENCE, NO_LIMIT));
    settings.put(MESSAGE_BYTES, Long.toString(messageBytes(source)));
    settings.put(SEGMENT_BYTES, Integer.toString(LARGEST_MESSAGE));
    settings
        .entrySet()
        .removeIf(each ->
            Long.parseLong(copy.values().getOrDefault(each.getKey(), NO_LIMIT))
                >= Long.parseLong(each.getValue()));
    return unstated(name, settings);
  }

  /**
   * Returns the values that keep a copy from deleting by age or size what its source keeps, until
   * it has the same cleanup.
   */
  Map<String, String> unlimitedRetention(String name, TopicConfigs source, TopicConfigs copy) {
    Map<String, String> settings = new TreeMap<>();
    if (!source.policy().deletes()) {
      TopicConfigs.RETENTION.stream()
          .filter(each -> copy.limit(each) != Long.MAX_VALUE)
          .forEach(each -> settings.put(each, "-1"));
    }
    return unstated(name, settings);
  }

  /**
   * Returns the limits of the standby's inventory that refuse messages which the source accepts.
   */
  List<String> statedTooLow(String name, TopicConfigs source, TopicConfigs copy) {
    return LIMITS.stream()
        .filter(each -> isStated(name, each) && isStricter(each, source, copy))
        .toList();
  }

  private Map<String, String> unstated(String name, Map<String, String> settings) {
    settings.keySet().removeIf(each -> isStated(name, each));
    return settings;
  }

  private boolean isStated(String name, String setting) {
    return stated(name).containsKey(setting);
  }

  private Map<String, String> stated(String name) {
    TopicSettings listed = standby.topics().get(name);
    return listed == null ? Map.of() : listed.configs();
  }
}
