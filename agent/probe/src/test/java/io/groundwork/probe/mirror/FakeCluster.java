package io.groundwork.probe.mirror;

import io.groundwork.agent.mirror.ClusterLogin;
import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.agent.mirror.NamePatterns;
import io.groundwork.probe.FakeAdmin;
import io.groundwork.probe.client.QueryDeadline;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.DescribeTopicsResult;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsResult;
import org.apache.kafka.clients.admin.ListGroupsResult;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.internals.CoordinatorKey;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.internals.KafkaFutureImpl;
import org.apache.kafka.common.record.TimestampType;
import org.jspecify.annotations.Nullable;

/** One cluster of the mirror prod, in memory. Each topic has one partition. */
final class FakeCluster {
  private static final String MARKER = "marker";
  private static final MirrorSelection NAMES = selection("", "*");

  private final FakeAdmin topics = new FakeAdmin();
  private final Map<String, List<ConsumerRecord<byte[], byte[]>>> logs = new HashMap<>();
  private final Map<String, Integer> starts = new HashMap<>();
  private final Map<String, Map<TopicPartition, OffsetAndMetadata>> groups = new HashMap<>();
  private final Map<TopicPartition, Long> positions = new HashMap<>();
  private final Set<String> hidden = new HashSet<>();

  /** Selects all topics, and these groups. */
  static MirrorSelection selection(String prefix, String... groups) {
    return new MirrorSelection(
        "prod", new NamePatterns(List.of("*")), new NamePatterns(List.of(groups)), prefix);
  }

  /** Appends the messages with these numbers, which are also their timestamps. */
  FakeCluster write(String topic, int from, int to) {
    topics.topic(topic, List.of(0), List.of(0));
    for (int i = from; i < to; i++) {
      append(topic, i, ByteBuffer.allocate(0), ByteBuffer.allocate(Integer.BYTES).putInt(i));
    }
    return this;
  }

  FakeCluster writeAt(String topic, long millis) {
    append(topic, millis, bytes(""), bytes(""));
    return this;
  }

  FakeCluster put(String topic, String key, String value) {
    append(topic, 0, bytes(key), bytes(value));
    return this;
  }

  /** Appends the marker that ends a transaction: it has an offset, but no poll returns it. */
  FakeCluster marker(String topic) {
    return put(topic, MARKER, "");
  }

  private static ByteBuffer bytes(String text) {
    return ByteBuffer.allocate(text.length()).put(text.getBytes(StandardCharsets.UTF_8));
  }

  private static boolean isPolled(ConsumerRecord<byte[], byte[]> message) {
    return !new String(message.key(), StandardCharsets.UTF_8).equals(MARKER);
  }

  FakeCluster compact(String topic) {
    topics.set(
        ConfigResource.Type.TOPIC,
        topic,
        ConfigSource.DYNAMIC_TOPIC_CONFIG,
        "cleanup.policy",
        "compact");
    return this;
  }

  /** Takes the user's ACLs on a topic away. */
  FakeCluster hide(String topic) {
    topics.topics.remove(topic);
    hidden.add(topic);
    return this;
  }

  /** Deletes the messages before an offset. */
  FakeCluster expire(String topic, int offset) {
    starts.put(topic, offset);
    return this;
  }

  FakeCluster commit(String group, String topic, long offset) {
    groups
        .computeIfAbsent(group, name -> new HashMap<>())
        .put(new TopicPartition(topic, 0), new OffsetAndMetadata(offset));
    return this;
  }

  /** Notes the offsets of one message in both clusters, as MirrorMaker does. */
  FakeCluster pair(String topic, long source, long target) {
    append(
        NAMES.pairsTopic(),
        0,
        texts(topic).putInt(0),
        ByteBuffer.allocate(16).putLong(source).putLong(target));
    return this;
  }

  /** Notes the position of a group and commits its translation, as MirrorMaker does. */
  FakeCluster checkpoint(String group, String copy, long source, long target) {
    append(
        NAMES.checkpointsTopic(),
        0,
        texts(group, copy).putInt(0),
        ByteBuffer.allocate(20)
            .putShort((short) 0)
            .putLong(source)
            .putLong(target)
            .putShort((short) 0));
    return commit(group, copy, target);
  }

