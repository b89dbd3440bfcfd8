package io.groundwork.agent.query;

import io.groundwork.agent.error.SystemError;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What a node sends back for a {@link NodeQuery}. Callers get it as a {@link QueryResult}. */
public sealed interface Answer
    permits TopicAnswer,
        ConnectAnswer,
        Answer.Text,
        Answer.Numeric,
        HostAnswer,
        ClusterAnswer,
        Answer.Partitions,
        Answer.AssignedPartitions,
        Answer.Layout,
        Answer.Quorum,
        Answer.Members,
        Answer.Settings,
        Answer.OfflineDirectories,
        Answer.Throttled,
        Answer.Sizes,
        Answer.Disks,
        Answer.Failure,
        Answer.Quotas,
        MigrationAnswer,
        AccountReview,
        ConsumerGroups,
        MirrorAnswer,
        BackupAnswer,
        EtcdAnswer,
        NfsMountStates,
        PortResults,
        ProcessHealth,
        ProcessWork,
        LogPage,
        ExecResult,
        ToolAnswer,
        DamagedFiles,
        RecoveryAnswer,
        FormerMembers,
        FormerProcesses,
        ArchiveAnswer,
        LogDirectories {

  /** Text from the live system, or the proof of a change. */
  record Text(String text) implements Answer {}

  /**
   * The members of a group; none if Kafka does not know it.
   *
   * @param clientsById the client id of each member, by the id that it got when it joined
   */
  record Members(boolean isRebalancing, Map<String, String> clientsById) implements Answer {}

  /** A number, whose meaning and unit the query names. */
  record Numeric(long value) implements Answer {}

  /**
   * The state of Kafka's partitions.
   *
   * @param registeredBrokers ids of the registered brokers
   * @param controller id of the active controller; -1 if there is none
   * @param assignedBrokers ids of all brokers that are assigned a replica of any partition
   * @param counts all partitions, grouped by their health
   */
  record Partitions(
      List<Integer> registeredBrokers,
      int controller,
      List<Integer> assignedBrokers,
      List<PartitionCount> counts)
      implements Answer {}

  /**
   * The partitions that are assigned to some of the brokers.
   *
   * @param registeredBrokers ids of all registered brokers
   * @param lastLeaders by offline partition, the broker that Kafka 4 elects once no replica is
   *     eligible
   */
  record AssignedPartitions(
      List<Integer> registeredBrokers,
      List<PartitionReplicas> partitions,
      Map<String, Integer> lastLeaders)
      implements Answer {
    public AssignedPartitions(List<Integer> registeredBrokers, List<PartitionReplicas> partitions) {
      this(registeredBrokers, partitions, Map.of());
    }
  }

  /**
   * The location of Kafka's partitions.
   *
   * @param brokers ids of the running brokers
   */
  record Layout(List<Integer> brokers, List<PartitionLayout> partitions) implements Answer {}

  /**
   * The controllers of a Kafka cluster without ZooKeeper.
   *
   * @param leader id of the active controller; -1 if there is none
   * @param voters the controllers that elect the active one
   * @param observers the other nodes that read the metadata: brokers, and controllers that have not
   *     joined yet
   * @param highWatermark the end of the committed metadata; -1 if it is unknown
   */
  record Quorum(
      int leader, List<QuorumMember> voters, List<QuorumMember> observers, long highWatermark)
      implements Answer {
    public Quorum(int leader, List<QuorumMember> voters, List<QuorumMember> observers) {
      this(leader, voters, observers, -1);
    }

    /** Checks whether a process without a vote reads the metadata under this id now. */
    public boolean isFollowedBy(int id) {
      return observers.stream().anyMatch(each -> each.id() == id && each.isFollowing());
    }
  }

  /**
   * The values that Kafka processes report, without Kafka's defaults.
   *
   * @param failures why a process did not answer, by its id; permanent if it denies the access
   */
  record Settings(Map<Integer, List<Setting>> byNode, Map<Integer, Failure> failures)
      implements Answer {}

  /**
   * A value of a Kafka property.
   *
   * @param value null if Kafka hides it
   */
  record Setting(String name, @Nullable String value, Source source) {
    /** Where a value comes from. The first one takes precedence. */
    public enum Source {
      /** Stored in the cluster for this process. */
      NODE,
      /** Stored in the cluster for all processes. */
      CLUSTER,
      /** Given to the process at its start. */
      START
    }
  }

  /**
   * The log directories that brokers no longer use, after an I/O error.
   *
   * @param failures why a broker did not answer, by its id; permanent if it denies the access
   */
  record OfflineDirectories(Map<Integer, List<String>> byBroker, Map<Integer, Failure> failures)
      implements Answer {}

  /** The quotas of Kafka's users. */
  record Quotas(List<QuotaQuery.Quota> quotas) implements Answer {}

  /** The ids of brokers and the names of topics that have a throttle. */
  record Throttled(List<Integer> brokers, List<String> topics) implements Answer {}

  /** Bytes by the path of a directory, or by topic. */
  record Sizes(Map<String, Long> bytes) implements Answer {}

  /** The file systems of directories. */
  record Disks(List<Disk> disks) implements Answer {}

  /**
   * The file system of a directory, as df shows it.
   *
   * @param used bytes in use
   * @param free bytes that users other than root can still write
   * @param inodes their total number; 0 if the file system has no fixed number
   */
  record Disk(
      String directory,
      String mountPoint,
      long used,
      long free,
      long inodes,
      long freeInodes,
      boolean isWritable) {}

  /**
   * The query failed.
   *
   * @param permanent whether a retry cannot succeed
   */
  record Failure(String reason, boolean permanent, SystemError error) implements Answer {
    public Failure(String reason, boolean permanent) {
      this(reason, permanent, SystemError.OTHER);
    }
  }

  /**
   * A node that reads the metadata of a Kafka cluster without ZooKeeper.
   *
   * @param directory the id of the directory with its copy of the metadata
   * @param endpoint address of a voter as host:port; empty if unknown
   * @param millisBehind how long ago it had the newest metadata; -1 if unknown
   */
  record QuorumMember(int id, String directory, String endpoint, long millisBehind) {
    private static final long CAUGHT_UP_MILLIS = 3000;

    /** Checks whether it has just had the newest metadata. Kafka lists stopped ones for minutes. */
    public boolean isFollowing() {
      return millisBehind >= 0 && millisBehind <= CAUGHT_UP_MILLIS;
    }
  }

  /**
   * The number of Kafka partitions with the same health.
   *
   * @param partitionCount number of partitions
   * @param topicCount number of their topics
   * @param topicNames the first of these topics, by name
   * @param examples the first of these partitions, by topic and number
   */
  record PartitionCount(
      PartitionHealth partitionHealth,
      int partitionCount,
      int topicCount,
      List<String> topicNames,
      List<PartitionReplicas> examples) {}

  /**
   * A Kafka partition as described in ZooKeeper.
   *
   * @param replicas ids of the assigned brokers
   * @param inSync ids of the brokers in sync; empty if unknown yet
   */
  record PartitionReplicas(String topic, int number, List<Integer> replicas, List<Integer> inSync) {

    @Override
    public String toString() {
      return topic + "-" + number;
    }
  }

  /**
   * The properties of a partition that matter for gates, and nothing else, so that thousands of
   * partitions have the same value. Some brokers are counted separately: those that will be removed
   * or are already gone.
   *
   * @param replicas number of assigned replicas
   * @param remainingReplicas number of these replicas without those on separately counted brokers
   * @param inSync number of brokers in sync
   * @param remainingInSync number of brokers in sync without the separately counted ones
   * @param isFullyInSync whether all replicas are in sync
   * @param isRemainderInSync whether all replicas are in sync, ignoring separately counted brokers
   * @param isExcludedBrokerInSync whether a registered broker that is counted separately is in sync
   * @param isOffline whether no registered broker is in sync, so that there is no leader
   * @param minimum min.insync.replicas of the topic; 0 if it has none
   * @param isTopicNamed whether the query names the topic
   */
  record PartitionHealth(
      int replicas,
      int remainingReplicas,
      int inSync,
      int remainingInSync,
      boolean isFullyInSync,
      boolean isRemainderInSync,
      boolean isExcludedBrokerInSync,
      boolean isOffline,
      int minimum,
      boolean isTopicNamed) {

    static PartitionHealth of(
        PartitionReplicas partition,
        KafkaQuery.Partitions query,
        List<Integer> registered,
        int own) {
      BrokerSet apart = query.apart();
      List<Integer> replicas = partition.replicas();
      List<Integer> inSync = partition.inSync();
      return new PartitionHealth(
          replicas.size(),
          (int) replicas.stream().filter(id -> !apart.contains(id)).count(),
          inSync.size(),
          (int) inSync.stream().filter(id -> !apart.contains(id)).count(),
          inSync.containsAll(replicas),
          replicas.stream().allMatch(id -> apart.contains(id) || inSync.contains(id)),
          inSync.stream().anyMatch(id -> apart.contains(id) && registered.contains(id)),
          inSync.stream().noneMatch(registered::contains),
          own,
          query.named().contains(partition.topic()));
    }

    /** Returns whether a replica is assigned to a separately counted broker. */
    public boolean hasExcludedReplica() {
      return remainingReplicas < replicas;
    }
  }

  /**
   * A Kafka partition as its brokers report it.
   *
   * @param leader id of the leader; -1 if there is none
   * @param replicas ids of the brokers that have a replica or are about to get one, the preferred
   *     leader first
   * @param inSync ids of the brokers in sync
   * @param adding the replicas that a reassignment in progress adds
   * @param removing the replicas that it removes
   * @param bytes size of each replica on disk, in the order of the replicas; 0 if unknown
   */
  record PartitionLayout(
      String topic,
      int number,
      int leader,
      List<Integer> replicas,
      List<Integer> inSync,
      List<Integer> adding,
      List<Integer> removing,
      List<Long> bytes) {

    /** Returns whether a reassignment is in progress. */
    public boolean isMoving() {
      return !adding.isEmpty() || !removing.isEmpty();
    }

    /** Returns the ids of the brokers with a replica after the reassignment in progress. */
    public List<Integer> target() {
      return replicas.stream().filter(id -> !removing.contains(id)).toList();
    }

    /** Returns the size of the largest replica in bytes, which is what a new replica must copy. */
    public long largestReplicaBytes() {
      return bytes.stream().mapToLong(Long::longValue).max().orElse(0);
    }

    /**
     * Returns the bytes that the replica of a broker still must copy; 0 if it is in sync or does
     * not exist.
     */
    public long remainingBytes(int broker) {
      int at = replicas.indexOf(broker);
      return at < 0 || inSync.contains(broker)
          ? 0
          : Math.max(0, largestReplicaBytes() - bytes.get(at));
    }

    @Override
    public String toString() {
      return topic + "-" + number;
    }
  }
}
