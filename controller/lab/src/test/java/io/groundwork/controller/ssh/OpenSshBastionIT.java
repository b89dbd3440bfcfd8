package io.groundwork.controller.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.session.SessionException;
import io.groundwork.inventory.Host;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import net.schmizz.sshj.connection.channel.direct.Session.Command;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(600)
@Tag(Suite.PLATFORMS)
class OpenSshBastionIT extends OpenSshScenario {
  private static final int HOSTS = 30;
  private static final String LOGIN = "Accepted publickey";
  private final ExecutorService threads = Executors.newCachedThreadPool();

  @AfterEach
  void stopThreads() {
    threads.shutdownNow();
  }

  @Test
  void thirtyHostsBehindADefaultSshdConnectTenTimesOutOfTen() throws Exception {
    OpenSshServer bastion = sshd(key);
    // One sshd stands for all hosts, so it must take more logins than a single host would.
    OpenSshServer hosts = sshd(key, "MaxStartups 100");
    String inventory = behind(bastion, hosts);
    String aliases = config(aliases(bastion, hosts, "ProxyJump gate"));

    for (int run = 1; run <= 10; run++) {
      if (run == 4) {
        tools.addToAgent(key);
        lock(key);
      }
      connectAll(run < 7 ? inventory : aliases);
      assertThat(bastion.count(LOGIN)).isEqualTo(run);
    }

    assertThat(hosts.count(LOGIN)).isEqualTo(10 * HOSTS);
    assertThat(bastion.log()).doesNotContain("MaxStartups");
  }

  @Test
  void connectionsThatSshdDropsAreTriedAgain() throws Exception {
    OpenSshServer sshd = sshd(key);

    connectAll(at(sshd) + ", key: " + key);

    assertThat(sshd.count(LOGIN)).isEqualTo(HOSTS);
  }

  @Test
  void aProxyCommandThatLogsInToABastionServesThirtyHosts() throws Exception {
    OpenSshServer bastion = sshd(key);
    OpenSshServer hosts = sshd(key, "MaxStartups 100");
    String command = "ProxyCommand ssh -F " + directory.resolve("config") + " -W %h:%p gate";
    String ssh = config(aliases(bastion, hosts, command));

    connectAll(ssh);
    assertThat(bastion.count(LOGIN)).isEqualTo(HOSTS);
    assertThat(new SshReachability().of(host("k1", ssh))).get().asString().contains("accepts");

    hosts.close();
    assertThat(new SshReachability().of(host("k1", ssh))).get().asString().contains("refuses");

    bastion.close();
    assertThat(refusal(ssh).why()).contains("the ProxyCommand ended", "Connection refused");
    assertThatThrownBy(() -> new SshReachability().of(host("k1", ssh)))
        .hasMessageContaining("cannot determine");
  }

  @Test
  void uploadsPassTwoJumpHostsThatRenewTheirKeys() throws Exception {
    OpenSshServer outer = sshd(key, "RekeyLimit 2M");
    OpenSshServer inner = sshd(key, "RekeyLimit 3M");
    OpenSshServer hosts = sshd(key, "RekeyLimit 4M");
    String jumps = "ProxyJump gate," + USER + "@127.0.0.1:" + inner.port();
    String ssh = config(aliases(outer, hosts, jumps));
    List<Callable<String>> uploads = new ArrayList<>();
    for (SshConnection connection : all(logins(3, ssh))) {
      uploads.add(() -> upload(connection, 10));
    }

    assertThat(all(uploads)).containsOnly(Integer.toString(10 << 20));
    assertThat(List.of(outer.count(LOGIN), inner.count(LOGIN))).containsOnly(1L);
    assertThat(knownHosts).content().containsOnlyOnce("]:" + outer.port() + " ");
  }

