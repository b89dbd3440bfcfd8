package io.groundwork.controller.lab.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.groundwork.agent.query.ViewerScope;
import io.groundwork.agent.resource.viewers.ViewerFiles;
import io.groundwork.agent.viewer.ViewerGuard;
import io.groundwork.agent.wire.Frame;
import io.groundwork.agent.wire.FrameReader;
import io.groundwork.agent.wire.FrameWriter;
import io.groundwork.agent.wire.Preamble;
import io.groundwork.agent.wire.Reply;
import io.groundwork.agent.wire.Request;
import io.groundwork.controller.fixture.HostileRequests;
import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.LoopDisks;
import io.groundwork.controller.lab.MirrorSites;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Rebuilds;
import io.groundwork.controller.lab.RunningCommand;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.lab.Viewer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The login of viewers on real hosts: what it shows, what it refuses, and how it ends. */
@Tag(Suite.MONITORING)
@OnLab
class ViewerIT {
  private static final String HOST = "node1";
  private static final String CANARY = "canary-4711";

  private final Lab lab;
  private final Path folder;
  private final Viewer monitor;
  private final List<Process> clients = new ArrayList<>();
  private HostsYaml inventory;

  ViewerIT(Lab lab, @TempDir Path folder) {
    this.lab = lab;
    this.folder = folder;
    this.monitor = Viewer.create(folder, "monitor");
  }

  @AfterEach
  void endClients() {
    clients.forEach(Process::destroyForcibly);
  }

  private CommandOutput operator(int exit, String... arguments) {
    List<String> words = new ArrayList<>(List.of(arguments));
    words.addAll(1, List.of("-i", inventory.write().toString(), "--output", "json"));
    return Groundwork.start(Map.of(), words.toArray(String[]::new))
        .await(Duration.ofMinutes(15))
        .expectExit(exit);
  }

  @Test
  void aViewerOfAnEncryptedClusterOnlyLooks() {
    lab.restore(LabState.KAFKA_4_DEFAULT);
    lab.markDirty();
    inventory = lab.defaultInventory();
    Viewer ann = Viewer.create(folder, "ann");
    ann.addTo(monitor.addTo(inventory));
    CommandOutput plan = operator(2, "plan");
    CommandOutput install = operator(0, "install");

    assertAll(
        () -> assertThat(plan.out()).contains("viewer ann", "viewer monitor"),
        () ->
            assertThat(install.changedResources())
                .allMatch(each -> each.contains("login groundwork-viewer")),
        () -> assertThat(operator(0, "install").changedResources()).isEmpty(),
        this::itsCommandsWork,
        this::sshdGivesItNothingElse,
        this::theAgentRefusesEveryOtherRequest,
        () -> sessionsAreBoundedAndEndWithTheKey(ann),
        this::anotherReleaseOrInventoryIsNamed,
        this::allowUsersNeedsItsName,
        this::anOperatorNeedsNoAuthorityToLook,
        this::aResetRemovesIt);
  }

  private void itsCommandsWork() throws IOException {
    monitor.expectOperatorsStatus(inventory.write(), 0);
    assertThat(monitor.run(inventory.write(), "history", "--nodes").expectExit(0).out())
        .contains("install")
        .doesNotContain("--output");
    Path page = folder.resolve("page.html");
    monitor.run(inventory.write(), "console", "--out", page.toString()).expectExit(0);
    assertThat(page).content().contains(LabState.TOPIC).doesNotContain(ViewerGuard.REFUSED);

    lab.asRoot("node2", "systemctl stop kafka");
    assertThat(monitor.run(inventory.write(), "status").expectExit(3).out())
        .contains("kafka.service is inactive");
    monitor.expectOperatorsStatus(inventory.write(), 3);
    operator(0, "start", "--yes");
  }

  /** Returns OpenSSH's client with a viewer's key. */
  private ProcessBuilder client(Viewer viewer, String program, String... arguments) {
    List<String> words =
        new ArrayList<>(List.of(program, "-F", "/dev/null", "-i", viewer.key().toString()));
    words.addAll(
        List.of(
            "-oBatchMode=yes",
            "-oUser=groundwork-viewer",
            "-oUserKnownHostsFile=" + lab.directory().resolve("known_hosts")));
    Stream.of(arguments)
        .forEach(
            each -> words.add(each.replace("HOST", inventory.get("/hosts/" + HOST + "/address"))));
    return new ProcessBuilder(words);
  }

  private String failure(String program, String... arguments) throws Exception {
    Process process = client(monitor, program, arguments).redirectErrorStream(true).start();
    clients.add(process);
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isNotZero();
    return output;
  }

