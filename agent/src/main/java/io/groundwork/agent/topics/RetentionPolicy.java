package io.groundwork.agent.topics;

import io.groundwork.agent.query.RetentionLimit;
import io.groundwork.agent.query.TopicState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Which messages a topic keeps.
 *
 * @param millis how long messages are kept, if it deletes
 * @param bytes how much of a partition is kept, if it deletes
 * @param cleanup delete, compact, or both with a comma
 */
public record RetentionPolicy(long millis, long bytes, String cleanup) {
  public static final long UNLIMITED = Long.MAX_VALUE;

  /** Returns the policy of a topic once it has these values, too. */
  public static RetentionPolicy of(TopicState state, Map<String, String> changed) {
    Map<String, String> values = new HashMap<>(state.inherited());
    values.putAll(state.own());
    values.putAll(changed);
    return new RetentionPolicy(
        limit(values.getOrDefault(TopicState.RETENTION, "-1")),
        limit(values.getOrDefault(TopicState.RETENTION_BYTES, "-1")),
        values.getOrDefault(TopicState.CLEANUP, "delete"));
  }

  private static long limit(String text) {
    long value = Long.parseLong(text.strip());
    return value < 0 ? UNLIMITED : value;
  }

  /** Returns the policy as settings of a topic. */
  public Map<String, String> settings() {
    return Map.of(
        TopicState.RETENTION, Long.toString(millis),
        TopicState.RETENTION_BYTES, Long.toString(bytes),
        TopicState.CLEANUP, cleanup);
  }

  public boolean compacts() {
    return cleanup.contains("compact");
  }

  public boolean deletes() {
    return cleanup.contains("delete");
  }

  /** Returns the age at which messages are deleted. */
  public long maxAge() {
    return deletes() ? millis : UNLIMITED;
  }

  /** Returns the size above which a partition loses its oldest messages. */
  public long maxSize() {
    return deletes() ? bytes : UNLIMITED;
  }

  /** Returns what it keeps at a time. */
  public RetentionLimit at(long epochMillis) {
    return new RetentionLimit(Math.max(0, epochMillis - maxAge()), maxSize());
  }

  /** Checks whether it deletes messages by their age or size at all. */
  boolean expires() {
    return maxAge() != UNLIMITED || maxSize() != UNLIMITED;
  }

  /** Checks whether this policy deletes messages that two others both keep. */
  public boolean keepsLessThanBoth(RetentionPolicy one, RetentionPolicy other) {
    return maxAge() < Math.min(one.maxAge(), other.maxAge())
        || maxSize() < Math.min(one.maxSize(), other.maxSize())
        || (compacts() && !one.compacts() && !other.compacts());
  }

  /** Returns the values that make this policy keep less than another one. */
  public List<RiskyValue> stricterThan(RetentionPolicy former) {
    List<RiskyValue> values = new ArrayList<>();
    if (deletes() && millis < former.millis) {
      values.add(RiskyValue.RETENTION);
    }
    if (deletes() && bytes < former.bytes) {
      values.add(RiskyValue.RETENTION_BYTES);
    }
    if ((deletes() && !former.deletes()) || (compacts() && !former.compacts())) {
      values.add(RiskyValue.CLEANUP);
    }
    return values;
  }
}
