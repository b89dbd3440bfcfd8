package io.groundwork.probe.cluster;

import io.groundwork.agent.query.MigrationAnswer;
import io.groundwork.agent.query.MigrationQuery;
import io.groundwork.agent.query.MigrationQuery.Contents;
import io.groundwork.probe.client.AdminFutures;
import io.groundwork.probe.client.AdminPages;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.GroupKind;
import io.groundwork.probe.client.GroupList;
import io.groundwork.probe.client.GroupPage;
import io.groundwork.probe.client.QueryDeadline;
import io.groundwork.probe.topics.KafkaLayouts;
import io.groundwork.probe.topics.TopicMinimums;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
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

  /** The offsets that end a page. */
  private static final int PAGE = 100_000;

  private final Admin admin;
  private final QueryDeadline deadline;
  private final Map<String, String> found = new TreeMap<>();

  /** One of the public methods. */
  public interface Part<A> {
    A read(ClusterContents contents) throws UnansweredException, InterruptedException;
  }

  public ClusterContents(Admin admin, QueryDeadline deadline) {
    this.admin = admin;
    this.deadline = deadline;
  }

  /** Reads all that belongs neither to a topic nor to a group. */
  public MigrationAnswer.Contents read() throws UnansweredException, InterruptedException {
    readBrokers();
    readQuotas();
    readAccounts();
    return new MigrationAnswer.Contents(found);
  }

  public MigrationAnswer.Names names() throws UnansweredException, InterruptedException {
    Set<String> topics = new KafkaMetadataReader(admin, deadline).topicNames();
    Set<String> groups = new TreeSet<>();
    Set<String> standalone = new TreeSet<>();
    for (GroupListing group : GroupList.requireAll(admin, deadline)) {
      if (group.protocol().isEmpty()) {
        standalone.add(group.groupId());
      } else if (group.protocol().equals("consumer")) {
        groups.add(group.groupId());
      }
    }
    groups.addAll(standalone);
    return new MigrationAnswer.Names(
        List.copyOf(topics),
        new AdminPages(admin, deadline).countPartitions(topics),
        List.copyOf(groups),
        List.copyOf(standalone));
  }

  public MigrationAnswer.Contents topics(List<String> names)
      throws UnansweredException, InterruptedException {
    AdminPages pages = new AdminPages(admin, deadline);
    pages.topics(
        names,
        topic -> {
          StringBuilder text = new StringBuilder("id " + topic.topicId() + ", replicas");
          for (TopicPartitionInfo each : topic.partitions()) {
            text.append(' ').append(each.replicas().stream().map(Node::id).toList());
          }
          found.put(Contents.TOPIC + topic.name(), text.toString());
        });
    pages.topicSettings(
        names,
        (topic, settings) ->
            settings.entries().stream()
                .filter(entry -> entry.source() == ConfigSource.DYNAMIC_TOPIC_CONFIG)
                .forEach(entry -> addSetting(entry, "topic " + topic)));
    return new MigrationAnswer.Contents(found);
  }

  /**
   * Ends the page early if half of the time is over, so that slow coordinators only take longer.
   */
  public MigrationAnswer.OffsetPage offsets(MigrationQuery.Offsets query)
      throws UnansweredException, InterruptedException {
    List<MigrationAnswer.GroupOffsets> groups = new ArrayList<>();
    int count = 0;
    for (GroupPage page :
        GroupPage.split(admin, GroupKind.CONSUMER, query.groups(), query.partitions())) {
      Map<String, Set<String>> assigned = page.assignedTopics(group -> true, deadline);
      for (var each : page.offsets(deadline).entrySet()) {
        MigrationAnswer.GroupOffsets group =
            new MigrationAnswer.GroupOffsets(
                each.getKey(),
                assigned.containsKey(each.getKey()),
                List.copyOf(assigned.getOrDefault(each.getKey(), Set.of())),
                each.getValue());
        groups.add(group);
        count += group.count();
      }
      if (count >= PAGE || deadline.remainingMillis() < deadline.totalMillis() / 2) {
        break;
      }
    }
    return new MigrationAnswer.OffsetPage(groups);
  }

  private void readBrokers() throws UnansweredException, InterruptedException {
    List<ConfigResource> brokers =
        KafkaLayouts.brokers(admin, deadline).stream()
            .map(id -> new ConfigResource(ConfigResource.Type.BROKER, id.toString()))
            .toList();
    Map<ConfigResource, Config> settings =
        AdminFutures.get(admin.describeConfigs(brokers).all(), "reading the settings", deadline);
    settings.forEach((broker, all) ->
        all.entries().stream()
            .filter(ClusterContents::isOfBroker)
            .forEach(entry -> addSetting(entry, "broker " + broker.name())));
    settings.values().stream()
        .map(all -> all.get(Contents.OFFSET_RETENTION))
        .filter(entry -> entry != null && entry.value() != null)
        .mapToLong(entry -> Long.parseLong(entry.value().strip()))
        .min()
        .ifPresent(minutes -> found.put(Contents.OFFSET_RETENTION, Long.toString(minutes)));
  }

  private void addSetting(ConfigEntry entry, String owner) {
    found.put(
        Contents.SETTING + entry.name() + " of " + owner,
        entry.isSensitive() ? "hidden" : String.valueOf(entry.value()));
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
        .forEach((entity, quotas) -> {
          Map<String, String> names = new TreeMap<>();
          entity
              .entries()
              .forEach((kind, name) -> names.put(kind, name == null ? "<default>" : name));
          quotas.forEach(
              (kind, value) -> found.put(Contents.QUOTA + kind + " of " + names, value.toString()));
        });
  }

  private void readAccounts() throws UnansweredException, InterruptedException {
    AdminFutures.get(admin.describeUserScramCredentials().all(), "listing users", deadline)
        .forEach((user, description) ->
            found.put(
                Contents.USER + user,
                description.credentialInfos().stream()
                    .map(each -> each.mechanism() + "/" + each.iterations())
                    .sorted()
                    .toList()
                    .toString()));
    found.remove(Contents.USER + PlaceholderUser.NAME);
    KafkaFuture<Collection<AclBinding>> rights = admin.describeAcls(AclBindingFilter.ANY).values();
    AdminFutures.await(rights, "listing ACLs", SecurityDisabledException.class, deadline);
    if (!rights.isCompletedExceptionally()) {
      AdminFutures.get(rights, "listing ACLs", deadline)
          .forEach(right -> found.put(Contents.RIGHT + AclBindings.describe(right), "granted"));
    }
  }
}
