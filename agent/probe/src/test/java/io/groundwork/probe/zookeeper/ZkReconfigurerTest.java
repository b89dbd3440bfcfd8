package io.groundwork.probe.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.probe.QueryDispatcher;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs against a real ensemble in this process: members 1 and 2, and member 3, which follows them.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ZkReconfigurerTest {
  private static final int RECONFIG_MILLIS = 30_000;

  /**
   * Digest of {@code super:geheim}. It is written out because ZooKeeper's class that computes
   * digests would read the system property before it is set.
   */
  private static final String DIGEST = "4CwTK01Cpcq3wARRnmeuNO3K/U8=";

  private final List<QuorumPeerMain> peers = new ArrayList<>();
  private final List<String> memberLines = new ArrayList<>();
  private final List<Integer> clientPorts = new ArrayList<>();
  private Path directory;

  @BeforeAll
  void startEnsemble(@TempDir Path own) throws Exception {
    directory = own;
    Files.writeString(own.resolve("secret"), "geheim");
    Files.writeString(own.resolve("wrong"), "falsch");
    List<Integer> ports = freePorts(9);
    for (int i = 0; i < 3; i++) {
      clientPorts.add(ports.get(3 * i));
      memberLines.add(
          "server.%d=127.0.0.1:%d:%d:participant;%d"
              .formatted(i + 1, ports.get(3 * i + 1), ports.get(3 * i + 2), ports.get(3 * i)));
    }
    start(1, 2);
    start(2, 2);
    start(3, 3);
  }

  @AfterAll
  void stopEnsemble() {
    peers.forEach(QuorumPeerMain::close);
  }

  private static List<Integer> freePorts(int many) throws IOException {
    List<ServerSocket> sockets = new ArrayList<>();
    try {
      for (int i = 0; i < many; i++) {
        sockets.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
      }
      return sockets.stream().map(ServerSocket::getLocalPort).toList();
    } finally {
      for (ServerSocket each : sockets) {
        each.close();
      }
    }
  }

  /** Starts a member whose dynamic configuration lists the first {@code members} members. */
  private void start(int id, int members) throws Exception {
    Path home = Files.createDirectories(directory.resolve("member" + id));
    Files.writeString(home.resolve("myid"), Integer.toString(id));
    Files.writeString(home.resolve("list"), String.join("\n", memberLines.subList(0, members)));
    Path file = home.resolve("zoo.cfg");
    Files.writeString(
        file,
        """
        dataDir=%s
        dynamicConfigFile=%s
        clientPort=%d
        tickTime=200
        initLimit=50
        syncLimit=50
        reconfigEnabled=true
        admin.enableServer=false
        DigestAuthenticationProvider.superDigest=super:%s
        """
            .formatted(home, home.resolve("list"), clientPorts.get(id - 1), DIGEST));
    QuorumPeerConfig config = new QuorumPeerConfig();
    config.parse(file.toString());
    QuorumPeerMain peer = new QuorumPeerMain();
    peers.add(peer);
    Thread thread = new Thread(() -> run(peer, config), "member " + id);
    thread.setDaemon(true);
    thread.start();
  }

  private static void run(QuorumPeerMain peer, QuorumPeerConfig config) {
    try {
      peer.runFromConfig(config);
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  private Answer ask(String secret, int... members) throws InterruptedException {
    QueryDispatcher queryDispatcher = new QueryDispatcher();
    try {
      return queryDispatcher.answer(
          new NodeQuery.ZkMembers(
              "127.0.0.1:" + clientPorts.get(0),
              IntStream.of(members).mapToObj(id -> memberLines.get(id - 1)).toList(),
              directory.resolve(secret).toString(),
              RECONFIG_MILLIS));
    } finally {
      queryDispatcher.close();
    }
  }

  @Test
  void onlyTheSuperUserCanAddAndRemoveOneMemberAtATime() throws InterruptedException {
    assertThat(ask("secret", 1, 2)).isInstanceOf(Answer.Text.class);
    assertThat(ask("wrong", 1, 2, 3))
        .isInstanceOfSatisfying(
            Answer.Failure.class,
            failure -> {
              assertThat(failure.permanent()).isTrue();
              assertThat(failure.reason()).contains("does not accept the secret in");
            });
    assertThat(ask("secret", 1, 2, 3))
        .isInstanceOfSatisfying(
            Answer.Text.class,
            text ->
                assertThat(text.text()).startsWith("the ensemble has these members: 1=127.0.0.1:"));
    assertThat(ask("secret", 1))
        .isInstanceOfSatisfying(
            Answer.Failure.class,
            failure -> assertThat(failure.reason()).contains("only one member can be changed"));
    assertThat(ask("secret", 1, 2)).isInstanceOf(Answer.Text.class);
    assertThat(ask("secret", 1, 2)).isInstanceOf(Answer.Text.class);
  }

  @Test
  void anUnreadableSecretIsReported() throws InterruptedException {
    assertThat(ask("nowhere", 1, 2, 3))
        .isInstanceOfSatisfying(
            Answer.Failure.class,
            failure -> assertThat(failure.reason()).contains("cannot be read"));
  }
}
