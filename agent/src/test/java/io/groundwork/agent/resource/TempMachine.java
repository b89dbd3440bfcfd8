package io.groundwork.agent.resource;

import io.groundwork.agent.SystemdRelease;
import io.groundwork.agent.TestFiles;
import io.groundwork.agent.data.DataGuard;
import io.groundwork.agent.node.CommandRunner;
import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.node.LiveNode;
import io.groundwork.agent.node.LiveView;
import io.groundwork.agent.node.Node.ArchiveFetcher;
import io.groundwork.agent.node.ProcessSignals.Signal;
import io.groundwork.agent.node.SystemCommands;
import io.groundwork.agent.node.TempNode;
import io.groundwork.agent.query.AccountReview;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.ConnectQuery;
import io.groundwork.agent.query.FormerProcesses;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.MirrorQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.ProcessWork;
import io.groundwork.agent.query.QuotaQuery;
import io.groundwork.agent.query.TopicQuery;
import io.groundwork.agent.resource.kubernetes.FakeKubernetes;
import io.groundwork.agent.resource.viewers.ViewerAccount;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Simulates a machine in a temporary directory on the real file system, with the real useradd
 * (using its prefix option) and a simulated systemd. Programs that it does not know are refused.
 */
public final class TempMachine implements CommandRunner {
  private static final String HUGE_PAGES = "/sys/kernel/mm/transparent_hugepage/enabled";

  private static final String SWAPS = "Filename Type Size Used Priority\n";
  final Path root;
  public final FakeSystemd systemd;
  final FakeFirewalld firewalld = new FakeFirewalld();
  final FakeDisks disks;
  final FakeKubernetes kubernetes;
  final FakeFormerBroker former = new FakeFormerBroker(this);
  ProcessWork work = ProcessWork.NONE;
  final FakeTopics topics = new FakeTopics();
  final Map<String, byte[]> tarballs = new HashMap<>();
  public final List<String> commands = new ArrayList<>();

  /** The results of the steps of a {@link RuntimeChange} that fail. */
  final Map<String, CommandResult> runtimeSteps = new HashMap<>();

  /** Creates a machine with the release of systemd that is harder to satisfy. */
  TempMachine(Path root) throws IOException {
    this(root, SystemdRelease.RED_HAT_219);
  }

  TempMachine(Path root, SystemdRelease release) throws IOException {
    this.root = root;
    this.systemd = new FakeSystemd(root, release);
    this.disks = new FakeDisks(root);
    this.kubernetes = new FakeKubernetes(this);
    put("/etc/passwd", "root:x:0:0:root:/root:/bin/sh\n");
    put("/etc/group", "root:x:0:\nusers:x:100:\n");
    put("/etc/shadow", "root:*:19000:0:99999:7:::\n");
    put("/etc/gshadow", "root:*::\nusers:*::\n");
    put("/etc/login.defs", "SYS_UID_MIN 100\nSYS_UID_MAX 999\nSYS_GID_MIN 100\nSYS_GID_MAX 999\n");
    put("/usr/sbin/nologin", "");
    put("/proc/sys/net/core/somaxconn", "128\n");
    put("/etc/sysctl.d/README", "");
    put("/usr/bin/apt-get", "");
    put("/var/lib/dpkg/status", "Package: base-files\nStatus: install ok installed\n\n");
    put("/etc/apt/sources.list.d/README", "");
    put("/etc/exports.d/README", "");
    put("/usr/bin/firewall-cmd", "");
    put("/sys/fs/selinux/enforce", "0\n");
    put("/etc/selinux/config", "# a comment\nSELINUX=permissive\nSELINUXTYPE=targeted\n");
    put(HUGE_PAGES, "[always] madvise never\n");
    put("/proc/filesystems", "nodev\tproc\n\text4\n");
    put("/proc/self/mounts", "proc /proc proc rw 0 0\n");
    put("/proc/swaps", SWAPS + "/dev/sda2 partition 8388604 0 -2\n");
    put(FakeKubernetes.ROUTES, FakeKubernetes.NO_ROUTES);
    put("/usr/bin/helm", "");
    put("/etc/fstab", "/dev/sda1 / ext4 defaults 0 1\n/dev/sda2 none swap sw 0 0\n");
    put("/usr/lib/systemd/system/zramswap.service", "");
    put("/etc/containerd/config.toml", "disabled_plugins = [\"cri\"]\n");
    Files.createDirectories(root.resolve("etc/systemd/system"));
    Files.createDirectories(root.resolve("run/systemd/system"));
    Files.createDirectories(root.resolve("opt"));
  }

