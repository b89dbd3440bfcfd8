package io.groundwork.controller.component.kafka.partitions;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.LogDirectories.LogDirectory;
import io.groundwork.agent.query.LogDirectories.StoredReplica;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.query.ReplicaPlace;
import io.groundwork.agent.query.ReplicaQuery;
import io.groundwork.controller.component.NodeChanges;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.KafkaStep;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Moves replicas between the log directories of their brokers, and passes when each is only in its
 * wanted one. The broker copies a replica while it serves it, and then switches to the copy. A
 * replica that the broker no longer has counts as moved.
 *
 * @param progress receives what is left after each attempt
 */
public record ReplicasPlaced(
    Brokers brokers, List<ReplicaPlace> places, Duration timeout, Progress progress)
    implements KafkaStep {
  private static final int ALTER_MILLIS = 60_000;

  /**
   * Receives the number of replicas that still move, the bytes that they lack, and those that they
   * have.
   */
  public interface Progress {
    void left(int replicas, long bytes, long copied);
  }

  /** A replica with the path of its directory. */
  private record Copy(String directory, StoredReplica replica) {}

  @Override
  public String name() {
    return "replicas in their directories";
  }

  @Override
  public Verdict run(NodeChanges nodeChanges) {
    List<ReplicaPlace> moving = new ArrayList<>();
    List<ReplicaPlace> unrequested = new ArrayList<>();
    long bytes = 0;
    long copied = 0;
    for (int id : new TreeSet<>(places.stream().map(ReplicaPlace::broker).toList())) {
      List<LogDirectory> directories;
      try {
        directories = BrokerDisks.directories(brokers, id, nodeChanges);
      } catch (UnreadableException e) {
        return AbsentBroker.verdict(brokers.withId(id), e.verdict().why(), nodeChanges);
      }
      Optional<LogDirectory> offline =
          directories.stream().filter(LogDirectory::isOffline).findFirst();
      Map<String, List<Copy>> copies = copies(directories);
      for (ReplicaPlace place : places.stream().filter(each -> each.broker() == id).toList()) {
        List<Copy> all = copies.getOrDefault(place.partition(), List.of());
        Optional<Copy> wanted =
            all.stream().filter(copy -> copy.directory().equals(place.directory())).findFirst();
        boolean isThere = all.size() == 1 && wanted.isPresent() && !isArriving(wanted);
        if (offline.isPresent() && !isThere) {
          return new Verdict.Never(
              OfflineDirectories.describe(brokers.withId(id), offline.get().path()));
        }
        if (!isThere && !all.isEmpty()) {
          moving.add(place);
          long own = wanted.map(copy -> copy.replica().bytes()).orElse(0L);
          copied += own;
          bytes += all.stream().mapToLong(copy -> copy.replica().bytes()).max().orElse(0) - own;
          if (!isArriving(wanted)) {
            unrequested.add(place);
          }
        }
      }
    }
    progress.left(moving.size(), bytes, copied);
    return moving.isEmpty()
        ? new Verdict.Pass("replicas in their directories: " + places.size())
        : request(unrequested, moving, nodeChanges);
  }

  private Verdict request(
      List<ReplicaPlace> unrequested, List<ReplicaPlace> moving, NodeChanges nodeChanges) {
    if (!unrequested.isEmpty()) {
      QueryResult<Answer.Text> result =
          nodeChanges.change(
              brokers.queryHost(),
              new ReplicaQuery.Place(brokers.servers(), unrequested, ALTER_MILLIS));
      if (!result.isAnswered()) {
        return Verdict.closed(result);
      }
    }
    return new Verdict.NotYet(
        "%d of %d replicas still moving: %s to %s ..."
            .formatted(
                moving.size(),
                places.size(),
                moving.get(0).partition(),
                moving.get(0).directory()));
  }

  private static boolean isArriving(Optional<Copy> copy) {
    return copy.filter(each -> each.replica().isArriving()).isPresent();
  }

  /** Returns the copies of each partition: two while it moves. */
  private static Map<String, List<Copy>> copies(List<LogDirectory> directories) {
    Map<String, List<Copy>> copies = new HashMap<>();
    for (LogDirectory directory : directories) {
      for (StoredReplica replica : directory.replicas()) {
        copies
            .computeIfAbsent(replica.partition(), name -> new ArrayList<>())
            .add(new Copy(directory.path(), replica));
      }
    }
    return copies;
  }
}
