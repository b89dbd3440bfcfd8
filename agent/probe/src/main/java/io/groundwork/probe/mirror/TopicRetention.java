package io.groundwork.probe.mirror;

import io.groundwork.agent.query.TopicState;
import io.groundwork.agent.topics.TopicWords;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.jspecify.annotations.Nullable;

/**
 * What a topic keeps.
 *
 * @param millis {@link Long#MAX_VALUE} for no limit
 * @param bytes of each partition; the same for no limit
 */
record TopicRetention(long millis, long bytes, boolean isCompacted) {
  static TopicRetention of(Config settings) {
    String cleanup = value(settings, TopicState.CLEANUP, "delete");
    boolean deletes = cleanup.contains("delete");
    return new TopicRetention(
        deletes ? limit(settings, TopicState.RETENTION) : Long.MAX_VALUE,
        deletes ? limit(settings, TopicState.RETENTION_BYTES) : Long.MAX_VALUE,
        cleanup.contains("compact"));
  }

  private static long limit(Config settings, String name) {
    long limit = Long.parseLong(value(settings, name, "-1"));
    return limit < 0 ? Long.MAX_VALUE : limit;
  }

  private static String value(Config settings, String name, String otherwise) {
    ConfigEntry entry = settings.get(name);
    return entry == null || entry.value() == null ? otherwise : entry.value().strip();
  }

  boolean keepsEveryKey() {
    return isCompacted && millis == Long.MAX_VALUE && bytes == Long.MAX_VALUE;
  }

  /** Describes how it keeps less than the source; null if it does not. */
  @Nullable String shortfall(TopicRetention source) {
    if (millis < source.millis) {
      return time(millis) + " instead of " + time(source.millis);
    }
    if (bytes < source.bytes) {
      return bytes
          + " bytes instead of "
          + (source.bytes == Long.MAX_VALUE ? "no limit" : source.bytes);
    }
    return isCompacted && !source.isCompacted ? "compacted only here" : null;
  }

  private static String time(long millis) {
    return millis == Long.MAX_VALUE
        ? "forever"
        : TopicWords.value(TopicState.RETENTION, Long.toString(millis));
  }
}
