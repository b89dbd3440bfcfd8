package io.groundwork.controller.report.console;

import io.groundwork.agent.query.KafkaUsage;
import io.groundwork.agent.query.KafkaUsage.GroupUsage;
import io.groundwork.agent.query.KafkaUsage.TopicUsage;
import io.groundwork.agent.query.TopicState;
import io.groundwork.controller.report.JsonTree;
import io.groundwork.controller.report.console.MachineCard.Presence;
import io.groundwork.controller.report.console.MachineCard.ProcessRow;
import io.groundwork.controller.report.console.TopicRow.PartitionCondition;
import io.groundwork.controller.report.console.UsageHistory.UsageReading;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The tables of topics and consumers. A broker whose process has ended counts as offline at once,
 * although Kafka lists it as in sync for some more seconds.
 */
public final class UsageTables {
  private final List<TopicRow> topics = new ArrayList<>();
  private final List<GroupRow> groups = new ArrayList<>();
  private final SortedMap<Integer, String> brokers = new TreeMap<>();
  private final Set<Integer> live = new HashSet<>();
  private final Map<Integer, Integer> led = new HashMap<>();
  private final Map<Integer, Integer> held = new HashMap<>();
  private long sampleSeconds;

  /**
   * @param component the one whose members are the brokers
   */
  UsageTables(UsageHistory history, List<MachineCard> machines, String component) {
    UsageReading latest = history.latest();
    if (latest == null) {
      return;
    }
    live.addAll(latest.usage().brokers());
    live.forEach(id -> brokers.put(id, ""));
    for (MachineCard machine : machines) {
      for (ProcessRow process : machine.processes()) {
        if (process.component().equals(component) && process.id() != null) {
          brokers.put(process.id(), machine.name());
          if (process.presence() == Presence.AWAY) {
            live.remove(process.id());
          }
        }
      }
    }
    UsageReading baseline = history.baseline() == null ? latest : history.baseline();
    Duration sample = Duration.between(baseline.at(), latest.at());
    sampleSeconds = Math.round(sample.toMillis() / 1000.0);
    addTopics(latest.usage(), baseline.usage(), sample);
    addGroups(history, latest.usage(), sample.isZero() ? List.of() : baseline.usage().groups());
  }

  private void addTopics(KafkaUsage usage, KafkaUsage earlier, Duration sample) {
    Map<String, TopicUsage> before = new HashMap<>();
    earlier.topics().forEach(topic -> before.put(topic.name(), topic));
    for (TopicUsage topic : usage.topics()) {
      topics.add(TopicRow.of(topic, before.get(topic.name()), sample.toMillis() / 1000.0, live));
      for (KafkaUsage.PartitionUsage partition : topic.partitions()) {
        TopicState.Partition state = partition.state();
        led.merge(state.leader(), 1, Integer::sum);
        state.replicas().forEach(id -> held.merge(id, 1, Integer::sum));
      }
    }
    held.keySet().forEach(id -> brokers.putIfAbsent(id, ""));
    Map<String, PartitionCondition> conditions = new HashMap<>();
    topics.forEach(topic -> conditions.put(topic.name(), topic.condition()));
    topics.sort(
        Comparator.comparing((TopicRow topic) ->
                conditions.getOrDefault(topic.name(), PartitionCondition.IN_SYNC))
            .thenComparing(TopicRow::isInternal));
  }

  private void addGroups(UsageHistory history, KafkaUsage usage, List<GroupUsage> earlier) {
    Map<String, GroupUsage> before = new HashMap<>();
    earlier.forEach(group -> before.put(group.name(), group));
    for (GroupUsage group : usage.groups()) {
      String name = group.name();
      UsageHistory.LagTrend trend =
          group.isComplete() ? history.trend(name) : UsageHistory.LagTrend.UNKNOWN;
      groups.add(new GroupRow(group, before.get(name), trend, history.samples(name)));
    }
    groups.sort(Comparator.comparingLong((GroupRow row) -> row.group().lag()).reversed());
  }

  /** Returns the topics, those in trouble first. */
  public List<TopicRow> topics() {
    return topics;
  }

  /** Returns the groups, those with the most lag first. */
  public List<GroupRow> groups() {
    return groups;
  }

  public int partitions() {
    return led.values().stream().mapToInt(Integer::intValue).sum();
  }

  public long growing() {
    return groups.stream().filter(row -> row.trend() == UsageHistory.LagTrend.GROWS).count();
  }

  /** Returns the time over which rates and changes are measured. */
  public long sampleSeconds() {
    return sampleSeconds;
  }

  /** Returns the columns of the grids for the page's script: id and host of each broker. */
  public String brokers() {
    return JsonTree.text(
        brokers.entrySet().stream().map(each -> List.of(each.getKey(), each.getValue())).toList());
  }

  /** Says how many partitions a broker leads; empty if it has none. */
  public String load(int broker) {
    int leads = live.contains(broker) ? led.getOrDefault(broker, 0) : 0;
    Integer replicas = held.get(broker);
    return replicas == null ? "" : "leads " + leads + " of its " + replicas + " partitions";
  }

  /** Returns the topics that have a replica on a broker. */
  public List<TopicRow> topicsOn(int broker) {
    return topics.stream().filter(topic -> !topic.partitionsOn(broker).isEmpty()).toList();
  }
}
