package io.groundwork.agent.mirror;

import io.groundwork.agent.query.ConnectorState;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What one of a mirror's connectors was installed with. A value is null if the connector has none,
 * or keeps it in its file of secrets because a secret of the inventory occurs in it.
 *
 * @param servers host:port of the source's brokers, separated by commas
 * @param protocol Kafka's {@code security.protocol} for the source
 * @param isRetired whether a fail-over or a removal has stopped it for good
 */
public record MirrorConnector(
    @Nullable NamePatterns topics,
    @Nullable NamePatterns exclude,
    @Nullable NamePatterns groups,
    @Nullable NamePatterns ownGroups,
    boolean isPrefixed,
    @Nullable String servers,
    @Nullable String protocol,
    boolean isRetired) {

  /**
   * Names the settings of a topic that MirrorMaker leaves out of a copy. Version 1.2.0 did not set
   * it.
   */
  public static final String CONFIG_FILTER = "config.properties.exclude";

  /** Reads the settings that Connect has stored. */
  public static MirrorConnector of(Map<String, String> settings) {
    String protocol = settings.getOrDefault("source.cluster.security.protocol", "PLAINTEXT");
    return new MirrorConnector(
        patterns(settings.get("topics")),
        exclusions(settings.get("topics.exclude")),
        patterns(settings.get("groups")),
        exclusions(settings.get("groups.exclude")),
        settings.getOrDefault("replication.policy.class", "").endsWith("DefaultReplicationPolicy"),
        readable(settings.get("source.cluster.bootstrap.servers")),
        readable(protocol.toUpperCase(Locale.ROOT)),
        settings.containsKey(ConnectorState.RETIRED));
  }

  /** Returns a selection with the topics of this connector in place of its own. */
  public MirrorSelection over(MirrorSelection other) {
    return other.withTopics(
        Objects.requireNonNullElse(topics, other.topics()),
        Objects.requireNonNullElse(exclude, other.exclude()));
  }

  /**
   * Returns a substitute for the mirror's record, which has no ids and no time; empty if the
   * settings do not show the topics and the source.
   */
  public Optional<MirrorRecord> asRecord(String name) {
    if (topics == null || servers == null) {
      return Optional.empty();
    }
    MirrorRecord.Origin origin = new MirrorRecord.Origin(MirrorRecord.Origin.UNKNOWN, servers);
    return Optional.of(
        new MirrorRecord(name, 0, origin, isPrefixed ? name + "." : "", topics, Map.of(), null));
  }

  private static @Nullable String readable(@Nullable String value) {
    return value == null || value.startsWith("${") ? null : value;
  }

  private static @Nullable NamePatterns patterns(@Nullable String value) {
    String expressions = readable(value);
    return expressions == null ? null : NamePatterns.ofRegularExpressions(expressions);
  }

  /** Skips the first expression, which has the internal names. */
  private static @Nullable NamePatterns exclusions(@Nullable String value) {
    NamePatterns names = patterns(value);
    return names == null ? null : new NamePatterns(names.all().stream().skip(1).toList());
  }
}
