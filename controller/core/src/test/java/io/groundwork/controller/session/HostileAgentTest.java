package io.groundwork.controller.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.node.DaemonThreads;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.wire.Frame;
import io.groundwork.agent.wire.FrameReader;
import io.groundwork.agent.wire.FrameWriter;
import io.groundwork.agent.wire.ProtocolException;
import io.groundwork.agent.wire.Reply;
import io.groundwork.agent.wire.Request;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Simulates a compromised agent that answers heartbeats correctly and everything else as it likes.
 */
@Timeout(value = 20, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class HostileAgentTest {
  private static final List<Resource> ONE =
      List.of(new File("/x", "x", "root", "root", "0644", false));

  private static final Reply.Observation SEEN = new Reply.Observation(Drift.NONE, 1, "");

  /** Answers a request to observe resources. */
  private interface Answers {
    void to(int id, FrameWriter<Reply> out) throws IOException;
  }

  private static List<Session.Observation> observed(Answers answers) throws IOException {
    Pipe down = Pipe.open();
    Pipe up = Pipe.open();
    InputStream requests = Channels.newInputStream(down.source());
    FrameWriter<Reply> out = new FrameWriter<>(Channels.newOutputStream(up.sink()), Reply.class);
    DaemonThreads.start("agent", () -> serve(requests, out, answers));
    InputStream replies = Channels.newInputStream(up.source());
    AgentChannel channel =
        new AgentChannel(
            replies,
            Channels.newOutputStream(down.sink()),
            new ByteArrayInputStream(new byte[0]),
            replies);
    try (AgentConnection connection =
        new AgentConnection("node1", channel, digest -> replies, 3000)) {
      connection.start();
      return new ResourceRequests("node1", connection, 1000).observe(ONE);
    }
  }

  private static void serve(InputStream requests, FrameWriter<Reply> out, Answers answers) {
    FrameReader<Request> reader = new FrameReader<>(requests, Request.class);
    try {
      for (Frame<Request> next = reader.next(); next != null; next = reader.next()) {
        if (((Frame.Control<Request>) next).message() instanceof Request.Observe) {
          int id = next.id();
          DaemonThreads.start("answers", () -> answer(answers, id, out));
        } else {
          out.send(next.id(), new Reply.Alive());
        }
      }
    } catch (IOException e) {
      // The controller has closed the connection, which is what the tests expect.
    }
  }

  private static void answer(Answers answers, int id, FrameWriter<Reply> out) {
    try {
      answers.to(id, out);
    } catch (IOException e) {
      // As above, the controller has closed the connection.
    }
  }

  @Test
  void endlessObservationsEndTheConnection() {
    assertThatThrownBy(() ->
            observed((id, out) -> {
              while (true) {
                out.send(id, new Reply.Observed(List.of()));
              }
            }))
        .isInstanceOf(SessionException.class)
        .hasMessageContaining("more data than requested");
  }

  @Test
  void moreObservationsThanRequestedAreRefused() {
    assertThatThrownBy(() ->
            observed(
                (id, out) -> out.send(id, new Reply.Observed(Collections.nCopies(1000, SEEN)))))
        .isInstanceOf(SessionException.class)
        .hasMessageContaining("more observations than the 1");
  }

  @Test
  void heartbeatsWithoutAReplyAreNotWaitedForForever() {
    assertThatThrownBy(() -> observed((id, out) -> {}))
        .isInstanceOf(SessionException.class)
        .hasMessageContaining("no reply within 1 s");
  }

  @Test
  void theRequestedObservationIsAccepted() throws IOException {
    assertThat(
            observed((id, out) -> {
              out.send(id, new Reply.Observed(List.of(SEEN)));
              out.send(id, new Reply.Done());
            }))
        .hasSize(1);
  }

  @Test
  void aReplyLargerThanItsKindAllowsIsRefused() {
    PendingRequest time = PendingRequest.of(1, new Request.ReadClock());
    assertThatThrownBy(() -> time.add(new Reply.ClockTime(1), 2 << 20))
        .isInstanceOf(ProtocolException.class);
  }
}
