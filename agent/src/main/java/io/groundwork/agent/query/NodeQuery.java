package io.groundwork.agent.query;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A question of a gate to a live system. It is sent to a node and answered there, so that the
 * controller needs only SSH.
 */
public sealed interface NodeQuery
    permits KafkaQuery,
        ReplicaQuery,
        ConnectQuery,
        KubernetesQuery,
        PluginScan,
        LoginQuery,
        RebootQuery,
        MigrationQuery,
        MirrorQuery,
        QuotaQuery,
        TopicQuery,
        SourceQuery,
        DownloadQuery,
        FormerMembers.Query,
        FormerProcesses.Query,
        FormerQuery,
        NodeQuery.Connect,
        NodeQuery.TlsServer,
        NodeQuery.TlsClient,
        NodeQuery.Srvr,
        NodeQuery.Metric,
        NodeQuery.HttpStatus,
        NodeQuery.ZkTree,
        NodeQuery.ZkRoundTrip,
        NodeQuery.ZkMembers,
        NodeQuery.NfsRoundTrip,
        NfsMountStates.Query,
        NodeQuery.Guarded,
        NodeQuery.Confirm,
        NodeQuery.MainProcess,
        NodeQuery.Names,
        NodeQuery.Classes,
        NodeQuery.DiskUsage,
        NodeQuery.DeletedReplicas,
        NodeQuery.TopicIds,
        NodeQuery.ConfigurationText,
        NodeQuery.SysctlOverrides,
        NodeQuery.Uncopied,
        NodeQuery.UnitWork,
        NodeQuery.Clock,
        NodeQuery.ExitCode,
        NodeQuery.KubeadmPreflight,
        NodeQuery.ReadOnly,
        NodeQuery.Trial {

  /** Returns the timeout in milliseconds. */
  int timeoutMillis();

  /**
   * Returns whether the query needs the ZooKeeper and Kafka clients of the probe, and not only a
   * socket.
   */
  default boolean needsProbe() {
    return this instanceof Probed;
  }

  /** Marks queries that the probe answers with the original ZooKeeper and Kafka clients. */
  interface Probed {}

  /** Marks queries that change nothing, so that planning code may send them. */
  non-sealed interface ReadOnly extends NodeQuery {}

  /** Marks queries that test a system by writing something of their own, which is removed again. */
  non-sealed interface Trial extends NodeQuery {}

  /** Opens a TCP connection from this node. Answered with an empty {@link Answer.Text}. */
  record Connect(String host, int port, int timeoutMillis) implements NodeQuery, ReadOnly {}

  /**
   * Begins a TLS connection from this node. Answered with {@link Answer.Tree}: the SHA-256 of the
   * server's certificate, that of its whole chain, and the names of the authorities that it
   * accepts, separated by semicolons.
   */
  record TlsServer(String host, int port, int timeoutMillis) implements NodeQuery, ReadOnly {
    public static final String CERTIFICATE = "certificate";
    public static final String CHAIN = "chain";
    public static final String AUTHORITIES = "authorities";
  }

  /**
   * Checks a server's certificate from this node as a client does, without a login. Answered with
   * the first expiry in its chain as {@link Answer.Text}. Fails permanently if it is refused.
   *
   * @param name under which the client knows the server; it is not looked up
   * @param trusted path of the file with the only certificates that the client trusts
   */
  record TlsClient(String host, int port, String name, String trusted, int timeoutMillis)
      implements NodeQuery, ReadOnly {}

  /**
   * Sends ZooKeeper's four-letter word {@code srvr}. Answered with its reply as {@link
   * Answer.Text}.
   *
   * @param isEncrypted whether the connection is encrypted, with the certificate of this node
   */
  record Srvr(String host, int port, boolean isEncrypted, int timeoutMillis)
      implements NodeQuery, ReadOnly {}

  /** Requests a page without a login. Answered with the status code as {@link Answer.Text}. */
  record HttpStatus(String host, int port, String path, int timeoutMillis)
      implements NodeQuery, ReadOnly {}

  /**
   * Reads a metric from a Prometheus endpoint, {@code http://HOST:PORT/metrics}. Answered with its
   * first line as {@link Answer.Text}.
   */
  record Metric(String host, int port, String name, int timeoutMillis)
      implements NodeQuery, ReadOnly {}

  /**
   * Reads znodes and their descendants down to a depth, in one session. Answered with {@link
   * Answer.Tree}, without roots that do not exist.
   *
   * @param connect ZooKeeper connect string without a chroot; each address follows {@link
   *     EnsembleIdentity#ENCRYPTED} if its connections are encrypted
   */
  record ZkTree(String connect, List<String> roots, int depth, int timeoutMillis)
      implements NodeQuery, Probed, ReadOnly {}

  /**
   * Writes a znode through each member, reads it through every other member, and deletes it.
   * Answered with the proof as {@link Answer.Text}.
   *
   * @param members host:port of the client port of each member, in the same format
   */
  record ZkRoundTrip(List<String> members, int timeoutMillis) implements NodeQuery, Probed, Trial {}

  /**
   * Adds one member to a ZooKeeper ensemble with dynamic reconfiguration, or removes one. Answered
   * with the proof as {@link Answer.Text} when the ensemble itself reports this list. Fails
   * permanently if the lists differ by more than one member.
   *
   * @param connect host:port of the client port of a member
   * @param members the wanted members in ZooKeeper's format: {@code
   *     server.1=10.0.0.1:2888:3888:participant;2181}
   * @param secret path of the file with the secret of that member's super user
   */
  record ZkMembers(String connect, List<String> members, String secret, int timeoutMillis)
      implements NodeQuery, Probed {
    public ZkMembers {
      members = List.copyOf(members);
    }
  }

  /**
   * Mounts an NFS export in a temporary directory, writes and reads a file as root and as another
   * user, deletes both files, and unmounts, all within the timeout. Answered with {@link
   * Answer.Tree}: {@code type} (nfs or nfs4), and if files are written {@code root} and {@code
   * user}, each with the uid that owns the file, or the reason why it could not be created.
   *
   * @param server address of the server
   * @param path the exported path
   * @param version of NFS; null for the highest that both know
   * @param uid uid of the other user
   * @param gid gid of the other user
   * @param writes whether to write files; otherwise the directory is only listed
   */
  record NfsRoundTrip(
      String server,
      String path,
      @Nullable Integer version,
      int uid,
      int gid,
      boolean writes,
      int timeoutMillis)
      implements NodeQuery, Trial {}

  /**
   * Returns whether a guarded change, which the node would revert by itself, waits for its
   * confirmation. Answered with {@link Answer.Text}.
   *
   * @param guard name of the guard
   */
  record Guarded(String guard, int timeoutMillis) implements NodeQuery, ReadOnly {}

  /**
   * Confirms a guarded change. Answered with {@link Answer.Text}. Fails permanently if the node has
   * reverted the change already.
   */
  record Confirm(String guard, int timeoutMillis) implements NodeQuery {}

  /**
   * Returns the main process of a unit. Answered with its pid as {@link Answer.Text}; 0 if none
   * runs.
   */
  record MainProcess(String unit, int timeoutMillis) implements NodeQuery, ReadOnly {}

  /**
   * Lists directories. Answered with {@link Answer.Tree}: the names in each directory, one per
   * line, by its path. Directories that do not exist are left out.
   */
  record Names(List<String> directories, int timeoutMillis) implements NodeQuery, ReadOnly {
    public Names {
      directories = List.copyOf(directories);
    }
  }

  /**
   * Looks for Java classes. Answered with {@link Answer.Tree}: the jars that have a class, one per
   * line, by its name; classes that no jar has are left out. Answered with {@link Answer.Text} if a
   * directory of the class path does not exist yet.
   *
   * @param classPath jars, directories of classes, and directories of jars followed by a star
   */
  record Classes(List<String> classPath, List<String> classes, int timeoutMillis)
      implements NodeQuery, ReadOnly {
    public Classes {
      classPath = List.copyOf(classPath);
      classes = List.copyOf(classes);
    }
  }

  /**
   * Finds the subdirectories of a directory that have no complete copy in other directories. A
   * file's copy has its name and size, and is not older. Answered with {@link Answer.Tree}: the
   * first file without a copy, by the name of its subdirectory; empty if the directory is missing.
   */
  record Uncopied(String from, List<String> to, int timeoutMillis) implements NodeQuery, ReadOnly {
    public Uncopied {
      to = List.copyOf(to);
    }
  }

  /**
   * Measures the file systems of directories with df. Answered with {@link Answer.Disks}.
   * Directories that do not exist are left out.
   */
  record DiskUsage(List<String> directories, int timeoutMillis) implements NodeQuery, ReadOnly {
    public DiskUsage {
      directories = List.copyOf(directories);
    }
  }

  /**
   * Measures the replicas in log directories that Kafka is about to delete. Answered with {@link
   * Answer.Sizes}.
   */
  record DeletedReplicas(List<String> directories, int timeoutMillis)
      implements NodeQuery, ReadOnly {}

  /** Answered with {@link Answer.Tree}: the ids in these log directories by topic, with blanks. */
  record TopicIds(List<String> directories, int timeoutMillis) implements NodeQuery, ReadOnly {}

  /**
   * Reads a service's configuration file. Answered with {@link Answer.Text}, which may hold
   * secrets.
   */
  record ConfigurationText(String path, int timeoutMillis) implements NodeQuery, ReadOnly {}

  /**
   * Finds the files that give kernel settings another value after Groundwork's own files were read.
   * Answered with {@link Answer.Tree}: {@code FILE sets VALUE} by the key.
   *
   * @param settings the wanted values by their keys
   */
  record SysctlOverrides(Map<String, String> settings, int timeoutMillis)
      implements NodeQuery, ReadOnly {}

  /**
   * Returns the activity of the main process of a unit. Answered with {@link Answer.Tree}: {@code
   * active} and {@code sub} from systemd, {@code pid} (0 if none runs), without a process {@code
   * seconds}, the time since the unit's state changed (left out if unknown), and for a running
   * process {@code bytes}, the number of bytes read and written so far (left out if the kernel does
   * not count them), and {@code words}, its last lines in the journal.
   */
  record UnitWork(String unit, int timeoutMillis) implements NodeQuery, ReadOnly {}

  /**
   * Reads the clock of the node. Answered with {@link Answer.Text}: milliseconds since the epoch.
   */
  record Clock(int timeoutMillis) implements NodeQuery, ReadOnly {}

  /**
   * Runs a user's command that changes nothing. Answered with its exit code as {@link Answer.Text};
   * 127 if the program does not exist, as in a shell.
   */
  record ExitCode(List<String> command, int timeoutMillis) implements NodeQuery, ReadOnly {
    public ExitCode {
      command = List.copyOf(command);
    }
  }

  /**
   * Runs the preflight of kubeadm, or checks the expectations if kubeadm is not installed. Answered
   * with {@link Answer.Text}: a first line that says which of the two was used, then lines in the
   * format of kubeadm, {@code [ERROR NumCPU]: the number of ...} or {@code [WARNING ...]: ...}, one
   * for each finding.
   *
   * @param join whether the node joins a cluster instead of creating one
   * @param config the complete configuration file for kubeadm, without secrets
   * @param ignored checks whose errors kubeadm should report as warnings
   */
  record KubeadmPreflight(
      boolean join,
      String config,
      List<String> ignored,
      List<NodeRequirement> expectations,
      int timeoutMillis)
      implements NodeQuery, ReadOnly {

    public KubeadmPreflight {
      ignored = List.copyOf(ignored);
      expectations = List.copyOf(expectations);
    }
  }
}
