package io.groundwork.probe.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.probe.FakeAdmin;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.QueryDeadline;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.internals.KafkaFutureImpl;
import org.junit.jupiter.api.Test;

/** Asks for the active controller through clients of which some never find it. */
class ControllerClientTest {
  private static final int LONG = 20_000;

  private static Admin noNewClient() {
    throw new AssertionError("a new client was created");
  }

  @Test
  void aClientThatAnswersIsKept() throws Exception {
    ControllerClient client =
        new ControllerClient(new FakeAdmin().admin(), ControllerClientTest::noNewClient);

    assertThat(client.describeQuorum(new QueryDeadline(LONG)).leaderId()).isEqualTo(3000);
  }

  @Test
  void aClientThatConnectedDuringAnElectionIsReplaced() throws Exception {
    Admin later = new FakeAdmin().admin();
    ControllerClient client =
        new ControllerClient(FakeAdmin.withQuorum(new KafkaFutureImpl<>()), () -> later);

    assertThat(client.describeQuorum(new QueryDeadline(LONG)).leaderId()).isEqualTo(3000);
    assertThat(client.admin()).isSameAs(later);
  }

  @Test
  void aSlowAnswerStillCounts() throws Exception {
    KafkaFutureImpl<Object> slow = new KafkaFutureImpl<>();
    Object quorum = new FakeAdmin().admin().describeMetadataQuorum().quorumInfo().get();
    ControllerClient client =
        new ControllerClient(
            FakeAdmin.withQuorum(slow),
            () -> {
              slow.complete(quorum);
              return FakeAdmin.withQuorum(new KafkaFutureImpl<>());
            });

    assertThat(client.describeQuorum(new QueryDeadline(LONG))).isSameAs(quorum);
  }

  @Test
  void withoutAnAnswerTheQueryEndsAtItsDeadline() {
    ControllerClient client =
        new ControllerClient(
            FakeAdmin.withQuorum(new KafkaFutureImpl<>()), ControllerClientTest::noNewClient);

    assertThatThrownBy(() -> client.describeQuorum(new QueryDeadline(50)))
        .isInstanceOf(UnansweredException.class)
        .hasMessage("reading the controllers took longer than 50 ms");
  }
}
