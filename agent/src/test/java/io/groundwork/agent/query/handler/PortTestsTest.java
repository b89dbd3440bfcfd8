package io.groundwork.agent.query.handler;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.PortResults.Outcome;
import io.groundwork.agent.query.PortResults.Protocol;
import io.groundwork.agent.query.PortResults.Target;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PortTestsTest {
  private ServerSocket server;

  private void listen(int bufferBytes) throws IOException {
    server = new ServerSocket();
    server.setReceiveBufferSize(bufferBytes);
    server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
  }

  @AfterEach
  void close() throws IOException {
    server.close();
  }

  private Outcome test(Protocol protocol, int millis) {
    return PortTests.once(List.of(new Target("127.0.0.1", server.getLocalPort(), protocol)), millis)
        .get(0)
        .outcome();
  }

  @Test
  void aServerThatDropsTheUnfinishedRequestHasAnswered() throws IOException {
    listen(1 << 17);
    var outcome = CompletableFuture.supplyAsync(() -> test(Protocol.FRAMES, 60_000));
    try (Socket client = server.accept()) {
      ByteBuffer request = ByteBuffer.wrap(client.getInputStream().readAllBytes());
      assertThat(request.limit()).isBetween(9001, request.getInt());
    }
    assertThat(outcome.join()).isEqualTo(Outcome.ANSWERED);
  }

  @Test
  void aKernelWithoutItsProcessSufficesOnlyForATestListener() throws IOException {
    listen(1 << 17);
    assertThat(test(Protocol.TEST_LISTENER, 60_000)).isEqualTo(Outcome.ANSWERED);
    assertThat(test(Protocol.OTHER, 500)).isEqualTo(Outcome.SILENT);
  }

  @Test
  void bytesThatAreNotAcknowledgedAreLost() throws IOException {
    listen(1);
    assertThat(test(Protocol.TLS, 500)).isEqualTo(Outcome.LARGE_PACKETS_LOST);
  }

  @Test
  void aClosedPortRejects() throws IOException {
    listen(1);
    server.close();
    assertThat(test(Protocol.FRAMES, 60_000)).isEqualTo(Outcome.REJECTED);
  }
}
