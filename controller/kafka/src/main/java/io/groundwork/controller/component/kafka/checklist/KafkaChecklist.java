package io.groundwork.controller.component.kafka.checklist;

import com.google.auto.service.AutoService;
import io.groundwork.controller.report.Check;
import io.groundwork.controller.report.Checklist;
import io.groundwork.controller.report.StatusKind;

/** The checks of Kafka's brokers and controllers. */
@AutoService(Checklist.class)
public final class KafkaChecklist implements Checklist {
  public static final Check DATA_OUTDATED =
      Check.of("data-outdated", "warning: a log directory is older than the crash of its machine")
          .reportedBy("commands that find a stopped broker");
  public static final Check KAFKA_ADDRESS =
      Check.of(
          "kafka-address",
          "all running brokers were started with addresses that their machines no longer have");
  public static final Check KAFKA_CHROOT =
      Check.of(
          "kafka-chroot", "the brokers would look for their cluster at another path in ZooKeeper");
  public static final Check KAFKA_CLUSTER =
      Check.of("kafka-cluster", "the data on disk belongs to another cluster");
  public static final Check KAFKA_CONTROLLER_ADDRESS =
      Check.of(
              "kafka-controller-address",
              "so many controllers change their address that none could become active")
          .reportedBy("`plan`, `install`");
  public static final Check KAFKA_CONTROLLER_ID =
      Check.of(
          "kafka-controller-id",
          "the controller's id on disk contradicts the inventory, or another member has it");
  public static final Check KAFKA_CONTROLLER_MEMBERS =
      Check.of(
              "kafka-controller-members",
              "the cluster has a controller that was deleted from the inventory without `remove`")
          .reportedBy("`plan`, `install`");
  public static final Check KAFKA_CONTROLLER_MOVE =
      Check.of(
              "kafka-controller-move",
              "a running controller gets another `data_dir` in a run that restarts other controllers, too")
          .reportedBy("`plan`, `install`");
  public static final Check KAFKA_CONTROLLER_RESTART =
      Check.of(
              "kafka-controller-restart",
              "warning: the controllers would have no quorum during their restarts")
          .reportedBy("`plan`, `install`, `restart`, `reboot`");
  public static final Check KAFKA_ENSEMBLE =
      Check.of(
          "kafka-ensemble",
          "the brokers would lose ZooKeeper, or look for their cluster in another ensemble");
  public static final Check KAFKA_FEATURES =
      Check.of(
              "kafka-features",
              "the cluster's features [forbid a lower version or lower features](docs/guides/upgrades.md#irreversible-steps)")
          .reportedBy("`plan`, `install`");
  public static final Check KAFKA_ID =
      Check.of(
          "kafka-id",
          "the broker's id on disk contradicts the inventory, or another broker has it");
  public static final Check KAFKA_MEMBERS =
      Check.of(
              "kafka-members",
              "the cluster has a broker that was deleted from the inventory without `remove`")
          .reportedBy("`plan`, `install`; a warning in `verify` and `status`");
  public static final Check KAFKA_METADATA =
      Check.of(
          "kafka-metadata",
          "the cluster cannot reach the inventory's `metadata` or version from where it stands: see [migration](docs/guides/migration.md#refusals)");
  public static final Check KAFKA_PROPERTY_EFFECT =
      Check.of(
              "kafka-property-effect",
              "warning: an [edit of the brokers' properties](docs/guides/kafka.md#edits-that-cost-data) has no effect. An error if it contradicts the partitions of `__remote_log_metadata`")
          .reportedBy("`plan`, `install`, `rebuild`, `remove`");
  public static final Check KAFKA_PROPERTY_LOSS =
      Check.of(
              "kafka-property-loss",
              "an [edit of the brokers' properties](docs/guides/kafka.md#edits-that-cost-data) costs data, or can later")
          .reportedBy("`plan`, `install`, `rebuild`, `remove`");
  public static final Check KAFKA_QUORUM =
      Check.of(
          "kafka-quorum",
          "the first installation was interrupted, and the inventory now has other controllers than those it began with (error); a controller's machine cannot be reached (warning)");
  public static final Check KAFKA_RESTART =
      Check.of(
              "kafka-restart",
              "a topic would be [unavailable during the restarts](docs/guides/changes.md#topics-without-a-spare-replica) of the brokers")
          .reportedBy("`plan`, `install`, `restart`, `reboot`");
  public static final Check KAFKA_STORED =
      Check.of(
          "kafka-stored",
          "the new release of Kafka rejects or drops [a setting that the cluster stores](docs/guides/upgrades.md#settings-that-the-cluster-stores)");
  public static final Check KAFKA_VERSION =
      Check.of("kafka-version", "the running cluster cannot change to this version or protocol");
  public static final Check LISTENERS =
      Check.of(
          "listeners",
          "a listener is duplicate, advertises an unreachable address, or is for other brokers but not advertised; [your certificate](docs/guides/certificates.md) lacks its address. Warning: `kafka.bind: all` opens a port without login on a further public address");
  public static final Check LOG_DIRS =
      Check.of(
              "log-dirs",
              "Kafka's log directory contains foreign files; a foreign directory, or a `.lock` held by another process, stops the broker")
          .withKind(StatusKind.UNUSABLE_DISK);
  public static final Check LOG_DIR_OFFLINE =
      Check.of("log-dir-offline", "a broker has taken a log directory offline")
          .reportedBy("`install`, `start`, `restart`, `verify`, `status`")
          .withKind(StatusKind.OFFLINE_DIRECTORY);
  public static final Check PARTITIONS_LOST =
      Check.of(
              "partitions-lost",
              "[a recovery](docs/runbooks/runbook-quorum.md#refusals-of-recover) loses partitions, and `--lose` must name their topics")
          .reportedBy("`recover`");
  public static final Check RECOVERY =
      Check.of(
              "recovery",
              "the surviving copies allow [no recovery](docs/runbooks/runbook-quorum.md#refusals-of-recover)")
          .reportedBy("`recover`");
  public static final Check VALUES_IN_FORCE =
      Check.of(
              "values-in-force",
              "a broker or controller uses [another value than the inventory's](docs/reference/status.md#values-in-force)")
          .reportedBy("`plan`, `install`, `start`, `restart`, `verify`, `status`");
  public static final Check ZOOKEEPER_IN_USE =
      Check.of(
              "zookeeper-in-use",
              "warning: a migrated cluster no longer needs ZooKeeper, but something else may use it")
          .reportedBy("`plan`, `install`");

  @Override
  public String title() {
    return "Kafka's brokers and controllers";
  }
}
