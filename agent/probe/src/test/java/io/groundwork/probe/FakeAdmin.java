package io.groundwork.probe;

import java.lang.reflect.Constructor;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AddRaftVoterResult;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigsResult;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigType;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.DeleteTopicsResult;
import org.apache.kafka.clients.admin.DescribeClientQuotasResult;
import org.apache.kafka.clients.admin.DescribeClusterResult;
import org.apache.kafka.clients.admin.DescribeConfigsResult;
import org.apache.kafka.clients.admin.DescribeFeaturesResult;
import org.apache.kafka.clients.admin.DescribeMetadataQuorumResult;
import org.apache.kafka.clients.admin.DescribeTopicsResult;
import org.apache.kafka.clients.admin.ElectLeadersResult;
import org.apache.kafka.clients.admin.FeatureMetadata;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.ListTopicsResult;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.QuorumInfo.ReplicaState;
import org.apache.kafka.clients.admin.RaftVoterEndpoint;
import org.apache.kafka.clients.admin.RemoveRaftVoterResult;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.admin.TopicListing;
import org.apache.kafka.clients.admin.UnregisterControllerResult;
import org.apache.kafka.clients.admin.UpdateFeaturesResult;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.InvalidUpdateVersionException;
import org.apache.kafka.common.errors.ThrottlingQuotaExceededException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.internals.KafkaFutureImpl;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.jspecify.annotations.Nullable;

/** The state of a Kafka cluster, and an admin client that reads and changes it. */
public final class FakeAdmin {
  private static final long NOW = 1_000_000;

  /** The controllers with a vote, and the other nodes that follow them. 3000 is active. */
  public final Map<Integer, ReplicaState> voters = new TreeMap<>();

  public final Map<Integer, ReplicaState> observers = new TreeMap<>();

  /** The listener of the active controller. Kafka adds no voter without it. */
  public String listener = "CONTROLLER";

  public final Map<String, TopicDescription> topics = new LinkedHashMap<>();
  public final Map<String, Short> features = new TreeMap<>();
  public final Map<ConfigResource, List<ConfigEntry>> settings = new HashMap<>();

  /** The changes in their order, and the errors of the next ones. */
  public final List<String> changes = new ArrayList<>();

  public final List<Exception> refusals = new ArrayList<>();

  /** The limits by their entity, and the partitions that Kafka has counted against them. */
  public final Map<Map<String, String>, Map<String, Double>> quotas = new HashMap<>();

  public int chargedPartitions;

  /** How often other features than metadata.version are refused. */
  public int unsupportedAnswers;

  /** Runs when the features change. */
  public Runnable afterFeatures = () -> {};

  /** Gets each altered setting. The cluster shows only what a test then sets. */
  public BiConsumer<ConfigResource, ConfigEntry> onAltered = (resource, entry) -> {};

  /** Runs before settings are read. */
  public Runnable beforeDescribe = () -> {};

  private final List<Node> brokers =
      IntStream.range(0, 3).mapToObj(id -> new Node(id, "10.0.0." + id, 9092)).toList();

  public static ReplicaState replica(int id, Uuid directory, long millisBehind) {
    return create(
        ReplicaState.class,
        id,
        directory,
        1L,
        OptionalLong.of(NOW - millisBehind),
        millisBehind < 0 ? OptionalLong.empty() : OptionalLong.of(NOW - millisBehind));
  }

  /** Adds a topic with one partition. */
  public void topic(
      String name, List<Integer> replicas, List<Integer> inSync, Integer... eligible) {
    TopicPartitionInfo partition =
        new TopicPartitionInfo(
            0, null, nodes(replicas), nodes(inSync), nodes(List.of(eligible)), List.of());
    topics.put(name, new TopicDescription(name, false, List.of(partition)));
  }

  private List<Node> nodes(List<Integer> ids) {
    return ids.stream().map(brokers::get).toList();
  }

  /** Sets a value of a topic, a broker, or with an empty name of all brokers. */
  public void set(
      ConfigResource.Type type,
      String of,
      ConfigSource source,
      String name,
      @Nullable String value) {
    settings
        .computeIfAbsent(new ConfigResource(type, of), resource -> new ArrayList<>())
        .add(
            new ConfigEntry(name, value, source, false, false, List.of(), ConfigType.STRING, null));
  }

  public Admin admin() {
    return (Admin)
        Proxy.newProxyInstance(
            FakeAdmin.class.getClassLoader(),
            new Class<?>[] {Admin.class},
            (proxy, method, arguments) -> answer(method.getName(), arguments));
  }

  /** Returns a client that can only describe the controllers, with this answer. */
  public static Admin withQuorum(KafkaFuture<?> answer) {
    return (Admin)
        Proxy.newProxyInstance(
            FakeAdmin.class.getClassLoader(),
            new Class<?>[] {Admin.class},
            (proxy, method, arguments) -> create(DescribeMetadataQuorumResult.class, answer));
  }

