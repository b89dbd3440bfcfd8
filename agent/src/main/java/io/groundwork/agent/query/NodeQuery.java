package io.groundwork.agent.query;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A question of a gate to a live system. It is sent to a node and answered there, so that the
 * controller needs only SSH.
 *
 * @param <A> the type of its answer
 */
public sealed interface NodeQuery<A extends Answer>
    permits KafkaQuery,
        ReplicaQuery,
        RegistrationQuery,
        ConnectQuery,
        KubernetesQuery,
        PluginScan,
        LoginQuery,
        RebootQuery,
        RecoveryQuery,
        ReinstallQuery,
        MigrationQuery,
        MirrorQuery,
        BackupQuery,
        EtcdQuery,
        QuotaQuery,
        TopicQuery,
        SourceQuery,
        DownloadQuery,
        FormerMembers.Query,
        FormerProcesses.Query,
        FormerQuery,
        NodeQuery.OfHost,
        NodeQuery.ZkTree,
        NodeQuery.ZkRoundTrip,
        NodeQuery.ZkMembers,
        NodeQuery.NfsRoundTrip,
        NfsMountStates.Query,
        PortResults.Query,
        ProcessHealth.Query,
        ProcessWork.Query,
        LogPage.Query,
        ExecResult.Query,
        ToolQuery,
        DamagedFiles.Query,
        ServiceQuery,
        NodeQuery.Confirm,
        NodeQuery.ReadOnly,
        NodeQuery.Trial {

  /** Returns the timeout in milliseconds. */
  int timeoutMillis();

  /** Returns the type argument with which the record implements this interface. */
  @SuppressWarnings("unchecked") // The compiler has checked that the argument is A.
  default Class<A> answerType() {
    Type type = getClass();
    while (type instanceof Class<?> plain) {
      type = plain.getGenericInterfaces()[0];
    }
    return (Class<A>) ((ParameterizedType) type).getActualTypeArguments()[0];
  }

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
  non-sealed interface ReadOnly<A extends Answer> extends NodeQuery<A> {}

  /** Marks queries that test a system by writing something of their own, which is removed again. */
  non-sealed interface Trial<A extends Answer> extends NodeQuery<A> {}

  /** A query that changes nothing, and that the agent answers without the probe. */
  sealed interface OfHost<A extends Answer> extends NodeQuery<A>, ReadOnly<A> {}

  /** Opens a TCP connection from this node. */
  record Connect(String host, int port, int timeoutMillis) implements OfHost<Answer.Text> {}

  /** Begins a TLS connection from this node. */
  record TlsServer(String host, int port, int timeoutMillis)
      implements OfHost<HostAnswer.Certificate> {}

  /**
   * Checks a server's certificate from this node as a client does, without a login. Returns the
   * first expiry in its chain. Fails permanently if it is refused.
   *
   * @param name under which the client knows the server; it is not looked up
   * @param trusted path of the file with the only certificates that the client trusts
   */
  record TlsClient(String host, int port, String name, String trusted, int timeoutMillis)
      implements OfHost<Answer.Text> {}

  /**
   * Sends ZooKeeper's four-letter word {@code srvr}. Returns its reply.
   *
   * @param isEncrypted whether the connection is encrypted, with the certificate of this node
   */
  record Srvr(String host, int port, boolean isEncrypted, int timeoutMillis)
      implements OfHost<Answer.Text> {}

  /** Requests a page without a login. Returns the status code. */
  record HttpStatus(String host, int port, String path, int timeoutMillis)
      implements OfHost<Answer.Numeric> {}

  /**
   * Reads a metric from a Prometheus endpoint, {@code http://HOST:PORT/metrics}. Returns its first
   * line.
   */
  record Metric(String host, int port, String name, int timeoutMillis)
      implements OfHost<Answer.Text> {}

  /**
   * Reads znodes and their descendants down to a depth, in one session.
   *
   * @param connect ZooKeeper connect string without a chroot; each address follows {@link
   *     EnsembleIdentity#ENCRYPTED} if its connections are encrypted
   */
  record ZkTree(String connect, List<String> roots, int depth, int timeoutMillis)
      implements NodeQuery<ClusterAnswer.Znodes>, Probed, ReadOnly<ClusterAnswer.Znodes> {}

  /**
   * Writes a znode through each member, reads it through every other member, and deletes it.
   *
   * @param members host:port of the client port of each member, in the same format
   */
  record ZkRoundTrip(List<String> members, int timeoutMillis)
      implements NodeQuery<Answer.Text>, Probed, Trial<Answer.Text> {}

  /**
   * Adds one member to a ZooKeeper ensemble with dynamic reconfiguration, or removes one. Answered
   * when the ensemble itself reports this list. Fails permanently if the lists differ by more than
   * one member.
   *
   * @param connect host:port of the client port of a member
   * @param members the wanted members in ZooKeeper's format: {@code
   *     server.1=10.0.0.1:2888:3888:participant;2181}
   * @param secret path of the file with the secret of that member's super user
   */
  record ZkMembers(String connect, List<String> members, String secret, int timeoutMillis)
      implements NodeQuery<Answer.Text>, Probed {
    public ZkMembers {
      members = List.copyOf(members);
    }
  }

  /**
   * Mounts an NFS export in a temporary directory, writes and reads a file as root and as another
   * user, deletes both files, and unmounts, all within the timeout.
   *
   * @param server address of the server
   * @param path the exported path
   * @param version of NFS; null for the highest that both know
   * @param uid uid of the other user
   * @param gid gid of the other user
   * @param writes whether to write files; otherwise the directory is only entered
   */
  record NfsRoundTrip(
      String server,
      String path,
      @Nullable Integer version,
      int uid,
      int gid,
      boolean writes,
      int timeoutMillis)
      implements NodeQuery<HostAnswer.NfsAccess>, Trial<HostAnswer.NfsAccess> {}

  /**
   * Returns whether a guarded change, which the node would revert by itself, waits for its
   * confirmation.
   *
   * @param guard name of the guard
   */
  record Guarded(String guard, int timeoutMillis) implements OfHost<HostAnswer.Guard> {}

  /** Confirms a guarded change. Fails permanently if the node has reverted the change already. */
  record Confirm(String guard, int timeoutMillis) implements NodeQuery<HostAnswer.Guard> {}

  /** Returns the pid of a unit's main process; 0 if none runs. */
  record MainProcess(String unit, int timeoutMillis) implements OfHost<Answer.Numeric> {}

  /** Lists directories. */
  record Names(List<String> directories, int timeoutMillis) implements OfHost<HostAnswer.Listings> {
    public Names {
      directories = List.copyOf(directories);
    }
  }

  /**
   * Looks for Java classes in jars and directories.
   *
   * @param classPath jars, directories of classes, and directories of jars followed by a star
   */
  record Classes(List<String> classPath, List<String> classes, int timeoutMillis)
      implements OfHost<HostAnswer.Classes> {
    public Classes {
      classPath = List.copyOf(classPath);
      classes = List.copyOf(classes);
    }
  }

  /**
   * Finds the subdirectories of a directory that have no complete copy in other directories. A
   * file's copy has its name and size, and is not older.
   */
  record Uncopied(String from, List<String> to, int timeoutMillis)
      implements OfHost<HostAnswer.Uncopied> {
    public Uncopied {
      to = List.copyOf(to);
    }
  }

  /**
   * Measures the file systems of directories with df. Directories that do not exist are left out.
   */
  record DiskUsage(List<String> directories, int timeoutMillis) implements OfHost<Answer.Disks> {
    public DiskUsage {
      directories = List.copyOf(directories);
    }
  }

  /** Measures the replicas in log directories that Kafka is about to delete. */
  record DeletedReplicas(List<String> directories, int timeoutMillis)
      implements OfHost<Answer.Sizes> {}

  /** Measures, by topic, the segments in log directories that lie beyond these limits. */
  record ExpiredBytes(
      List<String> directories, Map<String, RetentionLimit> limits, int timeoutMillis)
      implements OfHost<Answer.Sizes> {}

  /** Reads where these partitions end in a broker's log directories, whether it runs or not. */
  record ReplicaEnds(List<String> directories, List<String> partitions, int timeoutMillis)
      implements OfHost<HostAnswer.ReplicaEnds> {}

  /** Reads the topic ids that these log directories have. */
  record TopicIds(List<String> directories, int timeoutMillis)
      implements OfHost<HostAnswer.TopicIds> {}

  /**
   * Finds the replicas in log directories that Kafka has marked as stray.
   *
   * @param idle those of the directories whose other replicas are listed, too
   */
  record UnservedReplicas(List<String> directories, List<String> idle, int timeoutMillis)
      implements OfHost<HostAnswer.UnservedReplicas> {}

  /** Reads a service's configuration file. The text may hold secrets. */
  record ConfigurationText(String path, int timeoutMillis) implements OfHost<Answer.Text> {}

  /**
   * Finds the files that give kernel settings another value after Groundwork's own files were read.
   *
   * @param settings the wanted values by their keys
   */
  record SysctlOverrides(Map<String, String> settings, int timeoutMillis)
      implements OfHost<HostAnswer.SysctlOverrides> {}

  /** Returns what a program prints that changes nothing. Fails unless its exit code is 0. */
  record Output(List<String> command, int timeoutMillis) implements OfHost<Answer.Text> {}

  /** Reads whom firewalld admits to TCP ports at one of this node's addresses. */
  record AdmittedSources(String address, List<Integer> ports, int timeoutMillis)
      implements OfHost<HostAnswer.AdmittedSources> {}

  /** Returns the activity of the main process of a unit. */
  record UnitWork(String unit, int timeoutMillis) implements OfHost<HostAnswer.UnitActivity> {}

  /** Reads the clock of the node. Returns milliseconds since the epoch. */
  record Clock(int timeoutMillis) implements OfHost<Answer.Numeric> {}

  /** Returns three lines: the directories of this agent and of its probe, and its locale. */
  record OwnPrograms(int timeoutMillis) implements OfHost<Answer.Text> {}

  /** Returns how many times longer work takes on this node for lack of processor time; mostly 1. */
  record Slowness(int timeoutMillis) implements OfHost<Answer.Numeric> {}

  /**
   * Runs a user's command that changes nothing. Returns its exit code; 127 if the program does not
   * exist, as in a shell.
   */
  record ExitCode(List<String> command, int timeoutMillis) implements OfHost<Answer.Numeric> {
    public ExitCode {
      command = List.copyOf(command);
    }
  }

  /**
   * Runs the preflight of kubeadm, or checks the expectations if kubeadm is not installed. Returns
   * a first line that says which of the two was used, then lines in the format of kubeadm, {@code
   * [ERROR NumCPU]: the number of ...} or {@code [WARNING ...]: ...}, one for each finding.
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
      implements OfHost<Answer.Text> {

    public KubeadmPreflight {
      ignored = List.copyOf(ignored);
      expectations = List.copyOf(expectations);
    }
  }
}