  private static ByteBuffer texts(String... texts) {
    ByteBuffer bytes = ByteBuffer.allocate(100);
    for (String text : texts) {
      bytes.putShort((short) text.length()).put(text.getBytes(StandardCharsets.UTF_8));
    }
    return bytes;
  }

  private void append(String topic, long millis, ByteBuffer key, ByteBuffer value) {
    topics.topic(topic, List.of(0), List.of(0));
    log(topic)
        .add(
            new ConsumerRecord<>(
                topic,
                0,
                log(topic).size(),
                millis,
                TimestampType.CREATE_TIME,
                0,
                0,
                written(key),
                written(value),
                new RecordHeaders(),
                Optional.empty()));
  }

  private static byte[] written(ByteBuffer buffer) {
    byte[] bytes = new byte[buffer.position()];
    buffer.get(0, bytes);
    return bytes;
  }

  private List<ConsumerRecord<byte[], byte[]>> log(String topic) {
    return logs.computeIfAbsent(topic, name -> new ArrayList<>());
  }

  @SuppressWarnings("unchecked") // A proxy has no type arguments.
  ClusterClient client() {
    return new ClusterClient(
        ClusterLogin.ofMember("memory"),
        new QueryDeadline(10_000),
        proxy(Admin.class, (proxy, method, arguments) -> admin(method, arguments)),
        proxy(Consumer.class, (proxy, method, arguments) -> consumer(method, arguments)));
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(
        Proxy.newProxyInstance(FakeCluster.class.getClassLoader(), new Class<?>[] {type}, handler));
  }

  private Object admin(Method method, Object[] arguments) throws ReflectiveOperationException {
    Map<Object, KafkaFuture<?>> answers = new HashMap<>();
    return switch (method.getName()) {
      case "listOffsets" -> {
        ((Map<?, ?>) arguments[0])
            .forEach((each, which) -> answers.put(each, offset((TopicPartition) each, which)));
        yield FakeAdmin.create(ListOffsetsResult.class, answers);
      }
      case "describeTopics" -> {
        answers.putAll(
            ((DescribeTopicsResult) method.invoke(topics.admin(), arguments)).topicNameValues());
        KafkaFutureImpl<Object> denied = new KafkaFutureImpl<>();
        denied.completeExceptionally(new TopicAuthorizationException("denied"));
        hidden.forEach(topic -> answers.replace(topic, denied));
        yield FakeAdmin.create(DescribeTopicsResult.class, null, answers);
      }
      case "listGroups" -> {
        List<GroupListing> all =
            groups.keySet().stream()
                .map(name -> new GroupListing(name, Optional.empty(), "", Optional.empty()))
                .toList();
        yield FakeAdmin.create(ListGroupsResult.class, KafkaFuture.completedFuture(all));
      }
      case "listConsumerGroupOffsets" -> {
        for (Object group : ((Map<?, ?>) arguments[0]).keySet()) {
          answers.put(
              CoordinatorKey.byGroupId((String) group),
              KafkaFuture.completedFuture(groups.getOrDefault((String) group, Map.of())));
        }
        yield FakeAdmin.create(ListConsumerGroupOffsetsResult.class, answers);
      }
      default -> method.invoke(topics.admin(), arguments);
    };
  }

  private KafkaFuture<?> offset(TopicPartition partition, Object which) {
    long offset =
        which instanceof OffsetSpec.EarliestSpec
            ? starts.getOrDefault(partition.topic(), 0)
            : log(partition.topic()).size();
    return KafkaFuture.completedFuture(new ListOffsetsResultInfo(offset, -1, Optional.empty()));
  }

  /** Each poll returns all that follows the offsets that were sought. */
  private @Nullable Object consumer(Method method, Object[] arguments) {
    switch (method.getName()) {
      case "seek" -> positions.put((TopicPartition) arguments[0], (Long) arguments[1]);
      case "position" -> {
        return (long) log(((TopicPartition) arguments[0]).topic()).size();
      }
      case "poll" -> {
        Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> polled = new HashMap<>();
        positions.forEach((each, from) ->
            polled.put(
                each,
                log(each.topic()).stream().skip(from).filter(FakeCluster::isPolled).toList()));
        positions.clear();
        return new ConsumerRecords<>(polled, Map.of());
      }
      default -> {
        // Assigning and pausing change nothing that is read here.
      }
    }
    return null;
  }
}
