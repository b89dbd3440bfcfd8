package io.groundwork.probe.cluster;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.MigrationQuery.Contents;
import io.groundwork.probe.client.AdminFutures;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.QueryDeadline;
import io.groundwork.probe.topics.KafkaLayouts;
import io.groundwork.probe.topics.TopicMinimums;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.quota.ClientQuotaFilter;

/** Reads what a cluster stores besides messages, in the same way with and without ZooKeeper. */
public final class ClusterContents {
  /** The brokers' values that decide which messages a topic without its own accepts and keeps. */
  private static final Set<String> INHERITED =
      Set.of(
          TopicMinimums.SETTING,
          "unclean.leader.election.enable",
          "log.cleanup.policy",
          "log.retention.bytes",
          "log.retention.hours",
          "log.retention.minutes",
          "log.retention.ms",
          "message.max.bytes");

  /** Topics for each request, because the answer contains all settings of each topic. */
  private static final int BATCH = 500;

  private final Admin admin;
  private final QueryDeadline deadline;
  private final Map<String, String> found = new TreeMap<>();

  public ClusterContents(Admin admin, QueryDeadline deadline) {
    this.admin = admin;
    this.deadline = deadline;
  }

  public Answer read() throws UnansweredException, InterruptedException {
    List<String> topics = readTopics();
    for (int from = 0; from < topics.size(); from += BATCH) {
      readSettings(
          ConfigResource.Type.TOPIC, topics.subList(from, Math.min(topics.size(), from + BATCH)));
    }
    readSettings(
        ConfigResource.Type.BROKER,
        KafkaLayouts.brokers(admin, deadline).stream().map(String::valueOf).toList());
    readQuotas();
    readAccounts();
    readOffsets();
    return new Answer.Tree(found);
  }

  private List<String> readTopics() throws UnansweredException, InterruptedException {
    Map<String, TopicDescription> topics = new KafkaMetadataReader(admin, deadline).topics();

    topics.forEach(
        (name, topic) -> {
          StringBuilder text = new StringBuilder("id " + topic.topicId() + ", replicas");
          topic
              .partitions()
              .forEach(
                  each ->
                      text.append(' ')
                          .append(each.replicas().stream().map(node -> node.id()).toList()));
          found.put(Contents.TOPIC + name, text.toString());
        });
    return List.copyOf(topics.keySet());
  }

  private void readSettings(ConfigResource.Type type, List<String> names)
      throws UnansweredException, InterruptedException {
    boolean isBroker = type == ConfigResource.Type.BROKER;
    List<ConfigResource> resources =
        names.stream().map(name -> new ConfigResource(type, name)).toList();
    AdminFutures.get(admin.describeConfigs(resources).all(), "reading the settings", deadline)
        .forEach(
            (resource, config) -> {
              for (ConfigEntry entry : config.entries()) {
                if (isBroker
                    ? isOfBroker(entry)
                    : entry.source() == ConfigSource.DYNAMIC_TOPIC_CONFIG) {
                  found.put(
                      Contents.SETTING
                          + entry.name()
                          + (isBroker ? " of broker " : " of topic ")
                          + resource.name(),
                      entry.isSensitive() ? "hidden" : String.valueOf(entry.value()));
                }
              }
            });
  }

  private static boolean isOfBroker(ConfigEntry entry) {
    return INHERITED.contains(entry.name())
        || entry.source() == ConfigSource.DYNAMIC_BROKER_CONFIG
        || entry.source() == ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG;
  }

  private void readQuotas() throws UnansweredException, InterruptedException {
    AdminFutures.get(
            admin.describeClientQuotas(ClientQuotaFilter.all()).entities(),
            "reading the quotas",
            deadline)
        .forEach(
            (entity, quotas) -> {
              Map<String, String> names = new TreeMap<>();
              entity
                  .entries()
                  .forEach((kind, name) -> names.put(kind, name == null ? "<default>" : name));
              quotas.forEach(
                  (kind, value) ->
                      found.put(Contents.QUOTA + kind + " of " + names, value.toString()));
            });
  }

  private void readAccounts() throws UnansweredException, InterruptedException {
    AdminFutures.get(admin.describeUserScramCredentials().all(), "listing users", deadline)
        .forEach(
            (user, description) ->
                found.put(
                    Contents.USER + user,
                    description.credentialInfos().stream()
                        .map(each -> each.mechanism() + "/" + each.iterations())
                        .sorted()
                        .toList()
                        .toString()));
    KafkaFuture<Collection<AclBinding>> rights = admin.describeAcls(AclBindingFilter.ANY).values();
    AdminFutures.await(rights, "listing rights", SecurityDisabledException.class, deadline);
    if (!rights.isCompletedExceptionally()) {
      AdminFutures.get(rights, "listing rights", deadline)
          .forEach(
              right -> found.put(Contents.RIGHT + KafkaAccountChanges.describe(right), "granted"));
    }
  }

  private void readOffsets() throws UnansweredException, InterruptedException {
    Map<String, ListConsumerGroupOffsetsSpec> groups = new TreeMap<>();
    for (GroupListing group :
        AdminFutures.get(admin.listGroups().all(), "listing groups", deadline)) {
      if (group.protocol().isEmpty() || group.protocol().equals("consumer")) {
        groups.put(group.groupId(), new ListConsumerGroupOffsetsSpec());
      }
    }
    if (groups.isEmpty()) {
      return;
    }
    AdminFutures.get(admin.listConsumerGroupOffsets(groups).all(), "reading the offsets", deadline)
        .forEach(
            (group, offsets) ->
                offsets.forEach(
                    (partition, offset) -> {
                      if (offset != null) {
                        found.put(
                            Contents.OFFSET + "of group " + group + " in " + partition,
                            Long.toString(offset.offset()));
                      }
                    }));
  }
}