  public void put(String path, String content) throws IOException {
    TestFiles.put(root, path, content);
  }

  public Path at(String path) {
    return root.resolve(path.substring(1));
  }

  /** Where the agent and the probe are. */
  String programs = "/opt/first";

  /** What sudo says about a command. */
  CommandResult sudo = new CommandResult(0, "");

  /** Gives the machine sudo, and the programs of another operator or release. */
  void upload(String directory, String jar) throws IOException {
    programs = directory;
    put(directory + "/agent/groundwork-agent.jar", jar);
    put(directory + "/probe/groundwork-probe.jar", jar);
    put("/etc/sudoers.d/README", "");
  }

  final FakeConnect connect = new FakeConnect();
  final FakeMirrors mirrors = new FakeMirrors();

  /** If set, it answers for Kafka. */
  @Nullable FakeRegistrations registrations;

  final Map<String, String> clusterSettings = new TreeMap<>();

  /** How many of the next reads of the cluster's settings time out. */
  int settingsTimeouts;

  private final Map<String, String> accounts = new TreeMap<>();
  private String certificate = "old";

  /** Whether one of three network threads of Kafka still shows the old certificate. */
  private boolean hasSlowThread;

  private int looks;

  public LiveView view() {
    return TempNode.view(root, this).withQueries(this::change);
  }

  public LiveNode node() {
    ArchiveFetcher fetcher =
        digest -> {
          byte[] tarball = tarballs.get(digest);
          if (tarball == null) {
            throw new IOException("no tarball " + digest);
          }
          return new ByteArrayInputStream(tarball);
        };
    return new TempNode(root, this, this::signal, fetcher, this::change);
  }

