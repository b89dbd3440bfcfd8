package io.groundwork.controller.explorer;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TransactionalIdNotFoundException;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Asks a cluster with Kafka's own clients, as one user. A failure is a {@link KafkaException}. */
final class KafkaView implements AutoCloseable {
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(45);
  private static final List<String> OWN_TOPICS = List.of("orders", "archive", "extra");

  private final Map<String, Object> connection;
  private final Admin admin;

  KafkaView(Map<String, Object> connection) {
    this.connection = connection;
    admin = Admin.create(connection);
  }

  static <T> T await(Future<T> future) {
    try {
      return future.get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof KafkaException cause ? cause : new KafkaException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** Returns the topics that steps create, as far as they exist. */
  List<String> ownTopics() {
    return existing(OWN_TOPICS);
  }

  private List<String> existing(List<String> topics) {
    return topics.stream().filter(await(admin.listTopics().names())::contains).toList();
  }

  Ledger.Content read(List<String> topics, List<String> groups) {
    Ledger.Content content = new Ledger.Content(new HashMap<>(), new HashMap<>());
    try (var consumer =
        new KafkaConsumer<>(connection, new StringDeserializer(), new StringDeserializer())) {
      List<TopicPartition> partitions =
          existing(topics).stream()
              .flatMap(topic -> consumer.partitionsFor(topic).stream())
              .map(each -> new TopicPartition(each.topic(), each.partition()))
              .toList();
      consumer.assign(partitions);
      Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
      Instant deadline = Instant.now().plus(READ_TIMEOUT);
      while (partitions.stream().anyMatch(each -> consumer.position(each) < ends.get(each))) {
        if (Instant.now().isAfter(deadline)) {
          throw new TimeoutException("not read up to " + ends);
        }
        for (ConsumerRecord<String, String> each : consumer.poll(Duration.ofMillis(100))) {
          content
              .messages()
              .put(
                  new Ledger.Message(
                      new TopicPartition(each.topic(), each.partition()), each.value()),
                  each.offset());
        }
      }
    }
    for (String group : groups) {
      await(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata())
          .forEach((partition, offset) -> {
            if (offset != null) {
              content.commits().put(new Ledger.Reader(group, partition), offset.offset());
            }
          });
    }
    return content;
  }

  /**
   * Writes a message into each partition of these topics, and reads up to it. It fills several
   * packets, and in archive it is as old as the others.
   */
  void useEveryPartition() {
    List<String> topics = ownTopics();
    Map<String, Object> settings = new HashMap<>(connection);
    settings.put("delivery.timeout.ms", (int) READ_TIMEOUT.toMillis());
    try (var producer =
        new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      topics.stream()
          .flatMap(topic -> producer.partitionsFor(topic).stream())
          .map(each -> {
            Duration age = Duration.ofDays(each.topic().equals("archive") ? 2 : 0);
            long time = Instant.now().minus(age).toEpochMilli();
            return producer.send(
                new ProducerRecord<>(
                    each.topic(), each.partition(), time, "health", "x".repeat(8000)));
          })
          .toList()
          .forEach(KafkaView::await);
    }
    read(topics, List.of());
  }

  boolean hasAssignedShareMember(String group) {
    try {
      return await(admin.describeShareGroups(List.of(group)).all()).get(group).members().stream()
          .anyMatch(member -> !member.assignment().topicPartitions().isEmpty());
    } catch (GroupIdNotFoundException notYet) {
      return false;
    }
  }

  ClusterState state() {
    Set<String> lines = new HashSet<>();
    for (TopicDescription topic :
        await(admin.describeTopics(ownTopics()).allTopicNames()).values()) {
      String subject = "kafka topic " + topic.name() + " ";
      topic
          .partitions()
          .forEach(each ->
              lines.add(
                  subject
                      + "replicas of partition "
                      + each.partition()
                      + " = "
                      + each.replicas().size()));
      ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic.name());
      await(admin.describeConfigs(List.of(resource)).all()).get(resource).entries().stream()
          .filter(entry -> entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)
          .forEach(entry -> lines.add(subject + entry.name() + " = " + entry.value()));
    }
    await(admin.describeClientQuotas(ClientQuotaFilter.all()).entities())
        .forEach((entity, limits) ->
            limits.forEach((name, limit) ->
                lines.add("kafka quota " + entity.entries() + " " + name + " = " + limit)));
    if (connection.containsKey("security.protocol")) {
      await(admin.describeAcls(AclBindingFilter.ANY).values())
          .forEach(acl -> lines.add("kafka acl " + acl.entry().principal() + " = " + acl));
    }
    return new ClusterState(lines);
  }

  void commit(String group, Map<TopicPartition, OffsetAndMetadata> offsets) {
    await(admin.alterConsumerGroupOffsets(group, offsets).all());
  }

  void setTopicProperty(String topic, String name, String value) {
    AlterConfigOp set = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
    await(
        admin
            .incrementalAlterConfigs(
                Map.of(new ConfigResource(ConfigResource.Type.TOPIC, topic), List.of(set)))
            .all());
  }

  boolean logsIn() {
    try {
      return await(admin.describeCluster().clusterId()) != null;
    } catch (AuthenticationException refused) {
      return false;
    }
  }

  /** Returns what the brokers allow this user, in the words of {@link Permissions}. */
  Set<String> permissions(List<String> topics) {
    Set<String> allowed = new TreeSet<>();
    var described =
        admin.describeTopics(topics, new DescribeTopicsOptions().includeAuthorizedOperations(true));
    described
        .topicNameValues()
        .forEach((topic, answer) -> {
          if (isAuthorized(answer)) {
            await(answer)
                .authorizedOperations()
                .forEach(operation ->
                    allowed.add(operation.name().toLowerCase(Locale.ROOT) + " " + topic));
          }
        });
    for (String name : Permissions.NAMES) {
      if (isAuthorized(admin.listConsumerGroupOffsets(name).all())) {
        allowed.add("groups " + name);
      }
      if (isAuthorized(admin.describeTransactions(List.of(name)).all())) {
        allowed.add("transactions " + name);
      }
    }
    if (await(
            admin
                .describeCluster(new DescribeClusterOptions().includeAuthorizedOperations(true))
                .authorizedOperations())
        .contains(AclOperation.ALTER)) {
      allowed.add(Permissions.ALTER_CLUSTER);
    }
    return allowed;
  }

  private static boolean isAuthorized(Future<?> answer) {
    try {
      await(answer);
      return true;
    } catch (TransactionalIdNotFoundException allowedToKnow) {
      return true;
    } catch (AuthorizationException refused) {
      return false;
    }
  }

  @Override
  public void close() {
    admin.close(Duration.ZERO);
  }
}
