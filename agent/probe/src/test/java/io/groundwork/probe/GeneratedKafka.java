package io.groundwork.probe;

import static io.groundwork.probe.FakeAdmin.done;
import static io.groundwork.probe.FakeAdmin.failed;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigType;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.DescribeClusterResult;
import org.apache.kafka.clients.admin.DescribeConfigsResult;
import org.apache.kafka.clients.admin.DescribeConsumerGroupsResult;
import org.apache.kafka.clients.admin.DescribeLogDirsResult;
import org.apache.kafka.clients.admin.DescribeMetadataQuorumResult;
import org.apache.kafka.clients.admin.DescribeTopicsResult;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsResult;
import org.apache.kafka.clients.admin.ListGroupsResult;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.ListPartitionReassignmentsResult;
import org.apache.kafka.clients.admin.ListTopicsResult;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.MemberAssignment;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ReplicaInfo;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.admin.TopicListing;
import org.apache.kafka.clients.admin.internals.CoordinatorKey;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.CoordinatorNotAvailableException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.internals.KafkaFutureImpl;

/**
 * A cluster of any size that takes no memory itself. Like Kafka's client, its admin client creates
 * all objects of an answer at once, and anew for each request.
 *
 * <p>Every partition has three replicas, and the messages from offset {@link #START} to {@link
 * #END}.
 */
public final class GeneratedKafka {
  public static final long START = 5_000_000_000L;
  public static final long END = START + 100;
  private static final String PREFIX = "shop.orders.payment-authorization.events.eu-central.v";
  private static final String OFFSETS = "__consumer_offsets";
  private static final int BROKERS = 30;
  private static final int FIRST_ID = 1001;
  private static final int SETTINGS = 36;

  /** The offsets of each group, which are created when they are requested. */
  public final Map<String, Supplier<Map<TopicPartition, Long>>> groups = new TreeMap<>();

  /** The partitions of a member of each group that has one. */
  public final Map<String, Set<TopicPartition>> members = new HashMap<>();

  /** The types of the groups that are not classic. */
  public final Map<String, GroupType> types = new HashMap<>();

  /** What Kafka 4.2 and later count for each partition of a share group. */
  public Optional<Long> shareLag = Optional.empty();

  public final Set<String> withoutCoordinator = new HashSet<>();
  public final Set<TopicPartition> withoutLeader = new HashSet<>();

  /** The leader of __consumer_offsets at each request; the last one stays. Empty: no such topic. */
  public final List<Node> coordinators = new ArrayList<>();

  /** The largest number of partitions in one request for their offsets. */
  public int largestOffsetRequest;

  /** Where an open transaction begins in every partition. */
  public long lastStable = END;

  /** The leader epoch of all committed offsets. That of the partitions is 1. */
  public Optional<Integer> committedEpoch = Optional.of(7);

  private final int topics;
  private final int partitions;
  private final List<Node> brokers =
      IntStream.range(0, BROKERS).mapToObj(at -> new Node(FIRST_ID + at, "b" + at, 9092)).toList();

  /**
   * @param partitions of each topic
   */
  public GeneratedKafka(int topics, int partitions) {
    this.topics = topics;
    this.partitions = partitions;
  }

  public static String topic(int number) {
    return PREFIX + (1_000_000 + number);
  }

  /** Adds a group with the same offset in all partitions of some topics. */
  public void group(String name, int fromTopic, int toTopic, long offset) {
    groups.put(
        name,
        () -> {
          Map<TopicPartition, Long> offsets = new AppendedMap<>();
          for (int topic = fromTopic; topic < toTopic; topic++) {
            String topicName = topic(topic);
            for (int number = 0; number < partitions; number++) {
              offsets.put(new TopicPartition(topicName, number), offset);
            }
          }
          return offsets;
        });
  }

