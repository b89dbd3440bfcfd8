package io.groundwork.agent.mirror;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What the receiving cluster stores about a mirror, in {@link #TOPIC} under the mirror's name. It
 * is written before the first message is copied.
 *
 * @param createdMillis since the epoch
 * @param topics every pattern that the mirror has had; the messages of these topics are its copies
 * @param excluded every pattern that it has excluded; tells an older inventory from a new edit
 * @param topicIds the id that each topic of the source had when it was selected
 * @param failover null until a fail-over begins to stop the mirror
 */
public record MirrorRecord(
    String name,
    long createdMillis,
    Origin origin,
    String prefix,
    NamePatterns topics,
    NamePatterns excluded,
    Map<String, String> topicIds,
    @Nullable Failover failover) {
  public static final String TOPIC = "groundwork-mirrors.internal";

  /**
   * Keeps a record below the size that Kafka accepts. Further topics are told by their messages.
   */
  public static final int MOST_TOPIC_IDS = 3000;

  /** Format 2 adds the exclusions and the outcome of a fail-over. */
  private static final List<String> FORMATS = List.of("1", "2");

  private static final String TOPIC_ID = "id.";

  /**
   * The source.
   *
   * @param clusterId {@link #UNKNOWN} if the record was deleted, and is made from the connectors
   * @param servers the addresses at which its id was last confirmed
   */
  public record Origin(String clusterId, String servers) {
    public static final String UNKNOWN = "unknown";

    public boolean isKnown() {
      return !clusterId.equals(UNKNOWN);
    }

    /** Checks whether the brokers at some addresses, which have given this id, are the source. */
    public boolean is(String answeredId, String asked) {
      return isKnown() ? clusterId.equals(answeredId) : isAt(asked);
    }

    /** Checks whether these are its addresses, in any order. */
    public boolean isAt(String others) {
      return new TreeSet<>(List.of(servers.split(",", -1)))
          .equals(new TreeSet<>(List.of(others.split(",", -1))));
    }
  }

  /**
   * A fail-over that cannot be taken back.
   *
   * @param millis when it began to stop the mirror, since the epoch
   * @param isComplete whether the groups have their positions
   */
  public record Failover(Kind kind, long millis, boolean isComplete, FailoverOutcome outcome) {
    /** Describes one whose outcome is not known. */
    public Failover(Kind kind, long millis, boolean isComplete) {
      this(kind, millis, isComplete, FailoverOutcome.UNKNOWN);
    }

    public Failover completed(FailoverOutcome result) {
      return new Failover(kind, millis, true, result);
    }

    /** Whether the source took part. */
    public enum Kind {
      PLANNED,
      GONE
    }
  }

  /** Describes a mirror that has never excluded a topic. */
  public MirrorRecord(
      String name,
      long createdMillis,
      Origin origin,
      String prefix,
      NamePatterns topics,
      Map<String, String> topicIds,
      @Nullable Failover failover) {
    this(name, createdMillis, origin, prefix, topics, NamePatterns.NONE, topicIds, failover);
  }

  public MirrorRecord excluding(NamePatterns more) {
    return new MirrorRecord(
        name, createdMillis, origin, prefix, topics, excluded.plus(more), topicIds, failover);
  }

  public MirrorRecord with(Failover next) {
    return new MirrorRecord(name, createdMillis, origin, prefix, topics, excluded, topicIds, next);
  }

  public MirrorRecord withoutTopicIds() {
    return new MirrorRecord(
        name, createdMillis, origin, prefix, topics, excluded, Map.of(), failover);
  }

  /** Returns what the mirror has copied, without its groups. */
  public MirrorSelection selection() {
    return new MirrorSelection(name, topics, new NamePatterns(List.of()), prefix);
  }

  /** Returns the stored form: one line for each value. */
  public String text() {
    List<String> lines = new ArrayList<>(List.of("format=2"));
    lines.add("created=" + createdMillis);
    lines.add("source.id=" + origin.clusterId());
    lines.add("source.servers=" + origin.servers());
    lines.add("prefix=" + prefix);
    lines.add("topics=" + String.join(",", topics.all()));
    new TreeMap<>(topicIds).forEach((topic, id) -> lines.add(TOPIC_ID + topic + "=" + id));
    if (failover != null) {
      lines.add("failover=" + failover.kind().name().toLowerCase(Locale.ROOT));
      lines.add("failover.at=" + failover.millis());
      lines.add("failover.complete=" + failover.isComplete());
    }
    if (!excluded.all().isEmpty()) {
      lines.add("excluded=" + String.join(",", excluded.all()));
    }
    if (failover != null) {
      lines.addAll(failover.outcome().lines());
    }
    return String.join("\n", lines) + "\n";
  }

  /**
   * Reads the stored form.
   *
   * @throws IllegalArgumentException if it is damaged, or has a newer format
   */
  public static MirrorRecord parse(String name, String text) {
    Map<String, String> values = new HashMap<>();
    Map<String, String> ids = new TreeMap<>();
    for (String[] pair : text.lines().map(line -> line.split("=", 2)).toList()) {
      if (pair.length == 2 && pair[0].startsWith(TOPIC_ID)) {
        ids.put(pair[0].substring(TOPIC_ID.length()), pair[1]);
      } else if (pair.length == 2) {
        values.put(pair[0], pair[1]);
      }
    }
    if (!FORMATS.contains(values.getOrDefault("format", ""))) {
      throw new IllegalArgumentException(
          "it has a newer format than this version of Groundwork reads");
    }
    return new MirrorRecord(
        name,
        Long.parseLong(value(values, "created")),
        new Origin(value(values, "source.id"), value(values, "source.servers")),
        value(values, "prefix"),
        NamePatterns.ofList(value(values, "topics")),
        NamePatterns.ofList(values.get("excluded")),
        ids,
        values.containsKey("failover") ? failover(values) : null);
  }

  private static Failover failover(Map<String, String> values) {
    return new Failover(
        Failover.Kind.valueOf(value(values, "failover").toUpperCase(Locale.ROOT)),
        Long.parseLong(value(values, "failover.at")),
        Boolean.parseBoolean(value(values, "failover.complete")),
        FailoverOutcome.parse(values));
  }

  private static String value(Map<String, String> values, String name) {
    String value = values.get(name);
    if (value == null) {
      throw new IllegalArgumentException("it lacks " + name);
    }
    return value;
  }
}
