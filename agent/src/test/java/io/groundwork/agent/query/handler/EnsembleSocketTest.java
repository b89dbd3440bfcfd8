package io.groundwork.agent.query.handler;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.error.SystemError;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.EnsembleIdentity;
import io.groundwork.agent.query.NodeQuery;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;

/** The certificate in the test's files is for 127.0.0.1, and is valid for a hundred years. */
class EnsembleSocketTest {
  private static final EnsembleIdentity IDENTITY =
      new EnsembleIdentity(".." + Path.of("src/test/resources/ensemble").toAbsolutePath());

  /** Connects to a server that requires a certificate, and returns what it sends. */
  private static String greeting(String name) throws IOException {
    try (ServerSocket server = listen()) {
      ((SSLServerSocket) server).setNeedClientAuth(true);
      CompletableFuture<Void> served = CompletableFuture.runAsync(() -> greet(server));
      try (Socket plain = new Socket(InetAddress.getLoopbackAddress(), server.getLocalPort());
          SSLSocket socket = EnsembleSocket.encrypt(plain, name, server.getLocalPort(), IDENTITY)) {
        return new String(socket.getInputStream().readAllBytes(), UTF_8);
      } finally {
        served.exceptionally(error -> null).join();
      }
    }
  }

  private static ServerSocket listen() throws IOException {
    return EnsembleSocket.context(IDENTITY)
        .getServerSocketFactory()
        .createServerSocket(0, 1, InetAddress.getLoopbackAddress());
  }

  private static EnsembleIdentity identityAfter(int millis) {
    CompletableFuture<EnsembleIdentity> late = new CompletableFuture<>();
    return late.completeOnTimeout(IDENTITY, millis, MILLISECONDS).join();
  }

  private static void greet(ServerSocket server) {
    try (Socket client = server.accept()) {
      client.getOutputStream().write("hello".getBytes(UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void membersAcceptTheCertificateOfThisHost() throws IOException {
    assertThat(greeting("127.0.0.1")).isEqualTo("hello");
  }

  @Test
  void aSlowPreparationOnThisHostDoesNotCountAgainstTheMember() throws IOException {
    greeting("127.0.0.1"); // The stand-in's own first handshake is slow, too.
    try (ServerSocket server = listen()) {
      NodeQuery.Srvr query = new NodeQuery.Srvr("127.0.0.1", server.getLocalPort(), true, 3000);
      CompletableFuture<Answer> answer =
          CompletableFuture.supplyAsync(() -> SocketQueries.srvr(query, () -> identityAfter(3000)));
      try (Socket client = server.accept()) {
        client.getOutputStream().write(client.getInputStream().readNBytes(4));
      }
      assertThat(answer.join()).isEqualTo(new Answer.Text("srvr"));
    }
  }

  @Test
  void aMemberThatIsSilentInTheHandshakeIsReported() throws IOException {
    try (ServerSocket server = listen()) {
      NodeQuery.Srvr query = new NodeQuery.Srvr("127.0.0.1", server.getLocalPort(), true, 200);
      String why = "127.0.0.1:" + query.port() + ": no answer within 200 ms";
      assertThat(SocketQueries.srvr(query, () -> IDENTITY))
          .isEqualTo(new Answer.Failure(why, false, SystemError.NO_ANSWER));
    }
  }

  @Test
  void aMemberWithAnotherNameIsRefused() {
    assertThatThrownBy(() -> greeting("10.0.0.1")).hasMessageContaining("10.0.0.1");
  }

  @Test
  void aMissingCertificateIsNamed() {
    assertThatThrownBy(() -> EnsembleSocket.context(new EnsembleIdentity("none")))
        .hasMessage("/etc/none/zookeeper.pem does not exist on this host");
  }
}
