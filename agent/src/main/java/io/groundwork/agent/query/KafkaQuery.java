package io.groundwork.agent.query;

import java.util.List;
import java.util.Map;

/**
 * A query to a Kafka cluster, answered by the probe with Kafka's own client, or from ZooKeeper for
 * clusters that keep their metadata there.
 */
public sealed interface KafkaQuery<A extends Answer> extends NodeQuery<A>, NodeQuery.Probed {

  /**
   * Reads the state of all partitions and brokers. Partitions are counted on the node, so that the
   * answer is short however many there are. Unreadable data makes the query fail and is never
   * skipped.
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
      implements KafkaQuery<Answer.Partitions>, ReadOnly<Answer.Partitions> {

    public Partitions {
      named = List.copyOf(named);
    }
  }

  /**
   * Reads which partitions are assigned to these brokers. Unreadable data makes the query fail and
   * is never skipped.
   */
  record Assignments(MetadataSource source, BrokerSet on, int timeoutMillis)
      implements KafkaQuery<Answer.AssignedPartitions>, ReadOnly<Answer.AssignedPartitions> {}

  /**
   * Reads the registered brokers and the active controller of a KRaft cluster.
   *
   * @param brokers host:port of the brokers, separated by commas
   */
  record Registry(String brokers, int timeoutMillis)
      implements KafkaQuery<ClusterAnswer.Registry>, ReadOnly<ClusterAnswer.Registry> {}

  /**
   * Reads the controllers of a KRaft cluster.
   *
   * @param controllers host:port of the controllers, separated by commas
   */
  record Quorum(String controllers, int timeoutMillis)
      implements KafkaQuery<Answer.Quorum>, ReadOnly<Answer.Quorum> {}

  /** Reads the same from static voters, which may be older than 3.7, without their endpoints. */
  record StaticQuorum(String controllers, int timeoutMillis)
      implements KafkaQuery<Answer.Quorum>, ReadOnly<Answer.Quorum> {}

  /**
   * Reads the voters from a controller's copy of the metadata, which works without a quorum.
   *
   * @param directory the controller's data directory on this node
   */
  record StoredVoters(String directory, int timeoutMillis)
      implements KafkaQuery<ClusterAnswer.Voters>, ReadOnly<ClusterAnswer.Voters> {}

  /**
   * Reads the topics and their ids from the metadata log in a controller's or broker's directory.
   */
  record StoredTopics(String directory, int timeoutMillis)
      implements KafkaQuery<ClusterAnswer.StoredTopics>, ReadOnly<ClusterAnswer.StoredTopics> {}

  /**
   * Reads the reassignments in progress.
   *
   * @param brokers host:port of the brokers, separated by commas
   */
  record Reassignments(String brokers, int timeoutMillis)
      implements KafkaQuery<ClusterAnswer.Reassignments>, ReadOnly<ClusterAnswer.Reassignments> {}

  /**
   * Sets log levels until the process ends.
   *
   * @param levels each for a logger and those below it; the root has the empty name
   */
  record SetLogLevels(
      String servers, boolean isController, int node, Map<String, String> levels, int timeoutMillis)
      implements KafkaQuery<Answer.Text> {}

  /** Reads the consumer groups, and names some of each kind. */
  record Groups(String brokers, int names, int timeoutMillis)
      implements KafkaQuery<ConsumerGroups>, ReadOnly<ConsumerGroups> {}

  /** Reads a group of the classic protocol. */
  record Members(String brokers, String group, int timeoutMillis)
      implements KafkaQuery<Answer.Members>, ReadOnly<Answer.Members> {}

  /**
   * Makes a running controller a voter, as soon as it has caught up. A voter with the same id and
   * another directory id is removed first: its disk was replaced. Nothing changes if the controller
   * is a voter already.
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
      implements KafkaQuery<Answer.Text> {}

  /**
   * Removes a controller from the voters. Nothing changes if it is not a voter.
   *
   * @param controllers host:port of the other controllers, separated by commas
   * @param id the node id of the voter
   */
  record RemoveVoter(String controllers, int id, int timeoutMillis)
      implements KafkaQuery<Answer.Text> {}

  /**
   * Makes a KRaft cluster forget a broker that has stopped for good. Otherwise its last version
   * would still limit the features of the cluster. Nothing changes if the broker is unknown.
   *
   * @param brokers host:port of the other brokers, separated by commas
   */
  record UnregisterBroker(String brokers, int id, int timeoutMillis)
      implements KafkaQuery<Answer.Text> {}

  /**
   * Reads the settings of the whole cluster.
   *
   * @param brokers host:port of the brokers, separated by commas
   */
  record ClusterSettings(String brokers, int timeoutMillis)
      implements KafkaQuery<ClusterAnswer.Settings>, ReadOnly<ClusterAnswer.Settings> {}

  /**
   * Reads the values that brokers or controllers have from their files and from the cluster.
   *
   * @param servers host:port of the brokers, or of the controllers
   * @param nodes the ids of the processes to ask
   */
  record Settings(String servers, boolean isController, List<Integer> nodes, int timeoutMillis)
      implements KafkaQuery<Answer.Settings>, ReadOnly<Answer.Settings> {}

