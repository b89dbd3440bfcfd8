package io.groundwork.probe.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.QuorumMember;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.probe.FakeAdmin;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.QueryDeadline;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Changes the voters of a quorum: 3000, which is active, 3001 and 3002. */
class QuorumChangesTest {
  private static final int LONG = 20_000;
  private static final int SHORT = 100;
  private static final Uuid FORMER = new Uuid(1, 3001);
  private static final Uuid DISK = new Uuid(2, 3001);
  private final FakeAdmin cluster = new FakeAdmin();
  private final ControllerClient client = new ControllerClient(cluster.admin(), cluster::admin);

  @BeforeEach
  void setUp() {
    cluster.voters.put(3000, FakeAdmin.replica(3000, new Uuid(1, 3000), 0));
    cluster.voters.put(3001, FakeAdmin.replica(3001, FORMER, 60_000));
    cluster.voters.put(3002, FakeAdmin.replica(3002, new Uuid(1, 3002), 400));
    cluster.observers.put(3001, FakeAdmin.replica(3001, DISK, 100));
  }

  private Answer add(int millis) throws Exception {
    return add("CONTROLLER", "[fd00::1]:9093", millis);
  }

  private Answer add(String listener, String endpoint, int millis) throws Exception {
    KafkaQuery.AddVoter query =
        new KafkaQuery.AddVoter("c:9093", 3001, DISK.toString(), listener, endpoint, millis);
    return new QuorumChanges(client, new QueryDeadline(millis)).add(query);
  }

  private Answer remove(int id) throws Exception {
    return new QuorumChanges(client, new QueryDeadline(LONG))
        .remove(new KafkaQuery.RemoveVoter("c:9093", id, LONG));
  }

  @Test
  void progressIsMeasuredByTheClockOfTheActiveController() throws Exception {
    Answer.Quorum quorum = new QuorumChanges(client, new QueryDeadline(LONG)).read();
    assertThat(quorum.leader()).isEqualTo(3000);
    assertThat(quorum.voters())
        .extracting(QuorumMember::millisBehind)
        .containsExactly(0L, 60_000L, 400L);
    assertThat(quorum.observers())
        .containsExactly(new QuorumMember(3001, DISK.toString(), "", 100));
  }

  @Test
  void aVoterWhoseDiskWasReplacedIsReplaced() throws Exception {
    assertThat(add(LONG)).isEqualTo(new Answer.Text("voters: [3000, 3001, 3002]"));
    assertThat(cluster.changes)
        .containsExactly("remove 3001", "add 3001 at fd00::1 9093 CONTROLLER");
    assertThat(cluster.voters.get(3001).replicaDirectoryId()).isEqualTo(DISK);
  }

  @Test
  void aVoterIsAddedUnderTheListenerOfItsQuorum() throws Exception {
    cluster.listener = "CTRL";

    assertThat(add("CTRL", "b.example:9093", LONG))
        .isEqualTo(new Answer.Text("voters: [3000, 3001, 3002]"));
    assertThat(cluster.changes).containsExactly("remove 3001", "add 3001 at b.example 9093 CTRL");
  }

  @Test
  void aVoterThatKafkaWouldNotAddKeepsItsFormerVote() {
    cluster.listener = "CTRL";

    assertThatThrownBy(() -> add(LONG))
        .hasMessageStartingWith(
            "controller 3001 has the listener CONTROLLER, but the active controller has CTRL")
        .isInstanceOfSatisfying(
            UnansweredException.class, e -> assertThat(e.isPermanent()).isTrue());
    assertThat(cluster.changes).isEmpty();
  }

  @Test
  void aVoterWithTheSameDiskStaysAsItIs() throws Exception {
    cluster.voters.put(3001, FakeAdmin.replica(3001, DISK, 60_000));
    assertThat(add(LONG)).isInstanceOf(Answer.Text.class);
    assertThat(cluster.changes).isEmpty();
  }

  @Test
  void aControllerJoinsOnlyWhenItHasCaughtUp() {
    cluster.observers.put(3001, FakeAdmin.replica(3001, DISK, 60_000));
    assertThatThrownBy(() -> add(SHORT))
        .isInstanceOf(UnansweredException.class)
        .hasMessage("controller 3001 has not caught up with the active one");
    assertThat(cluster.changes).as("its former vote stays").isEmpty();
  }

  @Test
  void refusalsAndElectionsDelayAChange() throws Exception {
    cluster.refusals.add(new TimeoutException("no active controller"));
    assertThat(add(LONG)).isInstanceOf(Answer.Text.class);
    cluster.voters.remove(3001);
    cluster.changes.clear();
    cluster.refusals.add(new NotLeaderOrFollowerException("an election"));
    assertThat(add(LONG)).isInstanceOf(Answer.Text.class);
    assertThat(cluster.changes).containsExactly("add 3001 at fd00::1 9093 CONTROLLER");
  }

  @Test
  void missingRightsEndAChangeAtOnce() {
    cluster.refusals.add(new ClusterAuthorizationException("no"));
    assertThatThrownBy(() -> add(LONG))
        .isInstanceOfSatisfying(
            UnansweredException.class, e -> assertThat(e.isPermanent()).isTrue());
  }

  @Test
  void aVoterIsRemovedOnce() throws Exception {
    assertThat(remove(3001)).isEqualTo(new Answer.Text("voters: [3000, 3002]"));
    assertThat(remove(3001)).isEqualTo(new Answer.Text("voters: [3000, 3002]"));
    assertThat(cluster.changes).containsExactly("remove 3001");
  }
}
