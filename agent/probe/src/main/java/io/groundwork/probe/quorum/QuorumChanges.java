package io.groundwork.probe.quorum;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.QuorumMember;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.probe.client.AdminFutures;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.QueryDeadline;
import io.groundwork.probe.cluster.KafkaMetadataReader;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.QuorumInfo.ReplicaState;
import org.apache.kafka.clients.admin.RaftVoterEndpoint;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Uuid;

/** Reads and changes the controllers of a Kafka cluster without ZooKeeper. */
public final class QuorumChanges {

  private static final long PAUSE_MILLIS = 200;

  private final ControllerClient client;
  private final QueryDeadline deadline;

  public QuorumChanges(ControllerClient client, QueryDeadline deadline) {
    this.client = client;
    this.deadline = deadline;
  }

  public Answer.Quorum read() throws UnansweredException, InterruptedException {
    return quorum(client.describeQuorum(deadline));
  }

  private static Answer.Quorum quorum(QuorumInfo info) {
    // The active controller reports its own clock as the time when it had the newest metadata.
    long now =
        info.voters().stream()
            .filter(voter -> voter.replicaId() == info.leaderId())
            .mapToLong(voter -> voter.lastCaughtUpTimestamp().orElse(-1))
            .findFirst()
            .orElse(-1);
    return new Answer.Quorum(
        info.leaderId(),
        members(info.voters(), info, now),
        members(info.observers(), info, now),
        info.highWatermark());
  }

  private static List<QuorumMember> members(
      List<ReplicaState> replicas, QuorumInfo info, long now) {
    List<QuorumMember> members = new ArrayList<>();
    for (ReplicaState each : replicas) {
      QuorumInfo.Node node = info.nodes().get(each.replicaId());
      String endpoint =
          node == null || node.endpoints().isEmpty()
              ? ""
              : KafkaMetadataReader.HostPort.of(
                  node.endpoints().get(0).host(), node.endpoints().get(0).port());
      long then = each.lastCaughtUpTimestamp().orElse(-1);
      members.add(
          new QuorumMember(
              each.replicaId(),
              each.replicaDirectoryId().toString(),
              endpoint,
              then < 0 || now < 0 ? -1 : Math.max(0, now - then)));
    }
    return members;
  }

  /** Makes a running controller a voter once it has caught up. */
  public Answer.Text add(KafkaQuery.AddVoter query)
      throws UnansweredException, InterruptedException {
    return repeat(info -> {
      Answer.Quorum quorum = quorum(info);
      Optional<QuorumMember> voter = find(quorum.voters(), query.id());
      if (voter.isPresent() && voter.get().directory().equals(query.directory())) {
        return true;
      }
      RaftVoterEndpoint endpoint = endpoint(query);
      requireListener(info, query);
      if (quorum.observers().stream().noneMatch(member -> isReady(member, query))) {
        throw new UnansweredException(
            "controller " + query.id() + " has not caught up with the active one", false);
      }
      Void unused =
          voter.isPresent()
              ? AdminFutures.get(
                  remove(voter.get()), "removing the voter with the former disk", deadline)
              : AdminFutures.get(addition(query, endpoint), "adding the voter", deadline);
      return false;
    });
  }

  /**
   * Kafka adds only a voter with the active controller's listener, but removes any. So this is
   * checked before the former vote is removed.
   */
  private static void requireListener(QuorumInfo info, KafkaQuery.AddVoter query)
      throws UnansweredException {
    QuorumInfo.Node leader = info.nodes().get(info.leaderId());
    List<String> names =
        leader == null
            ? List.of()
            : leader.endpoints().stream().map(RaftVoterEndpoint::listener).toList();
    if (!names.isEmpty() && !names.contains(query.listener())) {
      throw new UnansweredException(
          "controller %d has the listener %s, but the active controller has %s. Give all controllers the same controller.listener.names"
              .formatted(query.id(), query.listener(), String.join(", ", names)),
          true);
    }
  }

  private static boolean isReady(QuorumMember member, KafkaQuery.AddVoter query) {
    return member.id() == query.id()
        && member.directory().equals(query.directory())
        && member.isFollowing();
  }

  /** Removes a controller from the voters. */
  public Answer.Text remove(KafkaQuery.RemoveVoter query)
      throws UnansweredException, InterruptedException {
    return repeat(info -> {
      Optional<QuorumMember> voter = find(quorum(info).voters(), query.id());
      if (voter.isPresent()) {
        Void unused = AdminFutures.get(remove(voter.get()), "removing the voter", deadline);
      }
      return voter.isEmpty();
    });
  }

  /** One attempt at a change of the voters. */
  private interface Attempt {

    /** Returns whether the voters are as wanted; if not, changes them. */
    boolean isComplete(QuorumInfo info) throws UnansweredException, InterruptedException;
  }

  /**
   * Repeats a change until the voters are as wanted. Kafka accepts one change at a time and none
   * during an election, so a refusal is no reason to give up.
   */
  private Answer.Text repeat(Attempt attempt) throws UnansweredException, InterruptedException {
    while (true) {
      try {
        QuorumInfo info = client.describeQuorum(deadline);
        if (attempt.isComplete(info)) {
          return new Answer.Text("voters: " + ids(quorum(info)));
        }
      } catch (UnansweredException e) {
        if (e.isPermanent() || e.isClientUnusable() || deadline.isExpired()) {
          throw e;
        }
      }
      TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
    }
  }

  private static RaftVoterEndpoint endpoint(KafkaQuery.AddVoter query) throws UnansweredException {
    int colon = query.endpoint().lastIndexOf(':');
    String host = query.endpoint().substring(0, colon).replace("[", "").replace("]", "");
    try {
      return new RaftVoterEndpoint(
          query.listener(),
          host.isEmpty() ? InetAddress.getLocalHost().getCanonicalHostName() : host,
          Integer.parseInt(query.endpoint().substring(colon + 1)));
    } catch (UnknownHostException e) {
      throw new UnansweredException(
          "the machine cannot resolve its own name ("
              + e.getMessage()
              + "). Set advertised.listeners of the controller",
          true);
    }
  }

  private KafkaFuture<Void> addition(KafkaQuery.AddVoter query, RaftVoterEndpoint endpoint) {
    return client
        .admin()
        .addRaftVoter(query.id(), Uuid.fromString(query.directory()), Set.of(endpoint))
        .all();
  }

  private KafkaFuture<Void> remove(QuorumMember voter) {
    return client.admin().removeRaftVoter(voter.id(), Uuid.fromString(voter.directory())).all();
  }

  private static Optional<QuorumMember> find(List<QuorumMember> members, int id) {
    return members.stream().filter(member -> member.id() == id).findFirst();
  }

  private static List<Integer> ids(Answer.Quorum quorum) {
    return quorum.voters().stream().map(QuorumMember::id).sorted().toList();
  }
}