  private Object answer(String method, Object[] arguments) {
    return switch (method) {
      case "describeCluster" ->
          create(DescribeClusterResult.class, done(brokers), null, null, null);
      case "describeMetadataQuorum" -> create(DescribeMetadataQuorumResult.class, quorum());
      case "addRaftVoter" -> add((Integer) arguments[0], (Uuid) arguments[1], arguments[2]);
      case "removeRaftVoter" -> remove((Integer) arguments[0], (Uuid) arguments[1]);
      case "unregisterController" ->
          create(UnregisterControllerResult.class, unregister((Integer) arguments[0]));
      case "listTopics" -> create(ListTopicsResult.class, done(listings()));
      case "describeTopics" ->
          create(DescribeTopicsResult.class, null, described((Collection<?>) arguments[0]));
      case "describeConfigs" ->
          create(DescribeConfigsResult.class, configurations((Collection<?>) arguments[0]));
      case "createTopics" -> createTopics((Collection<?>) arguments[0]);
      case "deleteTopics" -> deleteTopics((Collection<?>) arguments[0]);
      case "describeClientQuotas" -> describeQuotas();
      case "listOffsets" -> listOffsets(((Map<?, ?>) arguments[0]).keySet());
      case "electLeaders" -> electLeaders((Collection<?>) arguments[1]);
      case "describeFeatures" -> create(DescribeFeaturesResult.class, done(featureMetadata()));
      case "incrementalAlterConfigs" -> alter((Map<?, ?>) arguments[0]);
      case "updateFeatures" -> update((Map<?, ?>) arguments[0]);
      default -> throw new UnsupportedOperationException(method);
    };
  }

  private KafkaFuture<?> unregister(int controller) {
    return features.getOrDefault("metadata.version", (short) 0) < 33
        ? failed(new UnsupportedVersionException("The current MetadataVersion is too old"))
        : change(() -> null, "unregister " + controller);
  }

  /** As with ZooKeeper, the request succeeds, and each partition has its own error. */
  private Object electLeaders(Collection<?> partitions) {
    Optional<Throwable> error =
        refusals.isEmpty() ? Optional.empty() : Optional.of(refusals.remove(0));
    Map<Object, Optional<Throwable>> answers = new HashMap<>();
    partitions.forEach(partition -> answers.put(partition, error));
    return create(ElectLeadersResult.class, done(answers));
  }

  private Object listOffsets(Collection<?> partitions) {
    KafkaFuture<?> answer =
        change(() -> new ListOffsetsResultInfo(0, -1, Optional.empty()), "list offsets");
    Map<Object, KafkaFuture<?>> answers = new HashMap<>();
    partitions.forEach(partition -> answers.put(partition, answer));
    return create(ListOffsetsResult.class, answers);
  }

  private Object describeQuotas() {
    Map<ClientQuotaEntity, Map<String, Double>> entities = new HashMap<>();
    quotas.forEach((entity, limits) -> entities.put(new ClientQuotaEntity(entity), limits));
    return create(DescribeClientQuotasResult.class, done(entities));
  }

  private Object createTopics(Collection<?> wanted) {
    Map<String, KafkaFuture<?>> results = new HashMap<>();
    for (Object each : wanted) {
      results.put(((NewTopic) each).name(), createTopic((NewTopic) each));
    }
    return create(CreateTopicsResult.class, results);
  }

  /** Has the order of a controller's checks. Like it, it charges for a validation, too. */
  private KafkaFuture<?> createTopic(NewTopic topic) {
    if (topic.replicasAssignments() != null && topics.containsKey(topic.name())) {
      return failed(new TopicExistsException(topic.name()));
    }
    if (!topic.configs().getOrDefault("segment.ms", "1").matches("[0-9]+")) {
      return failed(new InvalidConfigurationException("Not a number of type LONG"));
    }
    if (topic.replicationFactor() > brokers.size()) {
      return failed(new InvalidReplicationFactorException("only 3 broker(s) are registered"));
    }
    if (!refusals.isEmpty() && refusals.get(0) instanceof ThrottlingQuotaExceededException) {
      return failed(refusals.remove(0));
    }
    chargedPartitions += Math.max(1, topic.numPartitions());
    return done(null);
  }

  private Object deleteTopics(Collection<?> names) {
    Map<Object, KafkaFuture<?>> results = new HashMap<>();
    for (Object name : names) {
      boolean exists = topics.remove(String.valueOf(name)) != null;
      results.put(name, exists ? done(null) : failed(new UnknownTopicOrPartitionException("")));
    }
    return create(DeleteTopicsResult.class, null, results);
  }

