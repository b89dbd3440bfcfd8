package io.groundwork.controller.report.console;

import io.groundwork.agent.query.KafkaUsage.PartitionUsage;
import io.groundwork.agent.query.KafkaUsage.TopicLimits;
import io.groundwork.agent.query.KafkaUsage.TopicUsage;
import io.groundwork.agent.query.TopicState;
import io.groundwork.controller.report.Format;
import io.groundwork.controller.report.JsonTree;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A topic in the table, with the grid of its partitions.
 *
 * @param rate messages per second; null before the second reading
 * @param live ids of the brokers that are registered, and not known to have stopped
 */
public record TopicRow(TopicUsage topic, @Nullable Double rate, Set<Integer> live) {

  /** The state of a partition, the worst first. */
  public enum PartitionCondition {
    OFFLINE("offline", "bad"),
    TOO_FEW("below min.insync.replicas", "bad"),
    LACKING("lacks a replica", "changed"),
    MOVING("moving", "open"),
    IN_SYNC("in sync", "good");

    private final String words;
    private final String style;

    PartitionCondition(String words, String style) {
      this.words = words;
      this.style = style;
    }

    public String style() {
      return style;
    }

    /** Returns a number to sort by. */
    public int rank() {
      return List.of(values()).indexOf(this);
    }
  }

  /**
   * @param earlier the topic some time before; null if there is no such reading
   */
  static TopicRow of(
      TopicUsage topic, @Nullable TopicUsage earlier, double seconds, Set<Integer> live) {
    int both =
        earlier == null ? 0 : Math.min(earlier.partitions().size(), topic.partitions().size());
    Double rate = null;
    for (int number = 0; earlier != null && seconds > 0 && number < both; number++) {
      Long before = earlier.partitions().get(number).end();
      Long now = topic.partitions().get(number).end();
      // An end before the former one belongs to a new topic of the same name.
      if (before != null && now != null && now >= before) {
        rate = (rate == null ? 0 : rate) + (now - before) / seconds;
      }
    }
    return new TopicRow(topic, rate, live);
  }

  public String name() {
    return topic.name();
  }

  public boolean isInternal() {
    return TopicState.INTERNAL.contains(name());
  }

  public int replicas() {
    return topic.partitions().stream().mapToInt(p -> p.state().replicas().size()).max().orElse(0);
  }

  /** Returns the size of one copy. */
  public long bytes() {
    return topic.partitions().stream().mapToLong(TopicRow::bytes).sum();
  }

  /** Returns the size for people. No broker may have reported that of a partition. */
  public String size() {
    if (topic.partitions().stream().allMatch(this::isMeasured)) {
      return Format.bytes(bytes());
    }
    return bytes() == 0 ? "unknown" : "at least " + Format.bytes(bytes());
  }

  /** A broker does not list a replica in a failed directory. */
  private boolean isMeasured(PartitionUsage partition) {
    return bytes(partition) > 0
        || (!partition.bytes().isEmpty() && condition(partition) != PartitionCondition.OFFLINE);
  }

  private static long bytes(PartitionUsage partition) {
    return partition.bytes().values().stream().mapToLong(Long::longValue).max().orElse(0);
  }

  public String rateText() {
    if (rate == null) {
      return "–";
    }
    return String.format(Locale.ROOT, rate == 0 || rate >= 10 ? "%,.0f" : "%.1f", rate);
  }

  /** Returns for how long messages are kept, to sort by. */
  public long retentionMillis() {
    TopicLimits limits = topic.limits();
    boolean expires = limits.cleanup().contains("delete") && limits.retentionMillis() >= 0;
    return expires ? limits.retentionMillis() : Long.MAX_VALUE;
  }

  public String retention() {
    TopicLimits limits = topic.limits();
    List<String> parts = new ArrayList<>();
    if (retentionMillis() < Long.MAX_VALUE) {
      parts.add(Format.age(retentionMillis() / 1000).replaceFirst(" 0 \\w+$", ""));
    }
    if (limits.cleanup().contains("delete") && limits.retentionBytes() >= 0) {
      parts.add(Format.bytes(limits.retentionBytes()) + " per partition");
    }
    if (limits.cleanup().contains("compact")) {
      parts.add("compacted");
    }
    return parts.isEmpty() ? "forever" : String.join(", ", parts);
  }

