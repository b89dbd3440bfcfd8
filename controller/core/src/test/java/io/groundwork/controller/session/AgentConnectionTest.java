package io.groundwork.controller.session;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.wire.Request;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 20, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class AgentConnectionTest {

  @Test
  void aRequestToASilentHostEndsWhenTheHostIsLost() {
    try (AgentConnection connection = toSilentHost()) {
      connection.start();
      assertThatThrownBy(() -> connection.sendRequest(new Request.Heartbeat()))
          .isInstanceOf(SessionException.class)
          .hasMessageContaining("no message from the agent");
    }
  }

  @Test
  void aHostIsLostEvenWhenHeartbeatsCannotBeSent() {
    try (AgentConnection connection = toSilentHost()) {
      PendingRequest hello = connection.start();
      assertThatThrownBy(() -> connection.awaitReply(hello, 15_000))
          .isInstanceOf(SessionException.class)
          .hasMessageContaining("no message from the agent");
    }
  }

  /** Simulates a machine that lost power: no data arrives, and writes block until TCP gives up. */
  private static AgentConnection toSilentHost() {
    CountDownLatch closed = new CountDownLatch(1);
    AgentChannel channel =
        new AgentChannel(
            silent(closed),
            blocked(closed),
            new ByteArrayInputStream(new byte[0]),
            closed::countDown);
    return new AgentConnection("node1", channel, digest -> InputStream.nullInputStream(), 300);
  }

  @SuppressWarnings("InputStreamSlowMultibyteRead") // It never has a byte.
  private static InputStream silent(CountDownLatch closed) {
    return new InputStream() {
      @Override
      public int read() throws IOException {
        await(closed);
        return -1;
      }
    };
  }

  private static OutputStream blocked(CountDownLatch closed) {
    return new OutputStream() {
      @Override
      public void write(int b) throws IOException {
        await(closed);
        throw new IOException("closed");
      }
    };
  }

  private static void await(CountDownLatch closed) throws IOException {
    try {
      closed.await();
    } catch (InterruptedException e) {
      throw new IOException(e);
    }
  }
}
