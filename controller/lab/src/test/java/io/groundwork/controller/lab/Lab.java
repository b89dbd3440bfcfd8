package io.groundwork.controller.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.command.lab.LabScript;
import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.load.KafkaLoad;
import io.groundwork.controller.load.LoadReport;
import io.groundwork.controller.load.LostMessagesError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Manages a lab of hosts for tests. Closing it removes the hosts. */
public final class Lab implements AutoCloseable {
  /**
   * Time limit for the lab script. The first lab of a family also has to build its root image and
   * packages.
   */
  private static final Duration TIMEOUT = Duration.ofMinutes(20);

  /** Longer than any injected fault may make a partition unavailable. */
  private static final Duration STALL = Duration.ofSeconds(40);

  private static final Path SOURCES = sources();

  /** Host names in a lab with three hosts. */
  public static final List<String> NODES = List.of("node1", "node2", "node3");

  private final String name;
  private boolean dirty;

  private Lab(String name) {
    this.name = name;
  }

  /**
   * Returns a lab that is not started yet. Its name ends in this process's id, so no other test run
   * on this machine uses it.
   */
  public static Lab ofThisRun(String beginning) {
    return new Lab(beginning + ProcessHandle.current().pid());
  }

  /** Returns a lab that outlasts the test run. */
  public static Lab named(String name) {
    return new Lab(name);
  }

