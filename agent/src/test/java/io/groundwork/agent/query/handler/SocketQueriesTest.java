package io.groundwork.agent.query.handler;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.download.HostDownloader;
import io.groundwork.agent.error.SystemError;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SocketQueriesTest {
  private final QueryHandler queryHandler =
      new QueryHandler(Path.of("/nonexistent"), new HostDownloader(Path.of("/nonexistent")));

  private static ServerSocket listen() throws IOException {
    return new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
  }

  @Test
  void aListeningPortAcceptsAConnection() throws IOException {
    try (ServerSocket server = listen()) {
      NodeQuery<?> query = new NodeQuery.Connect("127.0.0.1", server.getLocalPort(), 2000);
      assertThat(queryHandler.answer(query)).isEqualTo(new Answer.Text(""));
    }
  }

  @Test
  void aClosedPortIsReported() throws IOException {
    int port;
    try (ServerSocket server = listen()) {
      port = server.getLocalPort();
    }
    String why = "127.0.0.1:" + port + ": connection refused, no process is listening";
    assertThat(queryHandler.answer(new NodeQuery.Srvr("127.0.0.1", port, false, 2000)))
        .isEqualTo(new Answer.Failure(why, false, SystemError.REFUSED));
  }

  @Test
  void aSilentServerIsReportedAfterTheTimeLimit() throws IOException {
    try (ServerSocket server = listen()) {
      NodeQuery<?> query = new NodeQuery.Srvr("127.0.0.1", server.getLocalPort(), false, 200);
      Answer.Failure failure = (Answer.Failure) queryHandler.answer(query);

      // The limit grows if this machine is slow.
      assertThat(failure.reason())
          .matches("127.0.0.1:" + server.getLocalPort() + ": no answer within \\d+00 ms");
      assertThat(failure.error()).isEqualTo(SystemError.NO_ANSWER);
    }
  }

  @Test
  void theReplyToSrvrIsReturned() throws Exception {
    try (ServerSocket server = listen()) {
      Thread answering = new Thread(() -> answer(server));
      answering.start();
      NodeQuery<?> query = new NodeQuery.Srvr("127.0.0.1", server.getLocalPort(), false, 5000);
      assertThat(queryHandler.answer(query)).isEqualTo(new Answer.Text("srvr? Mode: leader\n"));
      answering.join();
    }
  }

  private Answer metricUp(String reply) throws Exception {
    try (ServerSocket server = listen()) {
      Thread answering = new Thread(() -> answerWith(server, reply));
      answering.start();
      Answer answer =
          queryHandler.answer(
              new NodeQuery.Metric("127.0.0.1", server.getLocalPort(), "up", 30_000));
      answering.join();
      return answer;
    }
  }

  @Test
  void aMetricIsFoundBehindMegabytesOfOthers() throws Exception {
    assertThat(
            metricUp(
                "HTTP/1.0 200 OK\r\n\r\n" + "not_up{a=\"b\"} 12345\n".repeat(250_000) + "up 17"))
        .isEqualTo(new Answer.Text("up 17"));
  }

  @Test
  void theCauseOfAFailedScrapeIsQuotedWithoutItsStackTrace() throws Exception {
    assertThat(metricUp("HTTP/1.0 500 Error\r\n\r\nown: duplicate metric name\n\tat io.prometheus"))
        .isInstanceOfSatisfying(
            Answer.Failure.class,
            failure ->
                assertThat(failure.reason()).endsWith("500 Error: own: duplicate metric name"));
  }

  @Test
  void oneMetricIsReadFromAPrometheusEndpoint() throws Exception {
    String metrics = "HTTP/1.0 200 OK\r\n\r\n# TYPE up gauge\nup_total 5\nup{a=\"b\"} 1\n";
    try (ServerSocket server = listen()) {
      Thread answering =
          new Thread(() -> {
            for (int i = 0; i < 3; i++) {
              answerWith(server, metrics);
            }
          });
      answering.start();
      int port = server.getLocalPort();
      assertThat(queryHandler.answer(new NodeQuery.HttpStatus("127.0.0.1", port, "/metrics", 5000)))
          .isEqualTo(new Answer.Numeric(200));
      assertThat(queryHandler.answer(new NodeQuery.Metric("127.0.0.1", port, "up", 5000)))
          .isEqualTo(new Answer.Text("up{a=\"b\"} 1"));
      assertThat(queryHandler.answer(new NodeQuery.Metric("127.0.0.1", port, "down", 5000)))
          .isEqualTo(
              new Answer.Failure(
                  "127.0.0.1:" + port + "/metrics has no down: HTTP/1.0 200 OK", false));
      answering.join();
    }
  }

  @ParameterizedTest
  @CsvSource({"401 Unauthorized, 401", "307 Temporary Redirect, 307"})
  void aStatusIsReturnedWithoutALoginOrARedirect(String status, int code) throws Exception {
    String headers = "\r\nLocation: /other\r\nWWW-Authenticate: Basic realm=x\r\n\r\n";
    assertThat(status("HTTP/1.1 " + status + headers)).isEqualTo(new Answer.Numeric(code));
  }

  @Test
  void aServerOfAnotherProtocolIsNamedAsSuch() throws Exception {
    assertThat(status("SSH-2.0-OpenSSH\r\n").toString()).contains("does not answer in HTTP");
  }

  private Answer status(String reply) throws Exception {
    try (ServerSocket server = listen()) {
      Thread answering = new Thread(() -> answerWith(server, reply));
      answering.start();
      Answer answer =
          queryHandler.answer(
              new NodeQuery.HttpStatus("127.0.0.1", server.getLocalPort(), "/", 5000));
      answering.join();
      return answer;
    }
  }

  private static void answerWith(ServerSocket server, String reply) {
    try (Socket socket = server.accept()) {
      BufferedReader in =
          new BufferedReader(
              new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
      while (!in.readLine().isEmpty()) {
        // Closing before the request is read could discard the reply.
      }
      socket.getOutputStream().write(reply.getBytes(StandardCharsets.US_ASCII));
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private static void answer(ServerSocket server) {
    try (Socket socket = server.accept()) {
      String asked = new String(socket.getInputStream().readNBytes(4), StandardCharsets.US_ASCII);
      socket
          .getOutputStream()
          .write((asked + "? Mode: leader\n").getBytes(StandardCharsets.US_ASCII));
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void aMissingProbeIsReported() {
    Answer answer = queryHandler.answer(new NodeQuery.ZkRoundTrip(java.util.List.of("h:1"), 100));
    assertThat(((Answer.Failure) answer).reason())
        .isEqualTo("the probe cannot be started: /nonexistent/groundwork-probe.jar does not exist");
  }
}