  public Admin admin() {
    return (Admin)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {Admin.class},
            (proxy, method, arguments) -> answer(method.getName(), arguments));
  }

  private Object answer(String method, Object[] arguments) {
    return switch (method) {
      case "describeCluster" ->
          FakeAdmin.create(DescribeClusterResult.class, done(brokers), null, done("id"), null);
      case "describeMetadataQuorum" ->
          FakeAdmin.create(
              DescribeMetadataQuorumResult.class, failed(new UnsupportedOperationException()));
      case "listPartitionReassignments" ->
          FakeAdmin.create(ListPartitionReassignmentsResult.class, done(Map.of()));
      case "listTopics" -> FakeAdmin.create(ListTopicsResult.class, done(listings()));
      case "describeTopics" ->
          FakeAdmin.create(
              DescribeTopicsResult.class,
              null,
              each(arguments[0], name -> done(describe((String) name))));
      case "describeConfigs" ->
          FakeAdmin.create(DescribeConfigsResult.class, each(arguments[0], of -> done(settings())));
      case "describeLogDirs" ->
          FakeAdmin.create(
              DescribeLogDirsResult.class,
              each(arguments[0], id -> done(directories((Integer) id))));
      case "listOffsets" ->
          listOffsets(
              (Map<?, ?>) arguments[0],
              ((ListOffsetsOptions) arguments[1]).isolationLevel() == IsolationLevel.READ_COMMITTED
                  ? lastStable
                  : END);
      case "listGroups" -> FakeAdmin.create(ListGroupsResult.class, done(groupListings()));
      case "listConsumerGroupOffsets" -> committed((Map<?, ?>) arguments[0]);
      case "listShareGroupOffsets" ->
          NewerGroups.startOffsets(((Map<?, ?>) arguments[0]).keySet(), groups, shareLag);
      case "describeShareGroups" -> NewerGroups.share((Collection<?>) arguments[0], members);
      case "describeStreamsGroups" -> NewerGroups.streams((Collection<?>) arguments[0], members);
      case "describeConsumerGroups" ->
          FakeAdmin.create(
              DescribeConsumerGroupsResult.class, each(arguments[0], name -> group((String) name)));
      default -> throw new UnsupportedOperationException(method);
    };
  }

  private static Map<Object, KafkaFuture<?>> each(
      Object keys, Function<Object, KafkaFuture<?>> answer) {
    Map<Object, KafkaFuture<?>> answers = new HashMap<>();
    ((Collection<?>) keys).forEach(key -> answers.put(key, answer.apply(key)));
    return answers;
  }

  private Map<String, TopicListing> listings() {
    Map<String, TopicListing> listings = new HashMap<>();
    for (int number = 0; number < topics; number++) {
      String name = topic(number);
      listings.put(name, new TopicListing(name, Uuid.ONE_UUID, false));
    }
    if (!coordinators.isEmpty()) {
      listings.put(OFFSETS, new TopicListing(OFFSETS, Uuid.ONE_UUID, true));
    }
    return listings;
  }

  private TopicDescription describe(String name) {
    if (name.equals(OFFSETS)) {
      Node leader = coordinators.size() > 1 ? coordinators.remove(0) : coordinators.get(0);
      return new TopicDescription(
          name, true, List.of(new TopicPartitionInfo(0, leader, brokers, brokers)));
    }
    int topic = Integer.parseInt(name.substring(PREFIX.length())) - 1_000_000;
    List<TopicPartitionInfo> all = new ArrayList<>();
    for (int number = 0; number < partitions; number++) {
      List<Node> replicas = new ArrayList<>();
      for (int replica = 0; replica < 3; replica++) {
        replicas.add(brokers.get((topic * partitions + number + replica) % BROKERS));
      }
      boolean isLed =
          withoutLeader.isEmpty() || !withoutLeader.contains(new TopicPartition(name, number));
      all.add(
          new TopicPartitionInfo(
              number, isLed ? replicas.get(0) : null, replicas, new ArrayList<>(replicas)));
    }
    return new TopicDescription(name, false, all, Set.of(), Uuid.ONE_UUID);
  }

  /** Three of the settings are a topic's own. */
  private static Config settings() {
    List<ConfigEntry> entries = new ArrayList<>();
    for (int at = 0; at < SETTINGS; at++) {
      entries.add(
          new ConfigEntry(
              at == 0 ? "min.insync.replicas" : "message.setting." + at,
              Integer.toString(2 + at),
              at < 3 ? ConfigSource.DYNAMIC_TOPIC_CONFIG : ConfigSource.DEFAULT_CONFIG,
              false,
              false,
              List.of(),
              ConfigType.STRING,
              null));
    }
    return new Config(entries);
  }

  private Map<String, LogDirDescription> directories(int broker) {
    Map<TopicPartition, ReplicaInfo> replicas = new AppendedMap<>();
    for (int topic = 0; topic < topics; topic++) {
      String name = topic(topic);
      for (int number = 0; number < partitions; number++) {
        if (Math.floorMod(broker - FIRST_ID - topic * partitions - number, BROKERS) < 3) {
          replicas.put(new TopicPartition(name, number), new ReplicaInfo(START + number, 0, false));
        }
      }
    }
    return Map.of("/data", new LogDirDescription(null, replicas));
  }

  /** Kafka's client would wait for a partition without a leader. */
  private Object listOffsets(Map<?, ?> wanted, long end) {
    largestOffsetRequest = Math.max(largestOffsetRequest, wanted.size());
    return FakeAdmin.create(
        ListOffsetsResult.class,
        each(
            wanted.keySet(),
            partition -> {
              long offset = wanted.get(partition) instanceof OffsetSpec.EarliestSpec ? START : end;
              return withoutLeader.contains((TopicPartition) partition)
                  ? new KafkaFutureImpl<>()
                  : done(new ListOffsetsResultInfo(offset, 1, Optional.of(1)));
            }));
  }

  private List<GroupListing> groupListings() {
    return groups.keySet().stream()
        .map(name ->
            new GroupListing(
                name,
                Optional.of(types.getOrDefault(name, GroupType.CLASSIC)),
                types.getOrDefault(name, GroupType.CONSUMER).name().toLowerCase(Locale.ROOT),
                Optional.of(state(name))))
        .toList();
  }

  private GroupState state(String group) {
    return members.containsKey(group) ? GroupState.STABLE : GroupState.EMPTY;
  }

  private Object committed(Map<?, ?> asked) {
    Map<CoordinatorKey, KafkaFuture<?>> answers = new HashMap<>();
    for (Object each : asked.keySet()) {
      String group = (String) each;
      Map<TopicPartition, OffsetAndMetadata> offsets = new AppendedMap<>();
      groups
          .getOrDefault(group, Map::of)
          .get()
          .forEach((partition, offset) ->
              offsets.put(partition, new OffsetAndMetadata(offset, committedEpoch, "")));
      answers.put(
          CoordinatorKey.byGroupId(group),
          withoutCoordinator.contains(group)
              ? failed(new CoordinatorNotAvailableException("loading"))
              : done(types.get(group) == GroupType.SHARE ? Map.of() : offsets));
    }
    return FakeAdmin.create(ListConsumerGroupOffsetsResult.class, answers);
  }

  private KafkaFuture<?> group(String name) {
    if (!groups.containsKey(name)
        || types.getOrDefault(name, GroupType.CONSUMER) != GroupType.CONSUMER) {
      return failed(new GroupIdNotFoundException(name));
    }
    Optional<?> none = Optional.empty();
    List<MemberDescription> all =
        Stream.ofNullable(members.get(name))
            .map(own ->
                FakeAdmin.create(
                    MemberDescription.class,
                    "m",
                    none,
                    none,
                    "c",
                    "h",
                    new MemberAssignment(own),
                    none,
                    none,
                    none))
            .toList();
    return done(
        FakeAdmin.create(
            ConsumerGroupDescription.class,
            name,
            false,
            all,
            "",
            GroupType.CLASSIC,
            state(name),
            null,
            Set.of(),
            none,
            none));
  }
}