  /** Returns the state of its worst partition. */
  public PartitionCondition condition() {
    return topic.partitions().stream()
        .map(this::condition)
        .min(Comparator.naturalOrder())
        .orElse(PartitionCondition.IN_SYNC);
  }

  /** Names that state, with the number of partitions that have it. */
  public String conditionText() {
    PartitionCondition worst = condition();
    long count = topic.partitions().stream().filter(each -> condition(each) == worst).count();
    if (worst == PartitionCondition.IN_SYNC) {
      return worst.words;
    }
    return count + " " + (count == 1 ? worst.words : worst.words.replace("lacks", "lack"));
  }

  private PartitionCondition condition(PartitionUsage partition) {
    TopicState.Partition state = partition.state();
    if (!live.contains(state.leader())) {
      return PartitionCondition.OFFLINE;
    }
    List<Integer> inSync = state.inSync().stream().filter(live::contains).toList();
    if (state.replicas().stream().allMatch(id -> inSync.contains(id) || isCopying(state, id))) {
      return state.adding().isEmpty() ? PartitionCondition.IN_SYNC : PartitionCondition.MOVING;
    }
    return inSync.size() < topic.limits().minInSync()
        ? PartitionCondition.TOO_FEW
        : PartitionCondition.LACKING;
  }

  private boolean isCopying(TopicState.Partition state, int broker) {
    return state.adding().contains(broker) && live.contains(broker);
  }

  /** Returns how much the new replicas of its moves have copied, in percent; null without any. */
  public @Nullable Integer moved() {
    long all = 0;
    long copied = 0;
    boolean isMoving = false;
    for (PartitionUsage partition : topic.partitions()) {
      for (int broker : partition.state().adding()) {
        isMoving = true;
        all += bytes(partition);
        copied += partition.bytes().getOrDefault(broker, 0L);
      }
    }
    return isMoving ? percent(copied, all) : null;
  }

  private static int percent(long part, long all) {
    return all == 0 ? 0 : (int) (100.0 * part / all);
  }

  /**
   * Returns the grid for the page's script. Each partition has its bytes or -1, its state (rank,
   * style, words), and for each replica the broker, the state and the percentage that a move has
   * copied.
   */
  public String grid() {
    List<Object> rows = new ArrayList<>();
    for (PartitionUsage partition : topic.partitions()) {
      TopicState.Partition state = partition.state();
      Set<Integer> brokers = new LinkedHashSet<>(state.replicas());
      brokers.addAll(state.inSync());
      List<Object> cells = new ArrayList<>();
      for (int broker : brokers) {
        int copied = percent(partition.bytes().getOrDefault(broker, 0L), bytes(partition));
        cells.add(List.of(broker, replica(state, broker), copied));
      }
      PartitionCondition condition = condition(partition);
      rows.add(
          List.of(
              isMeasured(partition) ? bytes(partition) : -1,
              List.of(condition.rank(), condition.style, condition.words),
              cells));
    }
    return JsonTree.text(rows);
  }

  private String replica(TopicState.Partition state, int broker) {
    if (!live.contains(broker)) {
      return "offline";
    } else if (state.leader() == broker) {
      return "leader";
    } else if (!state.replicas().contains(broker)) {
      return "leaving";
    } else if (state.inSync().contains(broker)) {
      return "in sync";
    }
    return state.adding().contains(broker) ? "arriving" : "behind";
  }

  /** Returns the names of its partitions that have a replica on a broker, offline ones first. */
  public List<String> partitionsOn(int broker) {
    List<String> names = new ArrayList<>();
    List<String> offline = new ArrayList<>();
    for (int number = 0; number < topic.partitions().size(); number++) {
      if (topic.partitions().get(number).state().replicas().contains(broker)) {
        boolean isOffline = condition(topic.partitions().get(number)) == PartitionCondition.OFFLINE;
        (isOffline ? offline : names).add(name() + "-" + number + (isOffline ? " (offline)" : ""));
      }
    }
    names.addAll(0, offline);
    return names;
  }
}
