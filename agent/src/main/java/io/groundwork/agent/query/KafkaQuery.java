package io.groundwork.agent.query;

import java.util.List;
import java.util.Map;

/**
 * A query to a Kafka cluster, answered by the probe with Kafka's own client, or from ZooKeeper for
 * clusters that keep their metadata there.
 */
public sealed interface KafkaQuery extends NodeQuery, NodeQuery.Probed {

  /**
   * Reads the state of all partitions and brokers. Answered with {@link Answer.Partitions}:
   * partitions are counted on the node, so that the answer is short however many there are.
   * Unreadable data makes the query fail and is never skipped.
   *
   * @param apart brokers that are counted separately
   * @param named topics that are counted separately
   * @param minimums whether to read min.insync.replicas of the topics, too
   * @param names maximum number of topics named for each group
   */
  record Partitions(
      MetadataSource source,
      BrokerSet apart,
      List<String> named,
      boolean minimums,
      int names,
      int timeoutMillis)
      implements KafkaQuery, NodeQuery.ReadOnly {

    public Partitions {
      named = List.copyOf(named);
    }
  }

  /**
   * Reads which partitions are assigned to these brokers. Answered with {@link
   * Answer.AssignedPartitions}. Unreadable data makes the query fail and is never skipped.
   */
  record Assignments(MetadataSource source, BrokerSet on, int timeoutMillis)
      implements KafkaQuery, NodeQuery.ReadOnly {}

  /**
   * Reads the registered brokers and the active controller of a cluster without ZooKeeper. Answered
   * with {@link Answer.Tree}: {@code controller} with its id, and {@code broker/ID} with the
   * address of each broker that is not fenced, as host:port.
   *
   * @param brokers host:port of the brokers, separated by commas
   */
  record Registry(String brokers, int timeoutMillis) implements KafkaQuery, NodeQuery.ReadOnly {}

  /**
   * Reads the controllers of a cluster without ZooKeeper. Answered with {@link Answer.Quorum}.
   *
   * @param controllers host:port of the controllers, separated by commas
   */
  record Quorum(String controllers, int timeoutMillis) implements KafkaQuery, NodeQuery.ReadOnly {}

  /** Reads the same from static voters, which may be older than 3.7, without their endpoints. */
  record StaticQuorum(String controllers, int timeoutMillis)
      implements KafkaQuery, NodeQuery.ReadOnly {}

  /**
   * Reads the voters from a controller's copy of the metadata, which works without a quorum.
   * Answered with {@link Answer.Tree}: host:port by ID/LISTENER.
   *
   * @param directory the controller's data directory on this node
   */
  record StoredVoters(String directory, int timeoutMillis)
      implements KafkaQuery, NodeQuery.ReadOnly {}

  /**
   * Reads the reassignments in progress. Answered with {@link Answer.Tree}, which is empty if there
   * are none.
   *
   * @param brokers host:port of the brokers, separated by commas
   */
  record Reassignments(String brokers, int timeoutMillis)
      implements KafkaQuery, NodeQuery.ReadOnly {
    /** The number of moving partitions. */
    public static final String COUNT = "count";

    /** The first of them, separated by commas. */
    public static final String EXAMPLES = "examples";

    /** The lowest replication throttle of a broker in bytes per second; missing if none is set. */
    public static final String THROTTLE = "throttle";
  }

  /**
   * Reads the consumer groups, and names some of each kind. Answered with {@link ConsumerGroups}.
   */
  record Groups(String brokers, int names, int timeoutMillis)
      implements KafkaQuery, NodeQuery.ReadOnly {}

  /** Reads a group of the classic protocol. Answered with {@link Answer.Members}. */
  record Members(String brokers, String group, int timeoutMillis)
      implements KafkaQuery, NodeQuery.ReadOnly {}

  /**
   * Makes a running controller a voter, as soon as it has caught up. A voter with the same id and
   * another directory id is removed first: its disk was replaced. Answered with the proof as {@link
   * Answer.Text}; nothing changes if the controller is a voter already.
   *
   * @param controllers host:port of the controllers, separated by commas
   * @param id the node id of the new voter
   * @param directory the directory id in its meta.properties
   * @param listener the name of the listener that the controllers use among themselves
   * @param endpoint where the others reach that listener, as host:port. Without a host it is the
   *     canonical name of this machine, as in Kafka's own properties.
   */
  record AddVoter(
      String controllers,
      int id,
      String directory,
      String listener,
      String endpoint,
      int timeoutMillis)
      implements KafkaQuery {}

  /**
   * Removes a controller from the voters. Answered with the proof as {@link Answer.Text}; nothing
   * changes if it is not a voter.
   *
   * @param controllers host:port of the other controllers, separated by commas
   * @param id the node id of the voter
   */
  record RemoveVoter(String controllers, int id, int timeoutMillis) implements KafkaQuery {}

  /**
   * Makes a cluster without ZooKeeper forget a broker that has stopped for good. Otherwise its last
   * version would still limit the features of the cluster. Answered with {@link Answer.Text};
   * nothing changes if the broker is unknown.
   *
   * @param brokers host:port of the other brokers, separated by commas
   */
  record UnregisterBroker(String brokers, int id, int timeoutMillis) implements KafkaQuery {}

  /**
   * Reads the settings of the whole cluster. Answered with {@link Answer.Tree}: the level of each
   * feature by its name, and the values of the dynamic broker defaults by theirs.
   *
   * @param brokers host:port of the brokers, separated by commas
   */
  record ClusterSettings(String brokers, int timeoutMillis)
      implements KafkaQuery, NodeQuery.ReadOnly {}

