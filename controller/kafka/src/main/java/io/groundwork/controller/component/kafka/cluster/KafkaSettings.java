package io.groundwork.controller.component.kafka.cluster;

import static io.groundwork.inventory.OnChange.Effect.DEPENDS;
import static io.groundwork.inventory.OnChange.Effect.NO_RESTART;
import static io.groundwork.inventory.OnChange.Effect.REFUSED;
import static io.groundwork.inventory.OnChange.Effect.RESTART;

import io.groundwork.controller.component.DownloadPlace;
import io.groundwork.controller.component.shared.service.LogSettings;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.inventory.OnChange;
import io.groundwork.inventory.Setting;
import io.groundwork.inventory.value.Heap;
import io.groundwork.inventory.value.Version;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The settings of Kafka in the inventory. */
public record KafkaSettings(
    @Setting(doc = "Kafka release, 3.5 to 3.9 or 4.0 to 4.4; from 2.4 if adopted.", required = true)
        @OnChange(
            value = RESTART,
            of = {"kafka-controller", "kafka"},
            note =
                "Refused: a release that is too old for the data, and Kafka 4 before the migration has ended.",
            see = "docs/guides/upgrades.md")
        Version version,
    @Setting(doc = "Apache's binary tarball: a path, or a file: or https: URL.", required = true)
        @OnChange(
            value = RESTART,
            of = {"kafka-controller", "kafka"},
            note = "Only if the content differs.",
            see = "docs/guides/inventory.md#archives-and-their-digests")
        String archive,
    @Setting(doc = "SHA-512 of the tarball, in hex.") @Nullable String sha512,
    @Setting(doc = "SHA-256 of the tarball, in hex.") @Nullable String sha256,
    @Setting(doc = DownloadPlace.DOC, value = "here") DownloadPlace download,
    @Setting(doc = "Java heap size, with the unit k, m or g.", value = "1g")
        @OnChange(
            value = RESTART,
            of = "kafka",
            note =
                "Refused if the machine cannot hold it, or if it is no larger than log.cleaner.dedupe.buffer.size (128 MiB).")
        Heap heap,
    @Setting(doc = "Additional JVM options, for example [-Xss1m].", value = "[]")
        @OnChange(
            value = RESTART,
            of = "kafka",
            note = "An option that Java does not know stops the run at the first member.")
        List<String> jvmOptions,
    @Setting(doc = LogSettings.DOC, value = "{}") LogSettings logging,
    @Setting(doc = "Port for clients and other brokers.", value = "9092")
        @OnChange(
            value = RESTART,
            of = "kafka",
            note = "Clients need the new port before they connect again.",
            see = "docs/guides/changes.md#change-addresses-and-ports")
        int port,
    @Setting(
            doc =
                "Where the brokers' own ports listen: on the host's address, or on all interfaces, including localhost.",
            value = "address",
            elsewhere = {"listen", "listen_address", "bind_address"},
            unsupported = {"0.0.0.0: write all", "localhost: write all, which includes it"})
        @OnChange(
            value = RESTART,
            of = "kafka",
            note = "Brokers advertise the host's address either way.",
            see = "docs/guides/kafka.md#listen-on-localhost-and-other-interfaces")
        Bind bind,
    @Setting(
            doc =
                "Further listeners, for clients in other networks, by name: {office: {port: 9097,"
                    + " network: 203.0.113.0/24}}.",
            value = "{}")
        @OnChange(
            value = RESTART,
            of = "kafka",
            note = "Clients of a removed or changed listener lose their connection.",
            see = "docs/guides/security.md#clients-from-another-network")
        Map<String, ListenerSettings> listeners,
    @Setting(doc = "Directories for the partitions.", value = "[/var/lib/kafka]")
        @OnChange(
            value = RESTART,
            of = "kafka",
            note =
                "The replicas of a dropped directory move first. Refused: too little room, a partition in two directories, and an only replica that cannot be moved.",
            see = "docs/guides/disks.md#add-drop-or-replace-a-log-directory")
        List<String> logDirs,
    @Setting(
            doc =
                "Path in ZooKeeper for the state of the Kafka cluster. Kafka 3 only. Default:"
                    + " /kafka.")
        @OnChange(
            value = DEPENDS,
            note =
                "Refused, unless the brokers are stopped and ZooKeeper has their cluster at the new path.")
        @Nullable String chroot,
    @Setting(
            doc =
                "Where the cluster keeps its metadata; migrating is the stage between the two others. Default: zookeeper for Kafka 3, kraft (KRaft controllers) for Kafka 4.")
        @OnChange(
            value = DEPENDS,
            note =
                "Kafka 3.9.2 migrates, with several restarts, from zookeeper to migrating and back, and from there to kraft for good. Other changes are refused. An adopted cluster can have kraft from 3.3 on.",
            see = "docs/guides/migration.md")
        @Nullable Metadata metadata,
    @Setting(
            doc =
                "Release whose features are switched on, such as 4.2. Kafka 4 only. Default: that of the"
                    + " installed version for a new cluster, else as it is.")
        @OnChange(
            value = NO_RESTART,
            note =
                "Raising them cannot be taken back. Lowering them from 4.3 or later is refused, since metadata could be lost.",
            see = "docs/guides/upgrades.md#irreversible-steps")
        @Nullable Version features,
    @Setting(
            doc =
                "Rack or zone of the machine. Replicas of a partition are placed in different"
                    + " racks.")
        @OnChange(
            value = RESTART,
            of = "kafka",
            note = "Replicas stay where they are until you run rebalance.")
        @Nullable String rack,
    @Setting(
            doc =
                "What restarts or reboots at once: one broker, or the brokers of a rack as far as their replicas allow it.",
            value = "broker")
        @OnChange(
            value = NO_RESTART,
            note = "It counts from this run on.",
            see = "docs/guides/restart.md#restart-a-whole-rack-at-once")
        Restart restart,
    @Setting(doc = "Additional lines of server.properties, by name.", value = "{}")
        @OnChange(
            value = RESTART,
            of = {"kafka-controller", "kafka"},
            note =
                "Controllers restart only for those that they inherit. Kafka deletes the messages that a lower retention or another log.cleanup.policy no longer keeps: plan and install count them in a warning, and refuse if you only deleted a line. Other edits that cost data need accept. Also refused: invalid values, names that are settings of their own, and a metadata.log.dir without the metadata. A new cluster of three or more brokers gets default.replication.factor=3 and min.insync.replicas=2; an existing one keeps its values unless you set others.",
            see = "docs/guides/topics.md#deletions-by-a-lower-default")
        Map<String, String> properties,
    @Setting(
            doc = "Jars for the class path of brokers and controllers, such as metrics reporters.",
            value = "[]")
        @OnChange(
            value = RESTART,
            of = {"kafka-controller", "kafka"},
            see = "docs/guides/kafka.md#add-a-plug-in")
        List<PluginSettings> plugins,
    @Setting(
            doc =
                "Topics by name: {orders: {partitions: 12, replicas: 3, retention: 7d}}. What is not listed stays as it is.",
            value = "{}")
        @OnChange(
            value = NO_RESTART,
            note = "Changed in the running cluster. Removed: it stays as it is.",
            see = "docs/guides/topics.md#effects-of-a-change")
        Map<String, TopicSettings> topics,
    @Setting(
            doc =
                "Topics that may be offline while one of their brokers is down: topics with no more"
                    + " replicas than min.insync.replicas, including internal ones.",
            value = "[]")
        @OnChange(
            value = NO_RESTART,
            note = "It never accepts a loss.",
            see = "docs/guides/changes.md#topics-without-a-spare-replica")
        List<String> unprotected,
    @Setting(
            doc =
                "Edits of properties whose loss is accepted, as the plan names them:"
                    + " [offsets.retention.minutes/1440].",
            value = "[]")
        @OnChange(
            value = NO_RESTART,
            note = "Allows the edit that it names, once.",
            see = "docs/guides/kafka.md#edits-that-cost-data")
        List<String> accept,
    @Setting(
            doc =
                "Whether another installation made the cluster, so that install may take over its brokers and controllers. adopt writes this.",
            value = "false")
        @OnChange(
            value = DEPENDS,
            note =
                "Set to true, it lets install take members over. Keep it in the file afterwards.",
            see = "docs/guides/adopt.md")
        boolean adopted,
    @Setting(
            doc =
                "Whether the broker is a controller, too, in the same process. Adopted clusters only.",
            value = "false")
        @OnChange(value = REFUSED, see = "docs/guides/adopted.md#adopted-kraft-clusters")
        boolean combined,
    @Setting(
            doc = "Broker id, 0 or more. Default: the id on the broker's disks.",
            hostOnly = true,
            numberedFrom = 0,
            min = 0)
        @OnChange(value = REFUSED, note = "Also with new directories.")
        @Nullable Integer id)
    implements LogSettings.LoggedService {

  public static final String RACK = "broker.rack";

  /** Where a cluster keeps its metadata. */
  public enum Metadata {
    ZOOKEEPER,
    MIGRATING,
    KRAFT
  }

  /** Where a broker's own ports listen. */
  public enum Bind {
    ADDRESS,
    ALL
  }

  /** What restarts at once. */
  public enum Restart {
    BROKER,
    RACK
  }

  /** Returns the rack, which can also be set as a property. */
  public @Nullable String rackOrProperty() {
    return rack == null ? properties.get(RACK) : rack;
  }

  /** Returns the stage that the inventory asks for. */
  public MetadataStage stage() {
    if (isKafka4() || metadata == Metadata.KRAFT) {
      return MetadataStage.KRAFT;
    }
    return metadata == Metadata.MIGRATING ? MetadataStage.MIGRATING : MetadataStage.ZOOKEEPER;
  }

  /** Checks whether the release is one without ZooKeeper mode. */
  public boolean isKafka4() {
    return isKafka4(version);
  }

  /** Checks the same for any version. */
  public static boolean isKafka4(Version version) {
    return version.number(0) >= 4;
  }

  /** Checks whether the broker creates a topic that a client asks for. */
  public boolean createsTopics() {
    return !properties
        .getOrDefault("auto.create.topics.enable", "true")
        .strip()
        .equalsIgnoreCase("false");
  }

  /** Returns why this cluster cannot run its version, or null. */
  public @Nullable Violation unsupported() {
    return adopted && !isKafka4() ? unsupportedIfAdopted(version) : unsupported(version);
  }

  /** Returns why a cluster of this version cannot be taken over, or null. */
  public static @Nullable Violation unsupportedIfAdopted(Version version) {
    if (!version.atLeast("2.4")) {
      return new Violation(
          "version " + version + " is too old to be taken over",
          "first upgrade the brokers by hand to a release from 2.4 to 3.4, and ZooKeeper to 3.5 or later");
    }
    boolean isOld = version.number(0) == 2 ? version.number(1) <= 8 : !version.atLeast("3.5");
    return isOld ? null : unsupported(version);
  }

  /** Returns why a version cannot be installed, or null. */
  public static @Nullable Violation unsupported(Version version) {
    boolean known =
        isKafka4(version)
            ? KafkaFeatures.levels(version) != null
            : version.number(0) == 3 && version.number(1) >= 5 && version.number(1) <= 9;
    return known
        ? null
        : new Violation(
            "version " + version + " is not supported",
            "expected a version from 3.5 to 3.9, or one of " + KafkaFeatures.releases());
  }

  /** Returns the path of the cluster in ZooKeeper; empty for the root. */
  public String zookeeperPath() {
    String path = chroot == null ? "/kafka" : chroot;
    return path.equals("/") ? "" : path;
  }
}
