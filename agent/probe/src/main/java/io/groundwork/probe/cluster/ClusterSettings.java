package io.groundwork.probe.cluster;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.probe.client.AdminFutures;
import io.groundwork.probe.client.AdminPages;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.QueryDeadline;
import io.groundwork.probe.topics.KafkaLayouts;
import io.groundwork.probe.topics.TopicMinimums;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.FeatureUpdate.UpgradeType;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/** Reads and changes the features and the dynamic defaults of a Kafka cluster. */
public final class ClusterSettings {
  private static final ConfigResource DEFAULTS = new ConfigResource(ConfigResource.Type.BROKER, "");

  private static final String METADATA = "metadata.version";

  /** The level from which the metadata record the brokers' directories: 3.7-IV2. */
  private static final short WITH_DIRECTORIES = 17;

  private static final long PAUSE_MILLIS = 200;

  private final Admin admin;
  private final QueryDeadline deadline;

  public ClusterSettings(Admin admin, QueryDeadline deadline) {
    this.admin = admin;
    this.deadline = deadline;
  }

  /** Returns the levels of the features, and the dynamic defaults that are set, by name. */
  public ClusterAnswer.Settings read() throws UnansweredException, InterruptedException {
    Map<String, String> settings = new TreeMap<>();
    features().forEach((name, level) -> settings.put(name, level.toString()));
    for (Config config :
        AdminFutures.get(
                admin.describeConfigs(List.of(DEFAULTS)).all(),
                "reading the cluster's defaults",
                deadline)
            .values()) {
      for (ConfigEntry each : config.entries()) {
        if (each.source() == ConfigEntry.ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG
            && each.value() != null) {
          settings.put(each.name(), each.value());
        }
      }
    }
    return new ClusterAnswer.Settings(settings);
  }

  private Map<String, Short> features() throws UnansweredException, InterruptedException {
    Map<String, Short> levels = new TreeMap<>();
    AdminFutures.get(admin.describeFeatures().featureMetadata(), "reading the features", deadline)
        .finalizedFeatures()
        .forEach((name, range) -> levels.put(name, range.maxVersionLevel()));
    return levels;
  }

  /**
   * Sets the defaults first. Raising the features can make Kafka write min.insync.replicas for the
   * whole cluster, taken from the active controller's file, unless there is a default already.
   */
  public Answer.Text change(KafkaQuery.ChangeClusterSettings query)
      throws UnansweredException, InterruptedException {
    if (!query.defaults().isEmpty()) {
      List<AlterConfigOp> operations = new ArrayList<>();
      query
          .defaults()
          .forEach((name, value) ->
              operations.add(
                  new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET)));
      Void unused =
          AdminFutures.get(
              admin.incrementalAlterConfigs(Map.of(DEFAULTS, operations)).all(),
              "setting the cluster's defaults",
              deadline);
    }
    Map<String, FeatureUpdate> updates = updates(query.features());
    if (!updates.isEmpty()) {
      Map<String, Integer> before = minimums();
      changeFeatures(updates);
      requireSame(before, minimums());
    }
    Map<String, String> changed = new TreeMap<>(query.defaults());
    updates.forEach((name, update) -> changed.put(name, "" + update.maxVersionLevel()));
    return new Answer.Text(changed.toString());
  }

  /**
   * A broker that has registered with a controller from before 3.9 could not name the newer
   * features, so Kafka refuses them. It registers again when it restarts, and also when the
   * metadata begin to record its directories; in that case they are raised first.
   */
  private void changeFeatures(Map<String, FeatureUpdate> updates)
      throws UnansweredException, InterruptedException {
    String refusal = refusalAsUnsupported(updates);
    Map<String, FeatureUpdate> others = new HashMap<>(updates);
    FeatureUpdate metadata = others.remove(METADATA);
    if (refusal != null
        && metadata != null
        && !others.isEmpty()
        && features().getOrDefault(METADATA, WITH_DIRECTORIES) < WITH_DIRECTORIES) {
      refusal = refusalAsUnsupported(Map.of(METADATA, metadata));
      if (refusal == null) {
        refusal = refusalAsUnsupported(others);
        while (refusal != null && deadline.remainingMillis() > deadline.totalMillis() / 2) {
          TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
          refusal = refusalAsUnsupported(others);
        }
      }
    }
    if (refusal != null) {
      throw new UnansweredException(
          refusal
              + " If it has the new version already, it has registered with an older controller: run groundwork restart",
          true);
    }
  }

  /** Changes features, and returns null; or why a member does not seem to support one. */
  private @Nullable String refusalAsUnsupported(Map<String, FeatureUpdate> updates)
      throws UnansweredException, InterruptedException {
    try {
      Void unused =
          AdminFutures.get(
              admin.updateFeatures(updates, new UpdateFeaturesOptions()).all(),
              "changing the features",
              deadline);
      return null;
    } catch (UnansweredException e) {
      if (e.reason().contains("not support this feature")) {
        return e.reason();
      }
      throw e;
    }
  }

  /** Returns the changes to features whose level differs. */
  private Map<String, FeatureUpdate> updates(Map<String, String> wanted)
      throws UnansweredException, InterruptedException {
    Map<String, FeatureUpdate> updates = new HashMap<>();
    Map<String, Short> present = wanted.isEmpty() ? Map.of() : features();
    wanted.forEach((name, level) -> {
      short target = Short.parseShort(level);
      short now = present.getOrDefault(name, (short) 0);
      if (target != now) {
        UpgradeType type = target > now ? UpgradeType.UPGRADE : UpgradeType.SAFE_DOWNGRADE;
        updates.put(name, new FeatureUpdate(target, type));
      }
    });
    return updates;
  }

  private Map<String, Integer> minimums() throws UnansweredException, InterruptedException {
    Set<String> topics = new AdminPages(admin, deadline).topicNames();
    return new TopicMinimums(admin, deadline)
        .ofTopics(topics, KafkaLayouts.brokers(admin, deadline));
  }

  private static void requireSame(Map<String, Integer> before, Map<String, Integer> after)
      throws UnansweredException {
    List<String> changed = new ArrayList<>();
    after.forEach((topic, value) -> {
      Integer old = before.get(topic);
      if (old != null && !old.equals(value)) {
        changed.add(topic + " from " + old + " to " + value);
      }
    });
    if (!changed.isEmpty()) {
      throw new UnansweredException(
          "the features were changed, and "
              + TopicMinimums.SETTING
              + " changed with them: "
              + String.join(", ", changed.subList(0, Math.min(5, changed.size())))
              + (changed.size() > 5 ? " ... (" + changed.size() + " topics)" : "")
              + "; set it for these topics, or for the cluster in kafka.properties",
          true);
    }
  }
}