  /**
   * Reads the values that brokers or controllers have from their files and from the cluster.
   * Answered with {@link Answer.Settings}.
   *
   * @param servers host:port of the brokers, or of the controllers
   * @param nodes the ids of the processes to ask
   */
  record Settings(String servers, boolean isController, List<Integer> nodes, int timeoutMillis)
      implements KafkaQuery, NodeQuery.ReadOnly {}

  /**
   * Reads the log directories that brokers have taken offline. Answered with {@link
   * Answer.OfflineDirectories}.
   *
   * @param servers host:port of the brokers, separated by commas
   * @param brokers the ids of the brokers to ask
   */
  record OfflineDirectories(String servers, List<Integer> brokers, int timeoutMillis)
      implements KafkaQuery, NodeQuery.ReadOnly {}

  /**
   * Changes settings of the whole cluster. Fails if min.insync.replicas of any topic would change
   * with the features. Answered with the proof as {@link Answer.Text}.
   *
   * @param brokers host:port of the brokers, separated by commas
   * @param features levels by the name of the feature
   * @param defaults dynamic broker defaults by name
   */
  record ChangeClusterSettings(
      String brokers, Map<String, String> features, Map<String, String> defaults, int timeoutMillis)
      implements KafkaQuery {}

  /**
   * Creates a topic with replicas on all brokers, waits until all are in sync, produces one message
   * through each broker, consumes it through another, and deletes the topic. Answered with the
   * proof as {@link Answer.Text}.
   *
   * @param brokers host:port by broker id
   * @param replication number of replicas of each partition
   */
  record RoundTrip(Map<String, String> brokers, int replication, int timeoutMillis)
      implements KafkaQuery, NodeQuery.Trial {}

  /**
   * Reads location and size of partitions, and the reassignments in progress. Answered with {@link
   * Answer.Layout}. Fails permanently beyond {@link ClusterLimits#PARTITIONS}.
   *
   * @param brokers host:port by broker id
   * @param topics the topics to read; empty for all
   */
  record Layout(
      Map<String, String> brokers, List<String> topics, Selection selection, int timeoutMillis)
      implements KafkaQuery, NodeQuery.ReadOnly {

    /** Which of the topics' partitions are listed, and count towards the limit. */
    public enum Selection {
      ALL,
      /** Those without a leader, or with a replica that is not in sync. */
      UNHEALTHY
    }

    public Layout(Map<String, String> brokers, List<String> topics, int timeoutMillis) {
      this(brokers, topics, Selection.ALL, timeoutMillis);
    }
  }

  /**
   * Starts the reassignment of partitions, which the Kafka controller then continues by itself.
   * Partitions that no longer exist are skipped. Answered with {@link Answer.Text}.
   *
   * @param brokers host:port by broker id
   */
  record Reassign(Map<String, String> brokers, List<PartitionMove> moves, int timeoutMillis)
      implements KafkaQuery {}

  /**
   * Elects the preferred leaders of moved partitions. Answered with {@link Answer.Text}.
   *
   * @param brokers host:port by broker id
   */
  record ElectLeaders(Map<String, String> brokers, List<PartitionMove> moves, int timeoutMillis)
      implements KafkaQuery {}

  /**
   * Gives brokers the next portion of the partitions that prefer them as leaders: as many as they
   * lead already, at least one. Answered with the proof as {@link Answer.Text} when they lead all
   * of them; until then it fails.
   *
   * @param servers host:port of the brokers, separated by commas
   * @param brokers ids of the brokers that get their partitions back
   */
  record ReturnLeaders(String servers, List<Integer> brokers, int timeoutMillis)
      implements KafkaQuery {
    public ReturnLeaders {
      brokers = List.copyOf(brokers);
    }
  }

  /**
   * Reads the users and rights of a cluster. Answered with {@link Answer.Tree}: "granted" by the
   * text of a right, or by {@link #USER} and a name, unless the user has another password.
   *
   * @param brokers host:port of the brokers, separated by commas
   * @param logins the same for clients with a password
   * @param passwords with which users are logged in
   */
  record Accounts(String brokers, String logins, Map<String, String> passwords, int timeoutMillis)
      implements KafkaQuery, NodeQuery.ReadOnly {
    /** Precedes the name of a user. */
    public static final String USER = "user ";
  }

  /** Compares users and rights with the cluster's record. Answered with {@link AccountReview}. */
  record ReviewAccounts(String brokers, WantedAccounts wanted, int timeoutMillis)
      implements KafkaQuery, NodeQuery.ReadOnly {}

  /**
   * Changes users and rights, and their record. Answered with {@link Answer.Text}.
   *
   * @param passwords of the users to create or change
   */
  record ChangeAccounts(
      String brokers, Map<String, String> passwords, WantedAccounts wanted, int timeoutMillis)
      implements KafkaQuery {}

  /** Removes the ACLs of {@link AccountReview#replaced}. Answered with {@link Answer.Text}. */
  record ClearForNewUsers(String brokers, WantedAccounts wanted, int timeoutMillis)
      implements KafkaQuery {}

  /**
   * Makes a process read its certificates again. Answered with {@link Answer.Text}.
   *
   * @param servers host:port of the brokers, or of the controllers
   * @param node the id of the process
   * @param listeners names of its encrypted listeners, in lower case
   * @param key path of the file with its key and certificate; empty to keep the one in use
   * @param trusted path of the file with the authorities
   */
  record ReloadCertificates(
      String servers,
      boolean isController,
      int node,
      List<String> listeners,
      String key,
      String trusted,
      int timeoutMillis)
      implements KafkaQuery {

    public ReloadCertificates {
      listeners = List.copyOf(listeners);
    }
  }
}
