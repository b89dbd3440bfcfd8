package io.groundwork.agent.condition;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.condition.Condition.PortEndpoint;
import io.groundwork.agent.error.SystemError;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class TemporaryListenersTest {
  private static final String LOOPBACK = "127.0.0.1";

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  private static String connect(int port) throws IOException {
    return OutgoingConnections.probe(List.of(new PortEndpoint(LOOPBACK, port)), 2000).get(0).why();
  }

  @Test
  void aPortAcceptsConnectionsUntilItIsClosed() throws IOException {
    int port = freePort();
    try (TemporaryListeners temporaryListeners = new TemporaryListeners()) {
      assertThat(temporaryListeners.open(List.of(new PortEndpoint(LOOPBACK, port)), 10_000))
          .containsExactly(EndpointResult.OPEN);
      assertThat(connect(port)).isEmpty();
    }
    assertThat(connect(port)).isEqualTo("connection refused");
  }

  @Test
  void aDnsNameThatIsMappedToLoopbackListensOnAllAddresses() throws IOException {
    InetAddress mapped = InetAddress.getByName("127.0.1.1");

    assertThat(TemporaryListeners.socket(new PortEndpoint("k1.example.com", 9092), mapped))
        .matches(socket -> socket.getAddress().isAnyLocalAddress());
    assertThat(TemporaryListeners.socket(new PortEndpoint("127.0.1.1", 9092), mapped).getAddress())
        .isEqualTo(mapped);
  }

  @Test
  void aPortInUseIsReportedAndStaysOpen() throws IOException {
    try (ServerSocket other = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
        TemporaryListeners temporaryListeners = new TemporaryListeners()) {
      int port = other.getLocalPort();
      assertThat(
              temporaryListeners
                  .open(List.of(new PortEndpoint(LOOPBACK, port)), 10_000)
                  .get(0)
                  .why())
          .contains("in use");
      temporaryListeners.close();
      assertThat(connect(port)).isEmpty();
    }
  }

  @Test
  @Timeout(value = 20, unit = TimeUnit.SECONDS)
  void aPortClosesAfterItsTimeLimit() throws IOException {
    int port = freePort();
    try (TemporaryListeners temporaryListeners = new TemporaryListeners()) {
      assertThat(temporaryListeners.open(List.of(new PortEndpoint(LOOPBACK, port)), 50))
          .containsExactly(EndpointResult.OPEN);
      while (connect(port).isEmpty()) {
        Thread.onSpinWait();
      }
      assertThat(connect(port)).isEqualTo("connection refused");
    }
  }

  @Test
  void portsAreProbedInParallelAndReportedInOrder() throws IOException {
    int open = freePort();
    int shut = freePort();
    try (TemporaryListeners temporaryListeners = new TemporaryListeners()) {
      temporaryListeners.open(List.of(new PortEndpoint(LOOPBACK, open)), 10_000);
      List<PortEndpoint> tried =
          List.of(new PortEndpoint(LOOPBACK, shut), new PortEndpoint(LOOPBACK, open));
      assertThat(OutgoingConnections.probe(tried, 2000))
          .extracting(EndpointResult::error)
          .containsExactly(SystemError.REFUSED, null);
    }
    assertThat(OutgoingConnections.probe(List.of(), 10)).isEmpty();
  }
}
