package io.groundwork.agent.mirror;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a mirror copies, and what the copies are called.
 *
 * @param name of the mirror; MirrorMaker knows the source by it
 * @param topics by their names in the source
 * @param exclude takes names out of the topics
 * @param ownGroups belong to the target, and keep their offsets there
 * @param prefix precedes the name of each topic in the target; empty if the names stay
 */
public record MirrorSelection(
    String name,
    NamePatterns topics,
    NamePatterns exclude,
    NamePatterns groups,
    NamePatterns ownGroups,
    String prefix) {
  /** The topics of Kafka, Connect, MirrorMaker and Groundwork, which belong to one cluster. */
  public static final String EXCLUDED_TOPICS =
      "__.*|[.].*|.*[-.]internal|.*heartbeats|groundwork-connect-(configs|offsets|status)";

  public static final String EXCLUDED_GROUPS = "__.*|console-consumer-.*";

  private static final Pattern CONNECTOR = Pattern.compile("mirror-([\\w-]+)-(?:messages|groups)");
  private static final Pattern OWN_TOPIC = Pattern.compile(EXCLUDED_TOPICS);
  private static final Pattern OWN_GROUP = Pattern.compile(EXCLUDED_GROUPS);

  /** Describes a mirror that excludes nothing. */
  public MirrorSelection(String name, NamePatterns topics, NamePatterns groups, String prefix) {
    this(name, topics, NamePatterns.NONE, groups, NamePatterns.NONE, prefix);
  }

  /** Returns one that selects nothing, for the names of a mirror's connectors and topics. */
  public static MirrorSelection named(String name) {
    return new MirrorSelection(name, NamePatterns.NONE, NamePatterns.NONE, "");
  }

  public MirrorSelection withTopics(NamePatterns selected, NamePatterns excluded) {
    return new MirrorSelection(name, selected, excluded, groups, ownGroups, prefix);
  }

  /** Checks whether no mirror copies a topic, whatever it selects. */
  public static boolean isExcluded(String topic) {
    return OWN_TOPIC.matcher(topic).matches();
  }

  public boolean hasTopic(String topic) {
    return topics.matches(topic) && !exclude.matches(topic) && !isExcluded(topic);
  }

  /**
   * Returns the names and patterns that this selects and another does not; none if the other has
   * every topic of this. No topic has a star in its name, so a pattern stands for the names that
   * only it matches.
   */
  public List<String> topicsBeyond(MirrorSelection other) {
    return Stream.concat(topics.all().stream(), other.exclude.all().stream())
        .filter(each -> hasTopic(each) && !other.hasTopic(each))
        .distinct()
        .toList();
  }

  /** Checks whether the mirror writes to any of these topics of the target. */
  public boolean writesAny(NamePatterns names) {
    return Stream.concat(copies().all().stream(), names.all().stream())
        .anyMatch(each -> writes(each) && names.matches(each));
  }

  /** Returns the value of MirrorMaker's {@code topics.exclude}. */
  public String excludedTopics() {
    return expressions(EXCLUDED_TOPICS, exclude);
  }

  /** Returns the value of MirrorMaker's {@code groups.exclude}. */
  public String excludedGroups() {
    return expressions(EXCLUDED_GROUPS, ownGroups);
  }

  private static String expressions(String internal, NamePatterns more) {
    return more.all().isEmpty() ? internal : internal + "," + more.regularExpressions();
  }

  public boolean hasGroup(String group) {
    return groups.matches(group)
        && !ownGroups.matches(group)
        && !OWN_GROUP.matcher(group).matches();
  }

  /** Checks whether the mirror writes to a topic of the target. */
  public boolean writes(String copy) {
    return copy.startsWith(prefix) && hasTopic(copy.substring(prefix.length()));
  }

  /** Returns the names of the topics in the target. */
  public NamePatterns copies() {
    return topics.withPrefix(prefix);
  }

  /** Returns the connector that copies the messages. */
  public String messagesConnector() {
    return "mirror-" + name + "-messages";
  }

  /** Returns the connector that translates the positions of groups. */
  public String groupsConnector() {
    return "mirror-" + name + "-groups";
  }

  /** Returns the mirror that a connector belongs to, according to its name. */
  public static Optional<String> ofConnector(String connector) {
    Matcher name = CONNECTOR.matcher(connector);
    return name.matches() ? Optional.of(name.group(1)) : Optional.empty();
  }

  /** Returns the topic in which MirrorMaker notes pairs of offsets in source and target. */
  public String pairsTopic() {
    return "mm2-offset-syncs." + name + ".internal";
  }

  /** Returns the topic in which MirrorMaker notes the translated positions of groups. */
  public String checkpointsTopic() {
    return name + ".checkpoints.internal";
  }
}