  /**
   * Reads the value that a setting has for topics, also if they inherit it.
   *
   * @param servers host:port of the brokers, or of the controllers
   */
  record TopicValues(
      String servers, boolean isController, List<String> topics, String setting, int timeoutMillis)
      implements KafkaQuery<ClusterAnswer.TopicValues>, ReadOnly<ClusterAnswer.TopicValues> {}

  /**
   * Reads the log directories that brokers have taken offline.
   *
   * @param servers host:port of the brokers, separated by commas
   * @param brokers the ids of the brokers to ask
   */
  record OfflineDirectories(String servers, List<Integer> brokers, int timeoutMillis)
      implements KafkaQuery<Answer.OfflineDirectories>, ReadOnly<Answer.OfflineDirectories> {}

  /**
   * Changes settings of the whole cluster. Fails if min.insync.replicas of any topic would change
   * with the features.
   *
   * @param brokers host:port of the brokers, separated by commas
   * @param features levels by the name of the feature
   * @param defaults dynamic broker defaults by name
   */
  record ChangeClusterSettings(
      String brokers, Map<String, String> features, Map<String, String> defaults, int timeoutMillis)
      implements KafkaQuery<Answer.Text> {}

  /**
   * Creates a topic with replicas on all brokers, waits until all are in sync, produces one message
   * through each broker, consumes it through another, and deletes the topic.
   *
   * @param brokers host:port by broker id
   * @param replication number of replicas of each partition
   */
  record RoundTrip(Map<String, String> brokers, int replication, int timeoutMillis)
      implements KafkaQuery<Answer.Text>, Trial<Answer.Text> {
    public static final String TOPIC_PREFIX = "__groundwork_probe_";
  }

  /**
   * Reads location and size of partitions, and the reassignments in progress. Fails permanently
   * beyond {@link ClusterLimits#PARTITIONS}.
   *
   * @param brokers host:port by broker id
   * @param topics the topics to read; empty for all
   */
  record Layout(
      Map<String, String> brokers, List<String> topics, Selection selection, int timeoutMillis)
      implements KafkaQuery<Answer.Layout>, ReadOnly<Answer.Layout> {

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
   * Partitions that no longer exist are skipped.
   *
   * @param brokers host:port by broker id
   */
  record Reassign(Map<String, String> brokers, List<PartitionMove> moves, int timeoutMillis)
      implements KafkaQuery<Answer.Text> {}

  /**
   * Elects the preferred leaders of moved partitions.
   *
   * @param brokers host:port by broker id
   */
  record ElectLeaders(Map<String, String> brokers, List<PartitionMove> moves, int timeoutMillis)
      implements KafkaQuery<Answer.Text> {}

  /**
   * Lets the first running replica of each partition lead, if it has no leader: an unclean
   * election.
   *
   * @param brokers host:port by broker id
   */
  record ElectSurvivors(Map<String, String> brokers, List<PartitionMove> moves, int timeoutMillis)
      implements KafkaQuery<Answer.Text> {}

  /**
   * Gives brokers the next portion of the partitions that prefer them as leaders: as many as they
   * lead already, at least one. Answered when they lead all of them; until then it fails.
   *
   * @param servers host:port of the brokers, separated by commas
   * @param brokers ids of the brokers that get their partitions back
   */
  record ReturnLeaders(String servers, List<Integer> brokers, int timeoutMillis)
      implements KafkaQuery<Answer.Text> {
    public ReturnLeaders {
      brokers = List.copyOf(brokers);
    }
  }

  /**
   * Reads the users and ACLs of a cluster.
   *
   * @param brokers host:port of the brokers, separated by commas
   * @param logins the same for clients with a password
   * @param passwords with which users are logged in
   */
  record Accounts(String brokers, String logins, Map<String, String> passwords, int timeoutMillis)
      implements KafkaQuery<ClusterAnswer.Accounts>, ReadOnly<ClusterAnswer.Accounts> {
    /** Precedes the name of a user. */
    public static final String USER = "user ";
  }

  /** Compares users and ACLs with the cluster's record. */
  record ReviewAccounts(String brokers, WantedAccounts wanted, int timeoutMillis)
      implements KafkaQuery<AccountReview>, ReadOnly<AccountReview> {}

  /**
   * Changes users and ACLs, and their record.
   *
   * @param passwords of the users to create or change
   */
  record ChangeAccounts(
      String brokers,
      Map<String, String> passwords,
      List<SaslMechanism> mechanisms,
      WantedAccounts wanted,
      int timeoutMillis)
      implements KafkaQuery<Answer.Text> {}

  /** Removes the ACLs of {@link AccountReview#replaced}. */
  record ClearForNewUsers(String brokers, WantedAccounts wanted, int timeoutMillis)
      implements KafkaQuery<Answer.Text> {}

  /**
   * Makes a process read its certificates again.
   *
   * @param servers host:port of the brokers, or of the controllers
   * @param node the id of the process
   * @param listeners names of its encrypted listeners, in lower case
   * @param key path of the file with its key and certificate; empty to keep the one in use
   * @param trusted path of the file with the CAs
   */
  record ReloadCertificates(
      String servers,
      boolean isController,
      int node,
      List<String> listeners,
      String key,
      String trusted,
      int timeoutMillis)
      implements KafkaQuery<Answer.Text> {

    public ReloadCertificates {
      listeners = List.copyOf(listeners);
    }
  }
}
