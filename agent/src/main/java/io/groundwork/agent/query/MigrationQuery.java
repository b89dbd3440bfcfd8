package io.groundwork.agent.query;

import java.util.List;

/**
 * A query about a Kafka cluster on its way between ZooKeeper and controllers. Those to ZooKeeper
 * have a session of their own, so that none is left when ZooKeeper's clients are counted.
 */
public sealed interface MigrationQuery<A extends Answer> extends NodeQuery<A>, NodeQuery.Probed {

  /** How far a migration is, according to the controllers. */
  enum State {
    /** The cluster began without ZooKeeper. */
    NONE,
    /** The metadata are copied, and changes are written to ZooKeeper, too. */
    COPIED,
    /** The controllers wait for the brokers, or are copying. */
    WAITING,
    /** ZooKeeper is no longer written. */
    FINISHED
  }

  /**
   * Reads the metadata log of a controller, which need not run.
   *
   * @param directory the controller's data directory on this node
   */
  record Log(String directory, int timeoutMillis)
      implements MigrationQuery<MigrationAnswer.LogState>, ReadOnly<MigrationAnswer.LogState> {}

  /**
   * Reads what ZooKeeper has of the migration.
   *
   * @param connect in the format of {@link NodeQuery.ZkTree}
   */
  record Znodes(String connect, String chroot, int timeoutMillis)
      implements MigrationQuery<MigrationAnswer.ZooKeeperProgress>,
          ReadOnly<MigrationAnswer.ZooKeeperProgress> {}

  /**
   * Lists the znodes that do not belong to a Kafka cluster. Returns their paths, separated by
   * commas. Fails permanently if the ensemble does not have the cluster.
   */
  record OtherZnodes(String connect, String clusterId, int timeoutMillis)
      implements MigrationQuery<Answer.Text>, ReadOnly<Answer.Text> {}

  /**
   * Has the brokers elect another controller, if this broker is theirs. Answered when another one
   * has the role; until then it fails.
   */
  record MoveController(String connect, String chroot, int broker, int timeoutMillis)
      implements MigrationQuery<Answer.Text> {}

  /**
   * Keeps the controllers from copying the metadata, until {@link ReleaseCopy} on the same node or
   * the end of the run.
   */
  record HoldCopy(String connect, String chroot, int timeoutMillis)
      implements MigrationQuery<Answer.Text> {
    /**
     * The controllers wait for every id that is listed here. Brokers look this one up without its
     * leading zero, find nothing, and ignore it.
     */
    public static final String ZNODE = "/brokers/ids/02147483647";
  }

  /** Ends a {@link HoldCopy}, if there is one. */
  record ReleaseCopy(int timeoutMillis) implements MigrationQuery<Answer.Text> {}

  /**
   * Raises the partition epochs in ZooKeeper to those in the log of a stopped controller. Nothing
   * changes if a broker is the controller.
   *
   * @param directory the controller's data directory on this node
   */
  record RaiseEpochs(String directory, String connect, String chroot, int timeoutMillis)
      implements MigrationQuery<Answer.Text> {}

  /**
   * Lets the brokers elect a controller among themselves again, after the controllers have stopped.
   * Nothing changes if they have one.
   */
  record ReturnController(String connect, String chroot, int timeoutMillis)
      implements MigrationQuery<Answer.Text> {}

  /**
   * Reads what must come across besides topics and offsets: the brokers' settings, quotas, users
   * and rights. Returns the value of each by a description that begins with its kind.
   *
   * @param brokers host:port of the brokers, separated by commas
   */
  record Contents(String brokers, int timeoutMillis)
      implements MigrationQuery<MigrationAnswer.Contents>, ReadOnly<MigrationAnswer.Contents> {
    /** The value is the id, followed by the replicas of each partition. */
    public static final String TOPIC = "topic ";

    public static final String SETTING = "setting ";
    public static final String QUOTA = "quota ";
    public static final String USER = "user ";
    public static final String RIGHT = "right ";

    /** The value is the shortest time in minutes for which a broker keeps unused offsets. */
    public static final String OFFSET_RETENTION = "offsets.retention.minutes";
  }

  /** Lists the topics and groups, which are then read in pages. */
  record ListNames(String brokers, int timeoutMillis)
      implements MigrationQuery<MigrationAnswer.Names>, ReadOnly<MigrationAnswer.Names> {}

  /**
   * Reads a page of topics with their own settings. Returns them like {@link Contents}, without the
   * topics that do not exist.
   */
  record Topics(String brokers, List<String> names, int timeoutMillis)
      implements MigrationQuery<MigrationAnswer.Contents>, ReadOnly<MigrationAnswer.Contents> {}

  /**
   * Asks the coordinators of groups for their offsets. Returns as many of the first groups as fill
   * a page, at least one.
   *
   * @param partitions the number of the cluster's partitions, which bounds a group's offsets
   */
  record Offsets(String brokers, List<String> groups, int partitions, int timeoutMillis)
      implements MigrationQuery<MigrationAnswer.OffsetPage>, ReadOnly<MigrationAnswer.OffsetPage> {}
}