  private boolean signal(int pid, Signal signal) {
    commands.add("signal " + signal + " " + pid);
    if (Files.exists(at(ViewerAccount.HOME))) {
      return true;
    }
    try {
      former.end();
      return true;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Simulates an ensemble that accepts the new member list and stores it as ZooKeeper does, and a
   * Kafka cluster that accepts every change.
   */
  private Answer change(NodeQuery<?> query) {
    if (query instanceof NodeQuery.OwnPrograms) {
      return new Answer.Text(programs + "/agent\n" + programs + "/probe\nC.UTF-8");
    }
    if (query instanceof FormerProcesses.Query) {
      return former.processes();
    }
    if (query instanceof ProcessWork.Query asked) {
      return systemd.unit(asked.unit()).pid == work.pid() ? work : ProcessWork.NONE;
    }
    if (query instanceof MirrorQuery<?> mirrorQuery) {
      return mirrors.answer(mirrorQuery);
    }
    if (query instanceof ConnectQuery<?> connectQuery) {
      return connect.answer(connectQuery);
    }
    if (query instanceof TopicQuery || query instanceof QuotaQuery) {
      return topics.answer(query);
    }
    if (query instanceof KubernetesQuery<?> kubernetesQuery) {
      return kubernetes.answer(kubernetesQuery);
    }
    if (registrations != null && query instanceof NodeQuery.Probed) {
      return registrations.answer(query);
    }
    if (query instanceof KafkaQuery.ClusterSettings && settingsTimeouts > 0) {
      settingsTimeouts--;
      return new Answer.Failure("timed out", false);
    }
    try {
      if (query instanceof KafkaQuery.ChangeClusterSettings change) {
        clusterSettings.putAll(change.features());
        clusterSettings.putAll(change.defaults());
      }
      if (query instanceof KafkaQuery.ChangeAccounts change) {
        change.wanted().users().forEach(user -> accounts.put("user " + user, "granted"));
        change.wanted().rights().forEach(right -> accounts.put(right, "granted"));
      }
      if (query instanceof KafkaQuery.ReloadCertificates) {
        certificate = "new";
        hasSlowThread = true;
      }
      if (query instanceof NodeQuery.TlsServer) {
        String shown = hasSlowThread && ++looks % 3 == 0 ? "old" : certificate;
        hasSlowThread &= looks < 10;
        return new HostAnswer.Certificate(shown, "", "CN=lab");
      }
      if (query instanceof KafkaQuery.ReviewAccounts) {
        return new AccountReview(
            true, List.of(), List.of(), List.of(), List.of(), List.of(), List.of());
      }
      if (query instanceof KafkaQuery.Accounts) {
        return new ClusterAnswer.Accounts(Map.copyOf(accounts));
      }
      if (query instanceof KafkaQuery) {
        return query instanceof KafkaQuery.ClusterSettings
            ? new ClusterAnswer.Settings(Map.copyOf(clusterSettings))
            : new Answer.Text("done");
      }
      String list = String.join("\n", ((NodeQuery.ZkMembers) query).members());
      put("/run/zookeeper/zoo.cfg.dynamic.100000002", list);
      put(
          "/run/zookeeper/zoo.cfg",
          "tickTime=2000\ndynamicConfigFile=/run/zookeeper/zoo.cfg.dynamic.100000002\n");
      return new Answer.Text("done");
    } catch (IOException e) {
      return new Answer.Failure(e.toString(), true);
    }
  }

  private static boolean isQuery(List<String> argv) {
    return switch (argv.get(0)) {
      case "systemctl" -> argv.get(1).equals("show");
      case "firewall-cmd" -> FakeFirewalld.isQuery(argv);
      case "blkid", "wipefs", "stat" -> true;
      case "env" -> argv.contains("-s");
      default -> false;
    };
  }

  /** Debian's systemctl passes enable and disable on to an init script of the same name. */
  private boolean failsAtInitScript(List<String> argv) throws IOException {
    if (!argv.get(0).equals("systemctl") || !argv.get(1).matches("enable|disable")) {
      return false;
    }
    Path script = at("/etc/init.d/" + argv.get(argv.size() - 1).replace(".service", ""));
    return Files.exists(script) && !Files.readString(script).contains("Default-Start");
  }

  @Override
  public CommandResult run(Duration limit, List<String> argv) throws IOException {
    if (!isQuery(argv)) {
      commands.add(String.join(" ", argv).replace(root.toString(), ""));
    }
    if (argv.contains("SYSTEMCTL_SKIP_SYSV=1")) {
      return systemd.run(argv.subList(2, argv.size()));
    }
    if (argv.get(0).equals("sh") && argv.contains("helm")) {
      return kubernetes.run(argv);
    }
    if (argv.contains("sudo")) {
      return sudo;
    }
    if (failsAtInitScript(argv)) {
      return new CommandResult(1, "update-rc.d: error: Default-Start contains no runlevels");
    }
    if (argv.get(0).equals("sh") && argv.get(1).endsWith("runtime-change.sh")) {
      if (argv.get(2).matches("activate|take_back")) {
        put(RuntimeChange.PROOF, "ran a pod\n");
      }
      return runtimeSteps.getOrDefault(argv.get(2), new CommandResult(0, ""));
    }
    return switch (argv.get(0)) {
      case "systemctl" ->
          argv.get(1).equals("start") && former.starts(argv.get(argv.size() - 1))
              ? new CommandResult(0, "")
              : systemd.run(argv);

      case "restorecon" -> new CommandResult(0, "");
      case "supervisorctl" -> former.supervisor.run(argv);
      case "sh" ->
          argv.get(1).equals(DataGuard.PROGRAM) || argv.get(1).endsWith("kubernetes-settings.sh")
              ? new CommandResult(0, "")
              : new SystemCommands().run(limit, List.of("sh", "-n", root + argv.get(2)));
      case "groupadd", "useradd", "usermod", "groupmod", "userdel", "groupdel" -> {
        List<String> inside = new ArrayList<>(argv);
        inside.addAll(1, List.of("-P", root.toString()));
        yield new SystemCommands().run(limit, inside);
      }
      case "env", "apt-cache", "apt-mark" ->
          argv.contains("helm")
              ? kubernetes.run(argv)
              : new FakeApt(at("/var/lib/dpkg/status")).run(argv);
      case "/usr/lib/jvm/jre/bin/java" -> new CommandResult(0, Files.readString(at(argv.get(0))));
      case "dpkg-query" ->
          new CommandResult(0, Files.readString(at("/var/lib/dpkg/info/" + argv.get(2) + ".list")));
      case "exportfs" -> {
        String text = Files.readString(at(Exports.PATH)).replaceFirst("#.*\n", "");
        put("/var/lib/nfs/etab", text.replace(" ", "\t"));
        yield new CommandResult(0, "");
      }
      case "rpc.nfsd" -> {
        put("/proc/fs/nfsd/threads", argv.get(1) + "\n");
        yield new CommandResult(0, "");
      }
      case "modprobe" -> {
        put("/sys/module/" + argv.get(2) + "/initstate", "live\n");
        yield new CommandResult(0, "");
      }
      case "swapoff" -> {
        put("/proc/swaps", SWAPS);
        yield new CommandResult(0, "");
      }
      case "swapon" -> {
        put("/proc/swaps", SWAPS + argv.get(argv.size() - 1) + " partition 8388604 0 -2\n");
        yield new CommandResult(0, "");
      }
      case "rmmod" -> {
        Files.deleteIfExists(at("/sys/module/" + argv.get(2) + "/initstate"));
        yield new CommandResult(0, "");
      }
      case "rm", "rmdir", "mv", "cp", "chown", "chmod" -> FileCommands.run(root, limit, argv);
      case "touch" -> {
        put(argv.get(1), "");
        yield new CommandResult(0, "");
      }
      case "sync" ->
          argv.size() == 1 ? new CommandResult(0, "") : new SystemCommands().run(limit, argv);
      case "/sbin/runuser" -> {
        String cluster = argv.get(argv.indexOf("--config") - 1).substring("--cluster-id=".length());
        put(
            "/var/lib/kafka/meta.properties",
            "version=1\ncluster.id=" + cluster + "\ndirectory.id=d1\n");
        yield new CommandResult(0, "");
      }
      case "fallocate" ->
          new SystemCommands()
              .run(limit, List.of("truncate", "-s", argv.get(2), root + argv.get(3)));
      case "firewall-cmd" -> firewalld.run(argv);
      case "chattr" -> new CommandResult(0, "");
      case "blkid", "wipefs", "mkfs.xfs", "mount", "umount" -> disks.run(argv);
      case "ctr", "kubeadm", "kubectl", "ip" -> kubernetes.run(argv);
      case "stat" -> new CommandResult(0, "system_u:object_r:etc_t:s0\n".repeat(2));
      case "setenforce" -> {
        put("/sys/fs/selinux/enforce", argv.get(1) + "\n");
        yield new CommandResult(0, "");
      }
      case "systemd-tmpfiles" -> {
        String use = Files.readString(at(argv.get(2))).strip().replaceFirst("(?s).* ", "");
        put(HUGE_PAGES, "always madvise never\n".replace(use, "[" + use + "]"));
        yield new CommandResult(0, "");
      }
      default -> throw new AssertionError("not scripted: " + argv);
    };
  }

  /**
   * Returns every path with its type, mode, owner, times and content, to check that a dry run
   * changes nothing.
   */
  public Map<String, String> state() throws IOException {
    Map<String, String> all = new TreeMap<>();
    try (Stream<Path> paths = Files.walk(root)) {
      for (Path path : paths.toList()) {
        Map<String, Object> a =
            Files.readAttributes(
                path, "unix:mode,uid,gid,lastModifiedTime,ctime,ino", LinkOption.NOFOLLOW_LINKS);
        String content =
            Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)
                ? Integer.toString(java.util.Arrays.hashCode(Files.readAllBytes(path)))
                : "";
        all.put(root.relativize(path).toString(), new TreeMap<>(a) + content);
      }
    }
    return all;
  }
}
