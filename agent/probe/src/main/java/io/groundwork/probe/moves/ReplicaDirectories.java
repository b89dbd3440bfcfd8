package io.groundwork.probe.moves;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.LogDirectories;
import io.groundwork.agent.query.LogDirectories.LogDirectory;
import io.groundwork.agent.query.LogDirectories.StoredReplica;
import io.groundwork.agent.query.ReplicaPlace;
import io.groundwork.probe.client.AdminFutures;
import io.groundwork.probe.client.ClientErrors;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.QueryDeadline;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.errors.ReplicaNotAvailableException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Reads in which log directories brokers have their replicas, and changes it. */
public final class ReplicaDirectories {
  private final Admin admin;
  private final QueryDeadline deadline;

  public ReplicaDirectories(Admin admin, QueryDeadline deadline) {
    this.admin = admin;
    this.deadline = deadline;
  }

  public LogDirectories read(int broker) throws UnansweredException, InterruptedException {
    String what = "listing the log directories of broker " + broker;
    Map<String, LogDirDescription> described =
        AdminFutures.get(admin.describeLogDirs(List.of(broker)).allDescriptions(), what, deadline)
            .getOrDefault(broker, Map.of());
    List<LogDirectory> directories = new ArrayList<>();
    for (Map.Entry<String, LogDirDescription> each : new TreeMap<>(described).entrySet()) {
      Exception error = each.getValue().error();
      if (error != null && !(error instanceof KafkaStorageException)) {
        throw new UnansweredException(what + " failed: " + ClientErrors.describe(error), false);
      }
      directories.add(new LogDirectory(each.getKey(), error != null, replicas(each.getValue())));
    }
    return new LogDirectories(directories);
  }

  private static List<StoredReplica> replicas(LogDirDescription directory) {
    List<StoredReplica> replicas = new ArrayList<>();
    directory
        .replicaInfos()
        .forEach((partition, replica) ->
            replicas.add(
                new StoredReplica(
                    partition.topic(), partition.partition(), replica.size(), replica.isFuture())));
    replicas.sort(
        Comparator.comparing(StoredReplica::topic).thenComparingInt(StoredReplica::number));
    return replicas;
  }

  /** A broker without the replica answers with an error, but remembers the directory. */
  public Answer.Text place(List<ReplicaPlace> places)
      throws UnansweredException, InterruptedException {
    Map<TopicPartitionReplica, String> wanted = new HashMap<>();
    for (ReplicaPlace each : places) {
      wanted.put(
          new TopicPartitionReplica(each.topic(), each.number(), each.broker()), each.directory());
    }
    for (var each : admin.alterReplicaLogDirs(wanted).values().entrySet()) {
      TopicPartitionReplica replica = each.getKey();
      AdminFutures.await(
          each.getValue(),
          "moving "
              + replica.topic()
              + "-"
              + replica.partition()
              + " to "
              + wanted.get(replica)
              + " of broker "
              + replica.brokerId(),
          List.of(ReplicaNotAvailableException.class, UnknownTopicOrPartitionException.class),
          deadline);
    }
    return new Answer.Text("replicas with a directory: " + wanted.size());
  }
}
