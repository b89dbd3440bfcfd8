package io.groundwork.agent.mirror;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a fail-over has cost. It is stored in the mirror's record, in the same write that completes
 * the fail-over.
 *
 * @param skipped unread messages that the target lacked, by group and partition
 * @param unproven messages that the target had deleted where a group has no checkpoint
 * @param late messages of the source after the last copied one, by topic; null if the source has
 *     not been asked
 * @param excluded topics in which no group was set
 * @param lastCopyMillis the time of the last copied message if the source was lost; otherwise null
 */
public record FailoverOutcome(
    Count skipped,
    Count unproven,
    @Nullable Count late,
    NamePatterns excluded,
    @Nullable Long lastCopyMillis) {
  /** That of a fail-over which is not complete, or whose record has format 1. */
  public static final FailoverOutcome UNKNOWN =
      new FailoverOutcome(Count.NONE, Count.NONE, null, NamePatterns.NONE, null);

  private static final String SKIPPED = "failover.skipped";
  private static final String UNPROVEN = "failover.unproven";
  private static final String LATE = "failover.late";
  private static final String EXCLUDED = "failover.excluded";
  private static final String LAST_COPY = "failover.last-copy";

  /** An upper limit of some messages, and where they are. */
  public record Count(long messages, NameSample places) {
    public static final Count NONE = new Count(0, NameSample.NONE);
  }

  /** Keeps a larger earlier count, because the source's retention deletes late messages, too. */
  public FailoverOutcome withLate(Count counted) {
    return late != null && late.messages() >= counted.messages()
        ? this
        : new FailoverOutcome(skipped, unproven, counted, excluded, lastCopyMillis);
  }

  /** Returns its lines in the record; none for {@link #UNKNOWN}. */
  List<String> lines() {
    List<String> lines = new ArrayList<>();
    add(lines, SKIPPED, skipped.messages() == 0 ? null : skipped);
    add(lines, UNPROVEN, unproven.messages() == 0 ? null : unproven);
    add(lines, LATE, late);
    if (!excluded.all().isEmpty()) {
      lines.add(EXCLUDED + "=" + String.join(",", excluded.all()));
    }
    if (lastCopyMillis != null) {
      lines.add(LAST_COPY + "=" + lastCopyMillis);
    }
    return lines;
  }

  private static void add(List<String> lines, String key, @Nullable Count count) {
    if (count == null) {
      return;
    }
    lines.add(key + "=" + count.messages());
    lines.add(key + ".places=" + count.places().count());
    List<String> places = count.places().first();
    for (int i = 0; i < places.size(); i++) {
      // Kafka allows line breaks in the name of a group.
      lines.add(key + "." + i + "=" + places.get(i).replaceAll("\\R", " "));
    }
  }

  static FailoverOutcome parse(Map<String, String> values) {
    String lastCopy = values.get(LAST_COPY);
    return new FailoverOutcome(
        count(values, SKIPPED),
        count(values, UNPROVEN),
        values.containsKey(LATE) ? count(values, LATE) : null,
        NamePatterns.ofList(values.get(EXCLUDED)),
        lastCopy == null ? null : Long.valueOf(lastCopy));
  }

  private static Count count(Map<String, String> values, String key) {
    String messages = values.get(key);
    if (messages == null) {
      return Count.NONE;
    }
    List<String> places = new ArrayList<>();
    while (values.containsKey(key + "." + places.size())) {
      places.add(values.get(key + "." + places.size()));
    }
    String all = values.get(key + ".places");
    if (all == null) {
      throw new IllegalArgumentException("it lacks " + key + ".places");
    }
    return new Count(Long.parseLong(messages), new NameSample(Integer.parseInt(all), places));
  }
}