  private void sshdGivesItNothingElse() throws Exception {
    Process command = client(monitor, "ssh", "HOST", "touch /tmp/viewed; id").start();
    command.getOutputStream().close();
    assertThat(new String(command.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
        .startsWith(ViewerFiles.GREETING)
        .doesNotContain("uid=");
    assertThat(failure("ssh", "-tt", "HOST")).contains("PTY allocation request failed");
    assertThat(failure("ssh", "-W", "HOST:22", "HOST")).contains("administratively prohibited");
    assertThat(failure("ssh", "-N", "-oExitOnForwardFailure=yes", "-R", "2222:HOST:22", "HOST"))
        .contains("forwarding failed");
    var _ = failure("scp", monitor.key() + ".pub", "HOST:/tmp/viewed");
    lab.asRoot(HOST, "test ! -e /tmp/viewed");
    assertThat(lab.asRoot(HOST, "runuser -u groundwork-viewer -- sudo -n id 2>&1 || true"))
        .doesNotContain("uid=0");
  }

  /** Starts a session with a client of our own, and reads up to the agent's first frame. */
  private Process session(Viewer viewer) throws IOException {
    Process process = client(viewer, "ssh", "HOST").start();
    clients.add(process);
    StringBuilder text = new StringBuilder();
    while (!text.toString().endsWith(Preamble.TEXT)) {
      int next = process.getInputStream().read();
      assertThat(next).as(text.toString()).isNotNegative();
      text.append((char) next);
    }
    return process;
  }

  private void theAgentRefusesEveryOtherRequest() throws Exception {
    lab.asRoot(
        HOST,
        "echo '# %1$s' | tee -a /etc/fstab /var/lib/groundwork/started/kafka.service/etc/{kafka/server.properties,systemd/system/kafka.service}"
            .formatted(CANARY));
    String files = "find /etc /opt /var/lib/groundwork -printf '%p %s %T@\\n' | sort | sha256sum";
    String before = lab.asRoot(HOST, files);
    ViewerScope scope = scopeOf(HOST);
    Process process = session(monitor);
    var replies = new FrameReader<>(process.getInputStream(), Reply.class);
    var requests = new FrameWriter<>(process.getOutputStream(), Request.class);
    assertThat(((Frame.Control<Reply>) replies.next()).message()).isInstanceOf(Reply.Hello.class);

    for (String text : List.of("/etc/kafka/host.pem", "/tmp/viewed", "127.0.0.1:22", "-x")) {
      for (Request request : HostileRequests.all(text, 22)) {
        requests.send(1, request);
        assertThat(((Frame.Control<Reply>) replies.next()).message())
            .as("%s", request)
            .matches(HostileRequests::isRefusal);
      }
    }
    requests.send(2, new Request.CollectFacts(scope.facts()));
    assertThat(((Frame.Control<Reply>) replies.next()).message().toString())
        .contains("node.id=")
        .doesNotContain(CANARY, "PRIVATE KEY");
    process.getOutputStream().close();

    assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
    assertThat(lab.asRoot(HOST, files)).isEqualTo(before);
    lab.asRoot(
        HOST,
        "test ! -e /tmp/viewed; sed -i /%s/d /etc/fstab /var/lib/groundwork/started/kafka.service/etc/{kafka/server.properties,systemd/system/kafka.service}"
            .formatted(CANARY));
  }

  private ViewerScope scopeOf(String host) throws IOException {
    byte[] bytes = Base64.getMimeDecoder().decode(lab.asRoot(host, "base64 " + ViewerFiles.SCOPE));
    var reader = new FrameReader<>(new ByteArrayInputStream(bytes), ViewerScope.class);
    return ((Frame.Control<ViewerScope>) reader.next()).message();
  }

  private void sessionsAreBoundedAndEndWithTheKey(Viewer ann) throws Exception {
    List<Process> sessions = new ArrayList<>();
    for (int i = 0; i < ViewerFiles.SESSIONS; i++) {
      sessions.add(session(ann));
    }
    assertThat(ann.run(inventory.write(), "history", "--nodes").expectExit(4).out())
        .contains("too many sessions");
    monitor.run(inventory.write(), "history", "--nodes").expectExit(0);
    sessions.forEach(Process::destroyForcibly);
    // Without a session, no silence ends this connection.
    Process idle = client(ann, "ssh", "-N", "-v", "HOST").start();
    clients.add(idle);
    assertThat(idle.errorReader().lines().anyMatch(line -> line.startsWith("Authenticated")))
        .isTrue();
    RunningCommand watch = monitor.start(inventory.write(), "status", "--watch");
    try {
      watch.awaitOutput(Pattern.compile("Healthy"));
      inventory.remove("/components/viewers/keys/ann");
      assertThat(Groundwork.run("plan", "-i", inventory.write().toString()).expectExit(2).out())
          .containsPattern("viewer ann.*removed");
      operator(0, "install");

      assertThat(idle.waitFor(30, TimeUnit.SECONDS)).isTrue();
      assertThat(ann.run(inventory.write(), "status").expectExit(4).out())
          .contains("components.viewers.keys");
    } finally {
      watch.kill();
      watch.await(Duration.ofMinutes(1));
    }
    monitor.run(inventory.write(), "status").expectExit(0);
  }

  private void anotherReleaseOrInventoryIsNamed() {
    lab.asRoot(HOST, "sed -i 's/VIEWER [^ ]*./VIEWER 0.9.0'\\''/' " + ViewerFiles.SCRIPT);
    assertThat(monitor.run(inventory.write(), "status").expectExit(4).out())
        .contains("Use Groundwork 0.9.0");
    operator(0, "install");

    HostsYaml other =
        HostsYaml.read(inventory.write()).set("/hosts/node1/kafka/log_dirs", "[/srv/other]");
    assertThat(monitor.run(other.write(), "status").expectExit(4).out())
        .contains("not the installed one");
  }

  private void allowUsersNeedsItsName() {
    String allow = "echo AllowUsers %s >/etc/ssh/sshd_config.d/allow.conf; systemctl reload ssh";
    String user = inventory.get("/ssh/user");
    lab.asRoot(HOST, allow.formatted(user));
    assertThat(monitor.run(inventory.write(), "history", "--nodes").expectExit(4).out())
        .contains("AllowUsers");

    lab.asRoot(HOST, allow.formatted(user + " groundwork-viewer"));
    monitor.run(inventory.write(), "history", "--nodes").expectExit(0);
  }

  private void anOperatorNeedsNoAuthorityToLook() {
    HostsYaml withAuthority = inventory;
    Path missing = folder.resolve("missing");
    inventory =
        HostsYaml.read(inventory.write()).set("/components/security/authority", missing.toString());
    try {
      assertAll(
          () -> operator(0, "status"),
          () -> operator(0, "console", "--out", folder.resolve("own.html").toString()),
          () -> operator(0, "logs", "--limit", HOST),
          () -> operator(0, "exec", "--limit", HOST, "--", "true"),
          () ->
              Groundwork.run("kafka", "-i", inventory.write().toString(), "topics", "--list")
                  .expectExit(0),
          () -> operator(0, "rebalance", "--yes"));
      assertThat(missing).doesNotExist();
    } finally {
      inventory = withAuthority;
    }
    operator(0, "plan");
  }

  private void aResetRemovesIt() {
    inventory.remove("/components/viewers");
    operator(0, "install", "--limit", "node3");
    assertThat(lab.asRoot("node3", TRACES)).isEmpty();

    operator(0, "reset", "--yes");
    assertThat(lab.asRoot(HOST, TRACES)).isEmpty();
  }

  private static final String TRACES =
      "grep -hs viewer /etc/passwd /etc/group || true; find /etc/sudoers.d /var/lib -maxdepth 2 -name '*viewer*'";

  @Test
  void aViewerOfAnOpenClusterWithZooKeeperReturnsWithARebuiltHost() {
    lab.restore(LabState.INSTALLED);
    lab.markDirty();
    inventory = monitor.addTo(lab.inventory());
    operator(0, "install");
    monitor.expectOperatorsStatus(inventory.write(), 0);

    lab.script("reimage", "node2").expectExit(0);
    new Rebuilds(lab, inventory).rebuildWithNewKey("node2").expectExit(0);

    monitor.expectOperatorsStatus(inventory.write(), 0);
  }

  @Test
  void aViewerSeesAMirrorAndItsLostSourceWithoutTheirLogins() {
    lab.restore(LabState.BARE);
    lab.markDirty();
    MirrorSites sites = new MirrorSites(lab, folder);
    sites
        .prod
        .set(
            "/components/security",
            "{encryption: required, users: {mirror: {topics: {orders: [read, describe_configs]}, groups: [orders-*]}}}")
        .set("/components/kafka/topics/orders", "{partitions: 1}");
    monitor
        .addTo(sites.standby)
        .set("/components/security", "{encryption: required}")
        .set(
            MirrorSites.MIRRORS + "/prod",
            "{from: {inventory: prod.yaml, user: mirror}, topics: [orders], groups: [orders-*]}");
    sites.run(sites.prod, "install").expectExit(0);
    sites.run(sites.standby, "install").expectExit(0);
    assertThat(sites.run(sites.standby, "install").expectExit(0).changedResources()).isEmpty();
    Path standby = folder.resolve("standby.yaml");

    assertThat(monitor.expectOperatorsStatus(standby, 0).out()).contains("s behind");

    lab.asRoot("node1", "systemctl stop kafka");
    LoopDisks.here("rm -r $0/*-authority", folder);
    assertThat(monitor.run(standby, "status").expectExit(3).out())
        .contains("the source cannot be read");
  }
}
