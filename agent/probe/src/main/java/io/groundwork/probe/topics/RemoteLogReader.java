package io.groundwork.probe.topics;

import io.groundwork.agent.query.TopicAnswer.RemoteLog;
import io.groundwork.agent.query.TopicAnswer.RemoteLog.State;
import io.groundwork.agent.query.TopicQuery;
import io.groundwork.probe.client.AdminFutures;
import io.groundwork.probe.client.AdminPages;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.DirectClients;
import io.groundwork.probe.client.KafkaClientProperties;
import io.groundwork.probe.client.QueryDeadline;
import java.io.IOException;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.clients.NetworkClientUtils;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ListOffsetsResponse;
import org.apache.kafka.common.utils.Time;
import org.jspecify.annotations.Nullable;

/**
 * Lets a broker search the oldest message of some partitions that begin in the remote tier. For
 * that it needs their metadata, an index and a segment. A follower answers only a debugging client,
 * so the requests bypass the admin client. A restarted broker is thus tested before it leads.
 */
public final class RemoteLogReader {
  private static final String ENABLED = "remote.log.storage.system.enable";

  /** Each partition costs a few requests to the object store. */
  private static final int SAMPLE = 3;

  private static final int PAGE = 2000;

  /** A broker also fails a read while it begins to follow a partition's metadata. */
  private static final int TRIES = 5;

  private static final int PAUSE_MILLIS = 1000;

  private final NetworkClient client;
  private final Node broker;
  private final QueryDeadline deadline;

  private RemoteLogReader(NetworkClient client, Node broker, QueryDeadline deadline) {
    this.client = client;
    this.broker = broker;
    this.deadline = deadline;
  }

  public static RemoteLog read(Admin admin, TopicQuery.ReadRemote query, QueryDeadline deadline)
      throws UnansweredException, InterruptedException {
    String doing = "reading the remote log of broker " + query.broker();
    Node broker =
        AdminFutures.get(admin.describeCluster().nodes(), doing, deadline).stream()
            .filter(node -> node.id() == query.broker())
            .findFirst()
            .orElseThrow(() -> new UnansweredException(doing + ": it is not registered", false));
    var settings = new ConfigResource(ConfigResource.Type.BROKER, broker.idString());
    if (AdminFutures.get(admin.describeConfigs(List.of(settings)).all(), doing, deadline)
        .values()
        .stream()
        .map(config -> config.get(ENABLED))
        .noneMatch(entry -> entry != null && Boolean.parseBoolean(entry.value()))) {
      return new RemoteLog(State.OFF, "tiered storage is not switched on yet");
    }
    List<TopicPartition> replicas =
        AdminFutures.get(
                admin.describeLogDirs(List.of(broker.id())).allDescriptions(), doing, deadline)
            .values()
            .stream()
            .flatMap(directories -> directories.values().stream())
            .flatMap(directory -> directory.replicaInfos().keySet().stream())
            .distinct()
            .sorted(
                Comparator.comparingInt(TopicPartition::partition)
                    .thenComparing(TopicPartition::topic))
            .toList();
    var config = new AdminClientConfig(KafkaClientProperties.admin(query.brokers(), deadline));
    try (Metrics metrics = new Metrics();
        NetworkClient client = DirectClients.create(config, List.of(broker), metrics, deadline)) {
      if (!NetworkClientUtils.awaitReady(client, broker, Time.SYSTEM, deadline.remainingMillis())) {
        throw new IOException("no connection");
      }
      return new RemoteLogReader(client, broker, deadline).readPatiently(replicas);
    } catch (IOException e) {
      throw new UnansweredException(doing + ": " + e.getMessage(), false);
    }
  }

  private RemoteLog readPatiently(List<TopicPartition> replicas)
      throws IOException, InterruptedException {
    RemoteLog result = readSample(sample(replicas));
    for (int tries = 1; tries < TRIES && result.state() == State.FAILING; tries++) {
      if (deadline.remainingMillis() < deadline.totalMillis() / 2) {
        break;
      }
      Thread.sleep(PAUSE_MILLIS);
      result = readSample(sample(replicas));
    }
    return result;
  }

