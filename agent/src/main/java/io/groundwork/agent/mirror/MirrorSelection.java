package io.groundwork.agent.mirror;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a mirror copies, and what the copies are called.
 *
 * @param name of the mirror; MirrorMaker knows the source by it
 * @param topics by their names in the source
 * @param prefix precedes the name of each topic in the target; empty if the names stay
 */
public record MirrorSelection(
    String name, NamePatterns topics, NamePatterns groups, String prefix) {
  /** The topics of Kafka, Connect, MirrorMaker and Groundwork, which belong to one cluster. */
  public static final String EXCLUDED_TOPICS =
      "__.*|[.].*|.*[-.]internal|.*heartbeats|groundwork-connect-(configs|offsets|status)";

  public static final String EXCLUDED_GROUPS = "__.*|console-consumer-.*";

  private static final Pattern CONNECTOR = Pattern.compile("mirror-([\\w-]+)-(?:messages|groups)");
  private static final Pattern OWN_TOPIC = Pattern.compile(EXCLUDED_TOPICS);
  private static final Pattern OWN_GROUP = Pattern.compile(EXCLUDED_GROUPS);

  /** Checks whether no mirror copies a topic, whatever it selects. */
  public static boolean isExcluded(String topic) {
    return OWN_TOPIC.matcher(topic).matches();
  }

  public boolean hasTopic(String topic) {
    return topics.matches(topic) && !isExcluded(topic);
  }

  public boolean hasGroup(String group) {
    return groups.matches(group) && !OWN_GROUP.matcher(group).matches();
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
