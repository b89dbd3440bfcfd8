package io.groundwork.probe.moves;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ReplicaQuery.Cordon;
import io.groundwork.probe.client.AdminFutures;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.QueryDeadline;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;

/** Reads and sets the log directories in which Kafka 4.3 and later create no partitions. */
public record CordonedDirectories(Admin admin, QueryDeadline deadline) {
  /** The level of metadata.version from which Kafka accepts a cordon: that of 4.3. */
  private static final int SUPPORTED = 30;

  /** Cordons directories besides those that the broker's file names. */
  public Answer.Text add(Cordon query) throws UnansweredException, InterruptedException {
    var level =
        AdminFutures.get(
                admin.describeFeatures().featureMetadata(), "reading the features", deadline)
            .finalizedFeatures()
            .get("metadata.version");
    if (level == null || level.maxVersionLevel() < SUPPORTED) {
      return new Answer.Text("not possible before the features of 4.3");
    }
    ConfigResource broker = resource(query.broker());
    Config present = Objects.requireNonNull(settings(List.of(query.broker())).get(broker));
    ConfigEntry cordon = present.get(Cordon.SETTING);
    if (cordon != null
        && cordon.source() == ConfigEntry.ConfigSource.DYNAMIC_BROKER_CONFIG
        && present.get(Cordon.MARK) == null) {
      return new Answer.Text(
          "broker " + query.broker() + " keeps the cordon that it has: " + cordon.value());
    }
    Set<String> all = list(present, Cordon.SETTING);
    all.addAll(query.directories());
    String value = all.contains(Cordon.ALL) ? Cordon.ALL : String.join(",", all);
    List<AlterConfigOp> changes =
        Stream.of(Cordon.SETTING, Cordon.MARK)
            .map(name -> new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET))
            .toList();
    Void unused =
        AdminFutures.get(
            admin.incrementalAlterConfigs(Map.of(broker, changes)).all(),
            "cordoning broker " + query.broker(),
            deadline);
    return new Answer.Text("broker " + query.broker() + " has " + Cordon.SETTING + "=" + value);
  }

  /** Returns the brokers that can get a partition. Kafka 4.4 refuses others even by their id. */
  public List<Integer> open(List<Integer> brokers)
      throws UnansweredException, InterruptedException {
    Map<ConfigResource, Config> settings = settings(brokers);
    return brokers.stream()
        .filter(id -> {
          Config own = Objects.requireNonNull(settings.get(resource(id)));
          Set<String> cordoned = list(own, Cordon.SETTING);
          return cordoned.isEmpty()
              || !(cordoned.contains(Cordon.ALL) || cordoned.containsAll(list(own, "log.dirs")));
        })
        .toList();
  }

  private Map<ConfigResource, Config> settings(List<Integer> brokers)
      throws UnansweredException, InterruptedException {
    var resources = brokers.stream().map(CordonedDirectories::resource).toList();
    return AdminFutures.get(
        admin.describeConfigs(resources).all(), "reading the settings", deadline);
  }

  private static ConfigResource resource(int broker) {
    return new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(broker));
  }

  private static Set<String> list(Config settings, String name) {
    ConfigEntry entry = settings.get(name);
    return Stream.of((entry == null || entry.value() == null ? "" : entry.value()).split(",", -1))
        .map(String::strip)
        .filter(each -> !each.isEmpty())
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
