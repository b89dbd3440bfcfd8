package io.groundwork.agent.topics;

import io.groundwork.agent.query.TopicState;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What an edit of a property of brokers or topics does to stored data: one row of the table
 * effects.txt.
 *
 * @param trigger the edits that cause a loss; null for the kinds that are no loss
 * @param topic Kafka's own topic that the property is for, if any
 * @param initial the default, if the table of definitions lacks it
 */
public record PropertyEffect(
    Kind kind, @Nullable Trigger trigger, @Nullable String topic, @Nullable String initial) {
  private static final String FILE = "effects.txt";

  /** Whose property it is. */
  public enum Scope {
    BROKER,
    TOPIC
  }

  /** What an edit can cost, or why it costs nothing. */
  public enum Kind {
    /** The offsets of consumer groups without members. */
    OFFSETS,
    /** The state of transactional ids and their producers. */
    TRANSACTIONS,
    /** Tombstones and former values in compacted topics. */
    COMPACTED,
    /** The newest messages of partitions without a leader. */
    UNCLEAN,
    /** The messages in the remote tier. */
    REMOTE,
    /** Messages that {@link RetentionPolicy} counts. */
    RETENTION,
    /** It has a setting or a check of its own. */
    GUARDED,
    /** It must remain the number of partitions of its topic. */
    FIXED_PARTITIONS,
    /** It counts only when Kafka creates its topic. */
    CREATION,
    /** It counts only for topics that are created later. */
    NEW_TOPICS,
    /** It counts only with tiered storage. */
    TIERED,
    /** It decides when data goes that another property has given up. */
    TIMING,
    NONE
  }

  /** The edits that cause a loss. */
  public enum Trigger {
    LOWER,
    ON,
    OFF,
    ABOVE_ZERO,
    /** A cleanup policy that begins to compact. */
    COMPACTS,
    /** Any edit. */
    CHANGED,
    /** Any edit of a plug-in's property whose meaning is unknown, so its value may be a secret. */
    UNKNOWN;

    /** Checks an edit. A value that only the broker can resolve never counts as harmless. */
    public boolean isMet(@Nullable String former, @Nullable String wanted) {
      return !Objects.equals(former, wanted)
          && switch (this) {
            case LOWER -> isLower(String.valueOf(former), String.valueOf(wanted));
            case ON -> !"true".equalsIgnoreCase(former) && !"false".equalsIgnoreCase(wanted);
            case OFF -> !"false".equalsIgnoreCase(former) && !"true".equalsIgnoreCase(wanted);
            case ABOVE_ZERO -> "0".equals(former);
            case COMPACTS ->
                !String.valueOf(former).contains("compact")
                    && !String.valueOf(wanted).matches("delete|");
            case CHANGED, UNKNOWN -> true;
          };
    }

    private static boolean isLower(String former, String wanted) {
      try {
        return Long.parseLong(wanted) < Long.parseLong(former);
      } catch (NumberFormatException e) {
        return true;
      }
    }
  }

  /** Returns the row of a property; empty if the table has none. */
  public static Optional<PropertyEffect> of(Scope scope, String name) {
    Map<String, PropertyEffect> rows = rows(scope);
    return Optional.ofNullable(rows.get(name))
        .or(() ->
            rows.entrySet().stream()
                .filter(row -> matches(row.getKey(), name))
                .map(Map.Entry::getValue)
                .findFirst());
  }

  private static boolean matches(String pattern, String name) {
    int star = pattern.indexOf('*');
    return star >= 0
        && name.regionMatches(0, pattern, 0, star)
        && name.matches(pattern.replace(".", "\\.").replace("*", ".*"));
  }

  /** Returns the rows by name or pattern, in the order of the table. */
  public static Map<String, PropertyEffect> rows(Scope scope) {
    return Objects.requireNonNull(Table.ROWS.get(scope));
  }

  /** Checks whether an edit can cause the loss. */
  public boolean isLoss(@Nullable String former, @Nullable String wanted) {
    return trigger != null && trigger.isMet(former, wanted);
  }

  /** Reads the table at its first use: a run without edits does not need it. */
  private static final class Table {
    static final Map<Scope, Map<String, PropertyEffect>> ROWS = read();

    private static Map<Scope, Map<String, PropertyEffect>> read() {
      Map<Scope, Map<String, PropertyEffect>> rows = new EnumMap<>(Scope.class);
      try (InputStream in = PropertyEffect.class.getResourceAsStream(FILE)) {
        new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8)
            .lines()
            .filter(line -> !line.isEmpty() && !line.startsWith("#"))
            .map(line -> line.split(" ", -1))
            .forEach(row ->
                rows.computeIfAbsent(Scope.valueOf(upper(row[0])), s -> new LinkedHashMap<>())
                    .put(row[1], parse(row)));
      } catch (IOException e) {
        throw new UncheckedIOException(FILE + " cannot be read", e);
      }
      rows.replaceAll((scope, byName) -> Collections.unmodifiableMap(byName));
      return rows;
    }

    private static PropertyEffect parse(String[] row) {
      String fourth = row.length > 3 ? row[3] : null;
      boolean isTopic = fourth != null && TopicState.INTERNAL.contains(fourth);
      return new PropertyEffect(
          Kind.valueOf(upper(row[2])),
          fourth == null || isTopic ? null : Trigger.valueOf(upper(fourth)),
          isTopic ? fourth : null,
          row.length > 4 ? row[4] : null);
    }

    private static String upper(String word) {
      return word.toUpperCase(Locale.ROOT);
    }
  }
}
