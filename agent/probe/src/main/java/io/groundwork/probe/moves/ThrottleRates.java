package io.groundwork.probe.moves;

import io.groundwork.agent.query.PartitionMove;
import io.groundwork.agent.query.ReplicaQuery.SetOwnThrottles;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.common.config.ConfigResource;

/** Tells Groundwork's rates on brokers from those of others, and computes their changes. */
final class ThrottleRates {
  /** The rates at which a broker sends and receives throttled replicas. */
  static final List<String> REPLICATION_RATES =
      List.of("leader.replication.throttled.rate", "follower.replication.throttled.rate");

  /** The rate at which a broker copies between its log directories. */
  private static final String DIRECTORY_RATE = "replica.alter.log.dirs.io.max.bytes.per.second";

  static final List<String> RATES =
      List.of(REPLICATION_RATES.get(0), REPLICATION_RATES.get(1), DIRECTORY_RATE);

  private ThrottleRates() {}

  static boolean isOwnRate(int broker, ConfigEntry rate, List<String> hiddenOfOthers) {
    return rate.source() == ConfigSource.DYNAMIC_BROKER_CONFIG
        && (rate.value() == null
            ? !hiddenOfOthers.contains(entry(broker, rate))
            : rate.value().endsWith(Integer.toString(SetOwnThrottles.RATE_ENDING)));
  }

  static String entry(int broker, ConfigEntry rate) {
    return ThrottledReplicas.rateOfOthers(RATES.indexOf(rate.name()), broker);
  }

  static List<Integer> brokers(
      Map<Integer, List<ConfigEntry>> rates, BiPredicate<Integer, ConfigEntry> with) {
    return rates.entrySet().stream()
        .filter(each -> each.getValue().stream().anyMatch(rate -> with.test(each.getKey(), rate)))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Returns either the rates to set, or those to remove. */
  static Map<ConfigResource, Collection<AlterConfigOp>> rateChanges(
      Map<Integer, List<ConfigEntry>> rates,
      List<String> hidden,
      SetOwnThrottles query,
      OpType type) {
    Set<Integer> copying = new HashSet<>();
    for (PartitionMove move : query.moves()) {
      copying.addAll(move.from());
      copying.addAll(move.to());
    }
    String rate = Long.toString(query.bytesPerSecond() / 1000 * 1000 + SetOwnThrottles.RATE_ENDING);
    Map<ConfigResource, Collection<AlterConfigOp>> changes = new HashMap<>();
    rates.forEach((id, present) -> {
      List<AlterConfigOp> operations = new ArrayList<>();
      for (String name : RATES) {
        boolean isWanted =
            (name.equals(DIRECTORY_RATE) ? query.movingWithin() : copying).contains(id);
        List<ConfigEntry> set = present.stream().filter(e -> e.name().equals(name)).toList();
        boolean isOurs = set.stream().allMatch(each -> isOwnRate(id, each, hidden));
        if (isOurs && (type == OpType.SET ? isWanted : !isWanted && !set.isEmpty())) {
          operations.add(operation(name, isWanted ? rate : ""));
        }
      }
      changes.put(new ConfigResource(ConfigResource.Type.BROKER, id.toString()), operations);
    });
    return changes;
  }

  /** Checks whether the running brokers have the rates that were set, and lack the removed ones. */
  static boolean areInForce(
      Map<Integer, List<ConfigEntry>> rates,
      Map<ConfigResource, Collection<AlterConfigOp>> changes) {
    for (var change : changes.entrySet()) {
      List<ConfigEntry> present = rates.get(Integer.valueOf(change.getKey().name()));
      for (AlterConfigOp operation : change.getValue()) {
        if (present != null
            && has(present, operation.configEntry().name()) != (operation.opType() == OpType.SET)) {
          return false;
        }
      }
    }
    return true;
  }

  private static boolean has(List<ConfigEntry> rates, String name) {
    return rates.stream()
        .anyMatch(rate ->
            rate.name().equals(name) && rate.source() == ConfigSource.DYNAMIC_BROKER_CONFIG);
  }

  /** Returns the operation that sets a value, or removes the setting if the value is empty. */
  static AlterConfigOp operation(String name, String value) {
    return new AlterConfigOp(
        new ConfigEntry(name, value), value.isEmpty() ? OpType.DELETE : OpType.SET);
  }
}