  private KafkaFuture<?> quorum() {
    return change(
        () ->
            create(
                QuorumInfo.class,
                3000,
                1L,
                1L,
                List.copyOf(voters.values()),
                List.copyOf(observers.values()),
                Map.of(
                    3000,
                    create(
                        QuorumInfo.Node.class,
                        3000,
                        List.of(new RaftVoterEndpoint(listener, "c", 9093))))),
        "");
  }

  private Object add(int id, Uuid directory, Object endpoints) {
    RaftVoterEndpoint at = (RaftVoterEndpoint) ((Collection<?>) endpoints).iterator().next();
    String what = "add " + id + " at " + at.host() + " " + at.port() + " " + at.listener();
    if (!at.listener().equals(listener)) {
      refusals.add(new InvalidRequestException("the request has no endpoint for " + listener));
    }
    return create(
        AddRaftVoterResult.class,
        change(
            () -> {
              voters.put(id, replica(id, directory, 0));
              return null;
            },
            what));
  }

  private Object remove(int id, Uuid directory) {
    return create(
        RemoveRaftVoterResult.class,
        change(
            () -> {
              voters.values().removeIf(v -> v.replicaDirectoryId().equals(directory));
              return null;
            },
            "remove " + id));
  }

  /** Applies a change, unless it is to be refused. Without a name it is only a query. */
  private KafkaFuture<?> change(Supplier<Object> effect, String what) {
    if (!what.isEmpty()) {
      changes.add(what);
    }
    return refusals.isEmpty() ? done(effect.get()) : failed(refusals.remove(0));
  }

  private Map<String, TopicListing> listings() {
    Map<String, TopicListing> listings = new TreeMap<>();
    topics.keySet().forEach(name -> listings.put(name, new TopicListing(name, null, false)));
    return listings;
  }

  /** A topic without a description has been deleted since it was listed. */
  private Map<String, KafkaFuture<?>> described(Collection<?> names) {
    Map<String, KafkaFuture<?>> described = new HashMap<>();
    for (Object name : names) {
      TopicDescription topic = topics.get(String.valueOf(name));
      described.put(
          String.valueOf(name),
          topic == null ? failed(new UnknownTopicOrPartitionException("")) : done(topic));
    }
    return described;
  }

  private Map<ConfigResource, KafkaFuture<?>> configurations(Collection<?> resources) {
    beforeDescribe.run();
    Map<ConfigResource, KafkaFuture<?>> configurations = new LinkedHashMap<>();
    for (Object resource : resources) {
      List<ConfigEntry> entries = settings.getOrDefault((ConfigResource) resource, List.of());
      configurations.put(
          (ConfigResource) resource,
          refusals.isEmpty() ? done(new Config(entries)) : failed(refusals.remove(0)));
    }
    return configurations;
  }

  private FeatureMetadata featureMetadata() {
    Map<String, FinalizedVersionRange> ranges = new HashMap<>();
    features.forEach((name, level) -> ranges.put(name, new FinalizedVersionRange(level, level)));
    return create(FeatureMetadata.class, ranges, Optional.empty(), Map.of());
  }

  private Object alter(Map<?, ?> operations) {
    operations.forEach((resource, each) -> {
      for (Object operation : (Collection<?>) each) {
        ConfigEntry entry = ((AlterConfigOp) operation).configEntry();
        changes.add("set " + entry.name() + "=" + entry.value());
        onAltered.accept((ConfigResource) resource, entry);
      }
    });
    return create(AlterConfigsResult.class, Map.of());
  }

  private Object update(Map<?, ?> updates) {
    if (!Set.of("metadata.version").containsAll(updates.keySet()) && unsupportedAnswers-- > 0) {
      return create(
          UpdateFeaturesResult.class,
          Map.of(
              "",
              failed(
                  new InvalidUpdateVersionException("Broker 2 does not support this feature."))));
    }
    new TreeMap<>(updates)
        .forEach((name, update) -> {
          FeatureUpdate to = (FeatureUpdate) update;
          changes.add(to.upgradeType() + " " + name + " to " + to.maxVersionLevel());
        });
    afterFeatures.run();
    return create(UpdateFeaturesResult.class, Map.of());
  }

  static KafkaFuture<?> done(Object value) {
    return KafkaFuture.completedFuture(value);
  }

  static KafkaFuture<?> failed(Exception error) {
    KafkaFutureImpl<Object> future = new KafkaFutureImpl<>();
    future.completeExceptionally(error);
    return future;
  }

  /** Creates an object of Kafka's client, whose constructors are not public. */
  public static <T> T create(Class<T> type, Object... arguments) {
    try {
      Constructor<?> constructor =
          Stream.of(type.getDeclaredConstructors())
              .filter(each -> each.getParameterCount() == arguments.length)
              .findFirst()
              .orElseThrow();
      constructor.setAccessible(true);
      return type.cast(constructor.newInstance(arguments));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(type + " " + Arrays.toString(arguments), e);
    }
  }
}