  /** Removes the labs of test runs that were killed. */
  public static void removeLeftovers() {
    if (!Files.isDirectory(LabScript.labs())) {
      return;
    }
    try (Stream<Path> labs = Files.list(LabScript.labs())) {
      labs.map(lab -> lab.getFileName().toString())
          .filter(name -> name.matches("i[tk2v][0-9]+"))
          .filter(name -> ProcessHandle.of(Long.parseLong(name.substring(2))).isEmpty())
          .forEach(name -> new Lab(name).close());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Replaces the lab's hosts by new ones, with these arguments for the lab script. */
  public Lab up(String... options) {
    close();
    addHosts(options);
    return this;
  }

  /** Adds hosts to the running ones. */
  public void addHosts(String... options) {
    script(Stream.concat(Stream.of("up"), Stream.of(options)).toArray(String[]::new)).expectExit(0);
  }

  /**
   * Restores the hosts to a state, whatever has changed since. Afterwards the services of that
   * state are running.
   */
  public void restore(LabState state) {
    dirty = false;
    if (Files.isDirectory(directory().resolve("snapshots").resolve(state.snapshot()))) {
      script("restore", state.snapshot()).expectExit(0);
    } else {
      create(state);
      script("snapshot", state.snapshot()).expectExit(0);
    }
    if (state != LabState.BARE) {
      state.awaitServices(this);
      Groundwork.run("verify", "-i", state.inventory(this).write().toString()).expectExit(0);
    }
  }

  /** Stops all hosts immediately, so that they take no processor time until the next restore. */
  void switchOff() {
    if (Files.exists(directory().resolve("hosts.yaml"))) {
      inventory().hosts().forEach(this::kill);
    }
  }

  /** Waits for a service to start. */
  public void awaitPort(String hostAndPort) {
    String connect = ": </dev/tcp/" + hostAndPort.replace(':', '/');
    asRoot("node1", "timeout 120 bash -c 'until " + connect + "; do sleep 0.3; done'");
  }

  /** Has the hosts restored before the next test: this one failed, or changes them for good. */
  public void markDirty() {
    dirty = true;
  }

  /** Returns whether the hosts must be restored before the next test. */
  boolean isDirty() {
    return dirty;
  }

  private void create(LabState state) {
    if (state == LabState.BARE) {
      up("3");
      return;
    }
    if (state == LabState.KUBERNETES) {
      up("2", "--kubernetes", "--kubernetes-version", KubernetesPrograms.RELEASE);
    } else {
      restore(LabState.BARE);
    }
    HostsYaml inventory = state.inventory(this);
    CommandOutput installed =
        Groundwork.start(
                Map.of("XDG_STATE_HOME", logs(state).toString()),
                "install",
                "-i",
                inventory.write().toString(),
                "--output",
                "json")
            .await(TIMEOUT)
            .expectExit(0);
    assertThat(installed.hosts("whole")).containsExactlyElementsOf(inventory.hosts());
    assertThat(installed.count("changed")).isPositive();
    if (!inventory.get("/components/security/encryption").equals("none")) {
      return;
    }
    try {
      KafkaLoad.fill(brokers(), LabState.TOPIC);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** Returns the log of the run that installed this state on bare hosts. */
  public Path installLog(LabState state) throws IOException {
    try (Stream<Path> logs = Files.list(logs(state).resolve("groundwork/runs"))) {
      return logs.filter(log -> log.toString().endsWith(".jsonl")).findFirst().orElseThrow();
    }
  }

  private Path logs(LabState state) {
    return directory().resolve("logs-" + state.snapshot());
  }

  /**
   * Ends a load that ran during a change, and checks that every acknowledged message is in the log
   * and was consumed. If a partition was unavailable for too long, the hosts' logs are saved for
   * analysis.
   */
  public LoadReport end(KafkaLoad load, String change) throws InterruptedException {
    load.requireRunning();
    LoadReport report = load.end();
    System.out.println(change + ": " + report);
    LostMessagesError.throwIfAny(Math.max(report.lost(), report.notConsumed()), report.toString());
    if (report.longestUnavailable().compareTo(STALL) > 0) {
      HostLogs.save(this, change);
    }
    assertThat(report.acknowledged()).as(report.toString()).isPositive();
    return report;
  }

  /**
   * Does the same for a change that clients must survive without an error. An outage that outlasts
   * the producer's default delivery.timeout.ms is such an error.
   */
  public void endWithoutRefusal(KafkaLoad load, String change) throws InterruptedException {
    LoadReport report = end(load, change);
    assertThat(report.refused()).as(report.toString()).isZero();
  }

  /** Returns the addresses of the three brokers as host:port. */
  public List<String> brokers() {
    HostsYaml inventory = inventory();
    return NODES.stream().map(n -> inventory.get("/hosts/" + n + "/address") + ":9092").toList();
  }

  /** Returns the boot id of each of the {@link #NODES}. */
  public List<String> bootIds() {
    return NODES.stream().map(node -> asRoot(node, "cat /proc/sys/kernel/random/boot_id")).toList();
  }

  /** Returns the directory with the lab's inventory, keys and nodes. */
  public Path directory() {
    return LabScript.labs().resolve(name);
  }

  /** Returns a copy of the lab's inventory with ZooKeeper and Kafka 3, without TLS. */
  public HostsYaml inventory() {
    return open(HostsYaml.read(directory().resolve("hosts-zookeeper.yaml")));
  }

  /** Returns a copy of the lab's inventory with Kafka 4 and its controllers, without TLS. */
  public HostsYaml kafka4Inventory() {
    return open(HostsYaml.read(directory().resolve("hosts.yaml")));
  }

  /** Gives an inventory the lab's Java 17, for older releases of Kafka or of Groundwork. */
  public HostsYaml onJava17(HostsYaml inventory) {
    HostsYaml older = inventory();
    for (String setting : List.of("/components/jdk/archive", "/components/jdk/sha512")) {
      inventory.set(setting, older.get(setting));
    }
    return inventory;
  }

  /** A lab with Kubernetes has Kafka only in pods. */
  private static HostsYaml open(HostsYaml inventory) {
    return inventory.get("/components/kafka/version").isEmpty()
        ? inventory
        : inventory.set("/components/security", "{encryption: none}");
  }

  /**
   * Returns a copy of the lab's inventory with Kafka 4 and the default encryption. The user admin
   * is an administrator, and app may read and write {@link LabState#TOPIC}.
   */
  public HostsYaml defaultInventory() {
    return HostsYaml.read(directory().resolve("hosts.yaml"))
        .set("/components/kafka/topics/" + LabState.TOPIC, "{partitions: 3, replicas: 3}")
        .set("/components/security/authority", directory().resolve("operator/authority").toString())
        .set("/components/security/users/admin", "{administrator: true}")
        .set(
            "/components/security/users/app",
            "{topics: {" + LabState.TOPIC + ": [read, write]}, groups: [app-*]}");
  }

  /** Runs a command line in a login shell on a host, over SSH. */
  public CommandOutput on(String node, String commandLine) {
    return script("ssh", node, commandLine);
  }

  /** Copies a file of this machine to a host. */
  public void copy(Path file, String node, String path) {
    String lab = SOURCES.resolve("vagrant/nspawn/lab").toString();
    String script = "\"$0\" --name \"$1\" enter \"$2\" dd status=none bs=1M of=\"$3\" <\"$4\"";
    List<String> command = List.of("bash", "-c", script, lab, name, node, path, file.toString());
    RunningCommand.start(Map.of(), command).await(TIMEOUT).expectExit(0);
  }

  /** Runs a bash script as root on a host, without SSH, and expects it to succeed. */
  public String asRoot(String node, String bash) {
    return script("enter", node, "bash", "-euc", bash).expectExit(0).text();
  }

  /**
   * Returns a digest of the names, sizes, times, modes and owners of all files that an install
   * could change on a host, except the installer's own directory. ZooKeeper's transaction logs are
   * left out, because a running member also records there the sessions that only read.
   */
  public String fingerprint(String node) {
    return asRoot(
        node,
        """
        shopt -s nullglob
        # A host that has just booted is still writing files of its own.
        systemctl is-system-running --wait >/dev/null || true
        find /opt /etc /var/lib/zookeeper /var/lib/kafka /var/lib/kafka-controller /data* \
          ! -path '*/version-2/log.*' -printf '%p %s %T@ %m %U %G\\n' 2>/dev/null | sort | sha256sum
        """);
  }

  /**
   * Returns a digest of all files, links and directories of a host, including content, modification
   * time, mode and owner. The installer's own directory and files that the running system writes
   * are excluded.
   */
  public String tree(String node) {
    return asRoot(
        node,
        """
        systemctl is-system-running --wait >/dev/null || true
        cd /
        find . -xdev \\( -path ./var/lib/groundwork -o -path ./run -o -path ./var/log -o -path ./proc \\
            -o -path ./sys -o -path ./dev -o -path ./var/lib/systemd \\) -prune \\
          -o \\( -type f -printf '%p %s %T@ %m %U %G\n' -o -printf '%p %y %l %m %U %G\n' \\) \\
          | sort | sha256sum
        find etc opt home root srv tmp usr var/cache var/lib var/spool var/tmp -xdev \\
          \\( -path var/lib/groundwork -o -path var/lib/systemd \\) -prune \\
          -o -type f -print0 | sort -z | xargs -0 sha256sum | sha256sum
        """);
  }

  /** Stops a host immediately, like a power failure. */
  public void kill(String node) {
    script("kill", node).expectExit(0);
  }

  /** Starts a host that was killed. */
  public void start(String node) {
    script("start", node).expectExit(0);
  }

  /** Disconnects a host from the network. */
  public void disconnect(String node) {
    script("cut", node).expectExit(0);
  }

  /** Reconnects a host to the network. */
  public void reconnect(String node) {
    script("join", node).expectExit(0);
  }

  /** Returns the fingerprint of the host's SSH key, as read on the host's console. */
  public String sshFingerprint(String node) {
    return asRoot(node, "ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub").split(" ", -1)[1];
  }

  @Override
  public void close() {
    script("down").expectExit(0);
    assertThat(directory()).doesNotExist();
  }

  /** Runs the lab script for this lab. */
  public CommandOutput script(String... arguments) {
    List<String> command = new ArrayList<>();
    command.add(SOURCES.resolve("vagrant/nspawn/lab").toString());
    command.addAll(List.of("--name", name));
    command.addAll(List.of(arguments));
    return RunningCommand.start(Map.of(), command).await(TIMEOUT);
  }

  /** Returns the root of the source tree. The tests run there or in a module directly below it. */
  public static Path sources() {
    Path here = Path.of("").toAbsolutePath();
    return Files.exists(here.resolve("vagrant")) ? here : here.resolveSibling(".").normalize();
  }
}
