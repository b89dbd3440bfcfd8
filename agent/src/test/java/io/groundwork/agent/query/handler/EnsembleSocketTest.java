package io.groundwork.agent.query.handler;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.query.EnsembleIdentity;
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
    try (ServerSocket server =
        EnsembleSocket.context(IDENTITY)
            .getServerSocketFactory()
            .createServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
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
  void aMemberWithAnotherNameIsRefused() {
    assertThatThrownBy(() -> greeting("10.0.0.1")).hasMessageContaining("10.0.0.1");
  }

  @Test
  void aMissingCertificateIsNamed() {
    assertThatThrownBy(() -> EnsembleSocket.context(new EnsembleIdentity("none")))
        .hasMessage("/etc/none/zookeeper.pem does not exist on this host");
  }
}