  /** Returns the first local offset of some partitions that have earlier messages. */
  private Map<TopicPartition, Long> sample(List<TopicPartition> replicas) throws IOException {
    Map<TopicPartition, Long> sample = new LinkedHashMap<>();
    for (List<TopicPartition> page : AdminPages.split(replicas, PAGE)) {
      var locals = offsets(page, ListOffsetsRequest.EARLIEST_LOCAL_TIMESTAMP);
      var starts = offsets(page, ListOffsetsRequest.EARLIEST_TIMESTAMP);
      for (TopicPartition partition : page) {
        // An offset is -1 if the replica has just been moved or deleted.
        long start = Objects.requireNonNull(starts.get(partition)).offset();
        long local = Objects.requireNonNull(locals.get(partition)).offset();
        if (start >= 0 && start < local) {
          sample.put(partition, local);
        }
        if (sample.size() == SAMPLE) {
          return sample;
        }
      }
    }
    return sample;
  }

  private RemoteLog readSample(Map<TopicPartition, Long> localStarts) throws IOException {
    if (localStarts.isEmpty()) {
      return new RemoteLog(State.READABLE, "no message is only in the remote tier yet");
    }
    for (var found : offsets(localStarts.keySet(), 0).entrySet()) {
      long localStart = Objects.requireNonNull(localStarts.get(found.getKey()));
      RemoteLog problem = problem(found.getKey(), found.getValue(), localStart);
      if (problem != null) {
        return problem;
      }
    }
    return new RemoteLog(
        State.READABLE,
        "read from the remote tier: "
            + localStarts.keySet().stream().map(String::valueOf).collect(Collectors.joining(", ")));
  }

  /** Evaluates the search for a partition's oldest message; null if it has succeeded. */
  static @Nullable RemoteLog problem(
      TopicPartition partition, ListOffsetsPartitionResponse oldest, long localStart) {
    Errors error = Errors.forCode(oldest.errorCode());
    return switch (error) {
      case NONE ->
          oldest.offset() < localStart
              ? null
              : new RemoteLog(
                  State.FAILING,
                  partition + " has no known remote segment before offset " + localStart);
      case REPLICA_NOT_AVAILABLE,
          NOT_LEADER_OR_FOLLOWER,
          UNKNOWN_TOPIC_OR_PARTITION,
          OFFSET_NOT_AVAILABLE,
          LEADER_NOT_AVAILABLE ->
          new RemoteLog(
              State.LOADING, "the remote segments of " + partition + " are not loaded yet");
      case REQUEST_TIMED_OUT ->
          new RemoteLog(State.SLOW, "the remote tier has not answered for " + partition);
      default ->
          new RemoteLog(
              State.FAILING, partition + " cannot be read from the remote tier: " + error.name());
    };
  }

  private Map<TopicPartition, ListOffsetsPartitionResponse> offsets(
      Collection<TopicPartition> partitions, long timestamp) throws IOException {
    Map<TopicPartition, ListOffsetsPartition> asked = new HashMap<>();
    for (TopicPartition each : partitions) {
      asked.put(
          each,
          new ListOffsetsPartition().setPartitionIndex(each.partition()).setTimestamp(timestamp));
    }
    ListOffsetsRequest.Builder request =
        ListOffsetsRequest.Builder.forReplica(
                ApiKeys.LIST_OFFSETS.latestVersion(), ListOffsetsRequest.DEBUGGING_REPLICA_ID)
            .setTargetTimes(ListOffsetsRequest.toListOffsetsTopics(asked))
            .setTimeoutMs(deadline.remainingMillis() / 2);
    ClientResponse response =
        NetworkClientUtils.sendAndReceive(
            client,
            client.newClientRequest(broker.idString(), request, Time.SYSTEM.milliseconds(), true),
            Time.SYSTEM);
    Map<TopicPartition, ListOffsetsPartitionResponse> found = new HashMap<>();
    for (var topic : ((ListOffsetsResponse) response.responseBody()).topics()) {
      topic
          .partitions()
          .forEach(
              each -> found.put(new TopicPartition(topic.name(), each.partitionIndex()), each));
    }
    return found;
  }
}