  @Test
  void aHostThatDiesDuringAnUploadLeavesTheOthersConnected() throws Exception {
    OpenSshServer bastion = sshd(key);
    OpenSshServer dying = sshd(key);
    String healthy = behind(bastion, sshd(key));
    try (SshConnection other = login(host("k2", healthy));
        SshConnection lost = login(host("k1", behind(bastion, dying)))) {
      OutputStream in = lost.input(lost.exec("cat >/dev/null", false));
      AtomicLong written = new AtomicLong();
      Future<?> upload = threads.submit(() -> writeWithoutEnd(in, written));
      while (written.get() == 0) {
        Thread.sleep(10);
      }

      dying.close();

      assertThatThrownBy(upload::get).hasCauseInstanceOf(IOException.class);
      assertThat(refusal(behind(bastion, dying)).why()).contains("the bastion could not reach");
      login(host("k3", healthy)).forceClose();
      assertAnswers(other);
    }
    assertThat(bastion.count(LOGIN)).isOne();
  }

  @Test
  void aLostBastionEndsItsHostsAndIsLoggedInToAgain() throws Exception {
    OpenSshServer bastion = sshd(key);
    String ssh = behind(bastion, sshd(key));
    try (SshConnection lost = login(host("k1", ssh))) {
      List<ProcessHandle> processes = bastion.processes();
      processes.subList(0, processes.size() - 1).forEach(ProcessHandle::destroyForcibly);
      while (lost.isAlive()) {
        Thread.sleep(10);
      }

      assertLogsIn(ssh);
    }
    assertThat(bastion.count(LOGIN)).isEqualTo(2);
  }

  @Test
  void aRefusedLoginOnTheBastionIsReportedForEachHost() throws Exception {
    OpenSshServer bastion = sshd(tools.key("other"));
    List<Future<SshConnection>> results = threads.invokeAll(logins(3, behind(bastion, sshd(key))));

    for (int i = 0; i < results.size(); i++) {
      String name = "k" + i;
      assertThatThrownBy(results.get(i)::get)
          .cause()
          .isInstanceOfSatisfying(SessionException.class, e -> assertThat(e.host()).isEqualTo(name))
          .hasMessageContaining(bastion.port() + " rejected the key");
    }
  }

  private String behind(OpenSshServer bastion, OpenSshServer host) {
    return "%s, key: %s, bastion: {%s, key: %s}".formatted(at(host), key, at(bastion), key);
  }

  private String aliases(OpenSshServer bastion, OpenSshServer hosts, String proxy) {
    return """
    Host k*
      HostName 127.0.0.1
      Port %d
      %s
    Host gate
      HostName 127.0.0.1
      Port %d
      StrictHostKeyChecking no
      UserKnownHostsFile /dev/null
      BatchMode yes
    Host *
      IdentityFile %s
    """
        .formatted(hosts.port(), proxy, bastion.port(), key);
  }

  private List<Callable<SshConnection>> logins(int count, String ssh) {
    List<Host> hosts = IntStream.range(0, count).mapToObj(i -> host("k" + i, ssh)).toList();
    return hosts.stream().<Callable<SshConnection>>map(host -> () -> login(host)).toList();
  }

  private void connectAll(String ssh) throws Exception {
    List<SshConnection> connections = all(logins(HOSTS, ssh));
    assertThat(connections).allMatch(SshConnection::isAlive);
    connections.subList(1, HOSTS).forEach(SshConnection::close);
    assertAnswers(connections.get(0));
    connections.get(0).close();
  }

  private <T> List<T> all(List<Callable<T>> work) throws InterruptedException, ExecutionException {
    List<T> results = new ArrayList<>();
    for (Future<T> result : threads.invokeAll(work)) {
      results.add(result.get());
    }
    return results;
  }

  /** Returns the number of bytes that the host has counted. */
  private static String upload(SshConnection connection, int mebibytes) throws IOException {
    try (connection) {
      Command command = connection.exec("wc -c", false);
      try (OutputStream in = connection.input(command)) {
        in.write(new byte[mebibytes << 20]);
        in.flush();
      }
      return new String(command.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    }
  }

  private static Void writeWithoutEnd(OutputStream in, AtomicLong written) throws IOException {
    while (true) {
      in.write(new byte[1 << 20]);
      written.incrementAndGet();
    }
  }
}
