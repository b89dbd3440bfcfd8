package io.groundwork.controller.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.condition.Condition.ConditionRequest;
import io.groundwork.agent.condition.Condition.PortEndpoint;
import io.groundwork.agent.condition.EndpointResult;
import io.groundwork.agent.diagnosis.DiagnosisRequest;
import io.groundwork.agent.download.ArchiveUrl;
import io.groundwork.agent.download.BasicLogin;
import io.groundwork.agent.download.HostDownload;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.KubernetesObjects;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.archive.LoopbackMirror;
import io.groundwork.controller.archive.SampleTarball;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class AgentSessionTest {
  private static final int TARBALL = 20_000_003;

  @TempDir Path temp;
  private final List<Session> sessions = new ArrayList<>();
  private final AtomicInteger deliveries = new AtomicInteger();

  @AfterEach
  void closeAll() {
    sessions.forEach(Session::close);
  }

  private Session open(UnaryOperator<InputStream> fault) throws IOException {
    return open(fault, PipedAgent.DIGEST);
  }

  private Session open(UnaryOperator<InputStream> fault, String digest) throws IOException {
    AgentChannel channel = PipedAgent.start(temp.resolve("home"), fault);
    Session session =
        AgentSession.open(
            "node1",
            channel,
            digest,
            AgentSessionTest::tarball,
            deliveries::incrementAndGet,
            () -> 0);
    sessions.add(session);
    return session;
  }

  private static InputStream tarball(String digest) throws IOException {
    if (!digest.equals("known")) {
      throw new IOException("no tarball " + digest);
    }
    return new ByteArrayInputStream(new byte[TARBALL]);
  }

  private static File file(String path, String content) {
    return new File(path, content, "root", "root", "0644", false);
  }

  private static String fetched(Session session, String digest) {
    return session.diagnose(DiagnosisRequest.ofUnit(digest, 0, List.of())).sections().get(0).text();
  }

  @Test
  void anArchiveArrivesCompleteWhileRequestsContinue() throws Exception {
    Session session = open(in -> in);
    CompletableFuture<String> transfer =
        CompletableFuture.supplyAsync(() -> fetched(session, "known"));
    assertThat(session.gatherFacts(List.of()).hostname()).isEqualTo("h");
    assertThat(transfer.get(50, TimeUnit.SECONDS)).isEqualTo(TARBALL + " bytes");
  }

  @Test
  void anArchiveThatTheControllerCannotReadIsAnErrorWithItsCause() throws IOException {
    assertThat(fetched(open(in -> in), "other"))
        .isEqualTo("failed: the archive cannot be read on your machine: no tarball other");
  }

  @Test
  void anArchiveWithASourceIsDownloadedByTheHost() throws IOException {
    byte[] bytes = new byte[3 << 20];
    String digest = SampleTarball.sha512(bytes);
    List<Long> progress = new CopyOnWriteArrayList<>();
    try (LoopbackMirror mirror = new LoopbackMirror()) {
      ArchiveUrl url = new ArchiveUrl(mirror.url("/a.tgz"), new BasicLogin("ci", "hunter2"));
      ArchiveSource source =
          new ArchiveSource() {
            @Override
            public InputStream open(String asked) throws IOException {
              throw new IOException("nothing is to be sent");
            }

            @Override
            public HostDownload download(String asked) {
              return new HostDownload(url, null, "sha512", asked, (long) bytes.length);
            }

            @Override
            public void onDownloaded(String asked, long got) {
              progress.add(got);
            }
          };
      AgentChannel channel = PipedAgent.start(temp.resolve("home"), in -> in);
      Session session =
          AgentSession.open("node1", channel, PipedAgent.DIGEST, source, () -> {}, () -> 0);
      sessions.add(session);

      assertThat(fetched(session, digest))
          .isEqualTo(
              "failed: download-failed: " + url + ": the server responded with 404 Not Found");
      mirror.files.put("/a.tgz", bytes);
      assertThat(fetched(session, digest)).isEqualTo(bytes.length + " bytes");
      assertThat(progress).isSorted().endsWith((long) bytes.length);
      assertThat(mirror.requests).containsOnly("/a.tgz ci:hunter2");
    }
  }

  @Test
  void clockThroughputAndConditionsAreMeasured() throws IOException {
    Session session = open(in -> in);
    assertThat(session.clockOffsetMillis()).isBetween(-1000L, 1000L);
    assertThat(session.bytesPerSecond()).isPositive();
    ConditionRequest conditionRequest =
        new ConditionRequest("127.0.0.1", List.of("localhost"), List.of(), false);
    assertThat(session.gatherConditions(conditionRequest).names().get(0).addresses())
        .contains("127.0.0.1");
  }

  @Test
  void aListenerAcceptsConnectionsUntilItIsClosed() throws IOException {
    Session session = open(in -> in);
    int port;
    try (ServerSocket free = new ServerSocket(0)) {
      port = free.getLocalPort();
    }
    List<PortEndpoint> endpoints = List.of(new PortEndpoint("127.0.0.1", port));
    assertThat(session.open(endpoints, 10_000)).containsExactly(EndpointResult.OPEN);
    assertThat(session.tryConnections(endpoints, 2000)).containsExactly(EndpointResult.OPEN);
    session.closeListeners();
    assertThat(session.tryConnections(endpoints, 2000))
        .extracting(EndpointResult::why)
        .containsExactly("connection refused");
  }

  @Test
  void framesThatArriveByteByByteAreRead() throws IOException {
    assertThat(open(FaultyStreams::split).gatherFacts(List.of()).hostname()).isEqualTo("h");
  }

  @Test
  void delayedRepliesArrive() throws Exception {
    CountDownLatch letGo = new CountDownLatch(1);
    CompletableFuture<String> host =
        CompletableFuture.supplyAsync(() -> {
          try {
            return open(in -> FaultyStreams.hold(in, letGo)).gatherFacts(List.of()).hostname();
          } catch (IOException e) {
            throw new AssertionError(e);
          }
        });
    assertThat(host).isNotDone();
    letGo.countDown();
    assertThat(host.get(20, TimeUnit.SECONDS)).isEqualTo("h");
  }

  @Test
  void aConnectionCutAtAnyByteIsReportedAndNothingHangs() throws IOException {
    for (int after = 0; after < 60; after += 7) {
      int bytes = after;
      assertThatThrownBy(
              () -> {
                Session session = open(in -> FaultyStreams.cut(in, bytes));
                for (int i = 0; i < 20; i++) {
                  session.gatherFacts(List.of());
                }
              })
          .isInstanceOf(SessionException.class)
          .extracting(e -> ((SessionException) e).what())
          .isEqualTo("connection lost");
    }
  }

  @Test
  void damagedOutputIsReported() throws IOException {
    Session session = open(in -> FaultyStreams.garbage(in, 60));
    assertThatThrownBy(
            () -> {
              for (int i = 0; i < 20; i++) {
                session.gatherFacts(List.of());
              }
            })
        .isInstanceOf(SessionException.class)
        .hasMessageContaining("invalid data");
  }

  @Test
  void anAgentOfAnotherVersionIsRefused() {
    assertThatThrownBy(() -> open(in -> in, "ffff"))
        .isInstanceOf(SessionException.class)
        .hasMessageContaining(PipedAgent.DIGEST);
  }

  @Test
  void manyLargeFilesAreObservedInSeveralFrames() throws IOException {
    List<Resource> files = new ArrayList<>();
    for (int i = 0; i < 12; i++) {
      files.add(file(temp.resolve("f" + i).toString(), "0123456789".repeat(30_000)));
    }
    List<Session.Observation> seen = open(in -> in).observe(files);
    assertThat(seen).hasSize(12).allMatch(each -> each.error() == null && !each.drift().isEmpty());
  }

  @Test
  void aManifestMayBeLargerThanAFrame() throws IOException {
    Resource objects = new KubernetesObjects("crds", "#".repeat(5 << 20), "/crds.yaml");
    Resource small = file(temp.resolve("small").toString(), "x");
    assertThat(open(in -> in).observe(List.of(small, objects)))
        .hasSize(2)
        .allMatch(each -> !each.drift().isEmpty());
  }

  @Test
  void aFileTooLargeForAFrameIsReported() throws IOException {
    Session session = open(in -> in);
    assertThatThrownBy(() -> session.observe(List.of(file("/big", "x".repeat(2 << 20)))))
        .isInstanceOf(SessionException.class)
        .extracting(e -> ((SessionException) e).what())
        .isEqualTo("file /big cannot be sent");
    assertThat(session.gatherFacts(List.of()).hostname()).isEqualTo("h");
  }

  @Test
  void applyingStopsAtTheFirstFailureAndReportsEachResourceOnce() throws IOException {
    List<Resource> files =
        List.of(file("/proc/none", "x"), file(temp.resolve("never").toString(), "x"));
    List<String> applied = new ArrayList<>();
    open(in -> in)
        .apply(files, (index, drift, millis, error) -> applied.add(index + " " + (error != null)));
    assertThat(applied).containsExactly("0 true");
  }

  @Test
  void nothingIsAppliedAfterFinish() throws IOException {
    Session session = open(in -> in);
    session.stopGracefully();
    session.apply(
        List.of(file(temp.resolve("never").toString(), "x")),
        (index, drift, millis, error) -> {
          throw new AssertionError("settled after finish");
        });
    assertThat(temp.resolve("never")).doesNotExist();
  }

  @Test
  void theProbeIsSentOnceAndOnlyForQueriesThatNeedIt() throws IOException {
    Session session = open(in -> in);
    session.ask(new NodeQuery.Connect("127.0.0.1", 1, 200));
    assertThat(deliveries).hasValue(0);
    session.ask(new NodeQuery.ZkRoundTrip(List.of("127.0.0.1:1"), 200));
    session.ask(new NodeQuery.ZkRoundTrip(List.of("127.0.0.1:1"), 200));
    assertThat(deliveries).hasValue(1);
  }
}
