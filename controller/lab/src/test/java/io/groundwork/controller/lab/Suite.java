package io.groundwork.controller.lab;

/**
 * The tags that say where a lab test runs. A class names its suite; a test that also has {@link
 * #MAIN_JOB} or {@link #CI} runs there instead.
 */
public final class Suite {
  /** Runs in {@code mvn verify}. */
  public static final String MAIN_JOB = "main-job";

  /** Runs in {@code .ci/run}: the tests that best guard against lost data and broken upgrades. */
  public static final String CI = "ci";

  /** Faults during a change, and starts that fail. */
  public static final String FAULTS = "faults";

  /** First installations that are killed or interrupted. */
  public static final String INTERRUPTIONS = "interruptions";

  /** Rolling restarts and upgrades. */
  public static final String CHANGES = "changes";

  /** What status and verify say about failed disks, networks and processes, and about groups. */
  public static final String HEALTH = "health";

  /** Hosts that lack processor time. */
  public static final String SLOW = "slow";

  /** Rounds of reboots. */
  public static final String REBOOTS = "reboots";

  /** A new operating system under a running cluster. */
  public static final String REINSTALL = "reinstall";

  /** Edits of the inventory of a running cluster, and the values in force. */
  public static final String SETTINGS = "settings";

  /** Members that join, leave or are rebuilt. */
  public static final String SCALING = "scaling";

  /** One cluster from the oldest Kafka 4 to the newest, with a history between the releases. */
  public static final String YEARS = "years";

  /** Damaged clusters, which are repaired by following the advice. */
  public static final String REPAIRS = "repairs";

  /** The worst day: lost quorums, lost replicas, backups and their restore. */
  public static final String RECOVERY = "recovery";

  /** Topics, quotas, and what Connect owns in Kafka. */
  public static final String TOPICS = "topics";

  /** Tiered storage, and edits of properties that cost data. */
  public static final String TIERED = "tiered";

  /** Replicas that move: another number of them, dropped directories, dead and uneven disks. */
  public static final String MOVES = "moves";

  /** Encryption, accounts and keys. */
  public static final String SECURITY = "security";

  /** Certificates, logins and secrets that a company has already. */
  public static final String LOGINS = "logins";

  /** Kafka Connect, its plug-ins and connectors. */
  public static final String CONNECT = "connect";

  /** A standby cluster, and the fail-over to it. */
  public static final String MIRROR = "mirror";

  /** Standbys of several brokers, and sources of Kafka 2 and 3. */
  public static final String STANDBY = "standby";

  /** The page that shows the clusters, in a browser. */
  public static final String CONSOLE = "console";

  /** Alerts in Prometheus, the console in Firefox, and disks that die. */
  public static final String MONITORING = "monitoring";

  /** What is particular to ZooKeeper, and to Kafka 3 with it. */
  public static final String ZOOKEEPER = "zookeeper";

  /** From ZooKeeper to Kafka 4, and the way back. */
  public static final String MIGRATION = "migration";

  /** Clusters that were made by hand: taking over, and handing back. */
  public static final String ADOPTION = "adoption";

  /** Further clusters that were made by hand. */
  public static final String LAYOUTS = "layouts";

  /** The oldest clusters that can be taken over, and their way to Kafka 4. */
  public static final String KAFKA_2 = "kafka-2";

  /** Clusters without ZooKeeper that were made by hand. */
  public static final String ADOPTED_KRAFT = "adopted-kraft";

  /** Checks, packages, firewalls, reports and reset. */
  public static final String HOSTS = "hosts";

  /** Other C libraries and Debian releases, the packed release, and ways to log in. */
  public static final String PLATFORMS = "platforms";

  /** Clusters that the last release installed, and Kubernetes and NFS of an older one. */
  public static final String RELEASE = "release";

  /** Repairs and upgrades of clusters that the first and later releases installed. */
  public static final String OLDER_RELEASES = "older-releases";

  /** A new user's first commands, on stock and hardened hosts of the rpm family. */
  public static final String STOCK = "stock";

  /** Kubernetes and what runs on it. */
  public static final String KUBERNETES = "kubernetes";

  /** Three control planes behind a virtual address, with the user's own workload. */
  public static final String CONTROL_PLANES = "control-planes";

  /** Helm charts as entries of manifests. */
  public static final String CHARTS = "charts";

  /** Another containerd on the nodes of a running cluster. */
  public static final String CONTAINER_RUNTIME = "container-runtime";

  /** An upgrade of Kubernetes, and the renewal of its certificates. */
  public static final String KUBERNETES_UPGRADE = "kubernetes-upgrade";

  /** From vagrant up to a verified cluster, with machines that come and go. */
  public static final String VAGRANT = "vagrant";

  /** New operating systems under Kubernetes and under an NFS server. */
  public static final String REINSTALL_ROLES = "reinstall-roles";

  /** Virtual machines with their own kernel. */
  public static final String MACHINES = "machines";

  private Suite() {}
}
