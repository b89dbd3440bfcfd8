package io.groundwork.controller.lab;

/**
 * The tags that say where a lab test runs. A class names its suite; a test that also has {@link
 * #MAIN_JOB} or {@link #CI} runs there instead.
 */
public final class Suite {
  /** Runs in {@code mvn verify}. */
  static final String MAIN_JOB = "main-job";

  /** Runs in {@code .ci/run}: the tests that best guard against lost data and broken upgrades. */
  static final String CI = "ci";

  /** Faults during a change, and starts that fail. */
  static final String FAULTS = "faults";

  /** First installations that are killed or interrupted. */
  static final String INTERRUPTIONS = "interruptions";

  /** Rolling restarts and upgrades. */
  static final String CHANGES = "changes";

  /** What status and verify say about failed disks, networks and processes, and about groups. */
  static final String HEALTH = "health";

  /** Rounds of reboots. */
  static final String REBOOTS = "reboots";

  /** A new operating system under a running cluster. */
  static final String REINSTALL = "reinstall";

  /** Edits of the inventory of a running cluster, and the values in force. */
  static final String SETTINGS = "settings";

  /** Members that join, leave or are rebuilt. */
  static final String SCALING = "scaling";

  /** Damaged clusters, which are repaired by following the advice. */
  static final String REPAIRS = "repairs";

  /** The worst day: lost quorums, lost replicas, backups and their restore. */
  static final String RECOVERY = "recovery";

  /** Topics, quotas, and what Connect owns in Kafka. */
  static final String TOPICS = "topics";

  /** Replicas that move: another number of them, dropped directories, dead and uneven disks. */
  static final String MOVES = "moves";

  /** Encryption, accounts and keys. */
  static final String SECURITY = "security";

  /** Certificates, logins and secrets that a company has already. */
  static final String LOGINS = "logins";

  /** Kafka Connect, its plug-ins and connectors. */
  static final String CONNECT = "connect";

  /** A standby cluster, and the fail-over to it. */
  static final String MIRROR = "mirror";

  /** Standbys of several brokers, and sources of Kafka 2 and 3. */
  static final String STANDBY = "standby";

  /** The page that shows the clusters, in a browser. */
  static final String CONSOLE = "console";

  /** Alerts in Prometheus, the console in Firefox, and disks that die. */
  static final String MONITORING = "monitoring";

  /** What is particular to ZooKeeper, and to Kafka 3 with it. */
  static final String ZOOKEEPER = "zookeeper";

  /** From ZooKeeper to Kafka 4, and the way back. */
  static final String MIGRATION = "migration";

  /** Clusters that were made by hand: taking over, and handing back. */
  static final String ADOPTION = "adoption";

  /** Further clusters that were made by hand. */
  static final String LAYOUTS = "layouts";

  /** The oldest clusters that can be taken over, and their way to Kafka 4. */
  static final String KAFKA_2 = "kafka-2";

  /** Clusters without ZooKeeper that were made by hand. */
  static final String ADOPTED_KRAFT = "adopted-kraft";

  /** Checks, packages, firewalls, reports and reset. */
  static final String HOSTS = "hosts";

  /** Other C libraries and Debian releases, the packed release, and ways to log in. */
  public static final String PLATFORMS = "platforms";

  /** Clusters that the last two releases installed. */
  static final String RELEASE = "release";

  /** Clusters that the releases before them installed. */
  static final String OLDER_RELEASES = "older-releases";

  /** A new user's first commands, on stock and hardened hosts of the rpm family. */
  static final String STOCK = "stock";

  /** Kubernetes and what runs on it. */
  static final String KUBERNETES = "kubernetes";

  /** An upgrade of Kubernetes, and the renewal of its certificates. */
  static final String KUBERNETES_UPGRADE = "kubernetes-upgrade";

  /** From vagrant up to a verified cluster, with machines that come and go. */
  static final String VAGRANT = "vagrant";

  /** New operating systems under Kubernetes and under an NFS server. */
  static final String REINSTALL_ROLES = "reinstall-roles";

  /** Virtual machines with their own kernel. */
  static final String MACHINES = "machines";

  private Suite() {}
}
