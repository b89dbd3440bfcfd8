package io.groundwork.controller.command.restore;

import io.groundwork.agent.query.BackupAnswer;
import io.groundwork.agent.query.BackupAnswer.Acl;
import io.groundwork.agent.query.BackupAnswer.Quota;
import io.groundwork.agent.query.TopicChange;
import io.groundwork.agent.query.TopicQuery;
import io.groundwork.agent.topics.TopicReader;
import io.groundwork.controller.command.backup.Backup;
import io.groundwork.controller.command.backup.Backup.Topic;
import io.groundwork.controller.command.backup.KafkaReader;
import io.groundwork.controller.command.checklist.BackupChecklist;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.accounts.ClusterQuotas;
import io.groundwork.controller.component.kafka.cluster.KafkaOwnership;
import io.groundwork.controller.component.kafka.topics.TopicValidation;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Format;
import io.groundwork.inventory.value.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the topics, ACLs and quotas of a backup that a cluster lacks. What it has stays as it is.
 */
final class DefinitionPlan {
  private static final int VALIDATE_MILLIS = 60_000;

  /** They name brokers, and belong to a move that is over. */
  private static final Set<String> THROTTLES =
      Set.of("leader.replication.throttled.replicas", "follower.replication.throttled.replicas");

  private final Backup.Kafka saved;
  private final KafkaReader cluster;

  final List<TopicChange> topics = new ArrayList<>();
  final List<Acl> denies = new ArrayList<>();
  final List<Acl> allows = new ArrayList<>();
  final List<Quota> quotas = new ArrayList<>();

  /** Say what is left out. An error is a topic that Kafka rejects; the rest goes on without it. */
  final List<Finding> findings = new ArrayList<>();

  DefinitionPlan(
      Backup.Kafka saved,
      KafkaReader cluster,
      PlanContext hosts,
      @Nullable Set<String> onlyTopics) {
    this.saved = saved;
    this.cluster = cluster;
    BackupAnswer.Accounts accounts = cluster.accounts();
    planTopics(
        saved.topics().stream()
            .filter(topic -> onlyTopics == null || onlyTopics.contains(topic.name()))
            .toList(),
        KafkaOwnership.known(hosts));
    Map<AclPlan.Fate, List<Acl>> acls = AclPlan.of(saved, accounts, hosts).missing();
    if (onlyTopics != null) {
      warn(
          "ACLs",
          acls.getOrDefault(AclPlan.Fate.RESTORED, List.of()).stream()
              .filter(acl -> onlyTopics.stream().anyMatch(topic -> covers(acl, topic)))
              .map(Acl::text)
              .toList(),
          "--topic restores only topics",
          "To restore them, run the command without --topic.");
      return;
    }
    acls.forEach(this::planAcls);
    planQuotas(Objects.requireNonNullElse(accounts.quotas(), List.of()));
    List<String> users = Objects.requireNonNullElse(accounts.users(), saved.users());
    warn(
        "users",
        saved.users().stream().filter(user -> !users.contains(user)).toList(),
        "a backup has no passwords",
        "To create one, list it under security.users, and run install.");
  }

  boolean isEmpty() {
    return topics.isEmpty() && denies.isEmpty() && allows.isEmpty() && quotas.isEmpty();
  }

  private static boolean covers(Acl acl, String topic) {
    return acl.resourceType().equals("TOPIC")
        && (acl.patternType().equals("PREFIXED")
            ? topic.startsWith(acl.name())
            : acl.name().equals(topic) || acl.name().equals("*"));
  }

  private void planTopics(List<Topic> wanted, KafkaOwnership owned) {
    Map<String, Topic> present =
        cluster.topics(cluster.catalog()).stream()
            .collect(Collectors.toMap(Topic::name, topic -> topic));
    List<String> differing = new ArrayList<>();
    List<String> ofServices = new ArrayList<>();
    List<TopicChange> missing = new ArrayList<>();
    for (Topic topic : wanted) {
      Topic now = present.get(topic.name());
      if (now == null && owned.topic(topic.name()).isPresent()) {
        ofServices.add(topic.name());
      } else if (now == null) {
        missing.add(
            new TopicChange(
                topic.name(), true, topic.partitions(), topic.replicas(), knownSettings(topic)));
      } else if (now.partitions() != topic.partitions()
          || now.replicas() != topic.replicas()
          || !lasting(now).equals(lasting(topic))) {
        differing.add(topic.name());
      }
    }
    warn(
        "topics",
        differing,
        "they exist with other partitions, replicas or settings, and stay as they are",
        "If a client has created one again by mistake, delete it with 'groundwork remove --topic', then run the command again.");
    warn(
        "topics",
        ofServices,
        "they belong to Kafka Connect or a mirror",
        "Run install, which creates them.");
    for (List<TopicChange> page : TopicReader.batches(missing)) {
      Map<String, String> rejections =
          cluster
              .ask(new TopicQuery.Validate(cluster.brokers().servers(), page, VALIDATE_MILLIS))
              .byName();
      page.stream().filter(each -> !rejections.containsKey(each.name())).forEach(topics::add);
      rejections.forEach((name, why) ->
          findings.add(
              Finding.error(
                  null,
                  BackupChecklist.NOT_RESTORED,
                  "Kafka rejects the topic " + name,
                  why,
                  "Start all brokers, or list the topic under kafka.topics with values that fit, and run install.")));
    }
  }

  private static Map<String, String> lasting(Topic topic) {
    Map<String, String> settings = new TreeMap<>(topic.settings());
    settings.keySet().removeAll(THROTTLES);
    return settings;
  }

  /** Leaves out the settings that Kafka has dropped since the backup's release. */
  private Map<String, String> knownSettings(Topic topic) {
    Version version =
        cluster.brokers().brokerOn(cluster.brokers().queryHost()).settings().version();
    Map<String, String> settings = lasting(topic);
    List<String> dropped =
        settings.keySet().stream()
            .filter(name -> TopicValidation.isDropped(name, version))
            .toList();
    dropped.forEach(settings::remove);
    warn(
        "settings of " + topic.name(),
        dropped,
        "Kafka " + version + " no longer has them",
        "The topic is restored without them.");
    return settings;
  }

  private void planAcls(AclPlan.Fate fate, List<Acl> acls) {
    if (fate == AclPlan.Fate.RESTORED) {
      acls.forEach(acl -> (acl.isDeny() ? denies : allows).add(acl));
    } else {
      warn("ACLs", acls.stream().map(Acl::text).toList(), fate.why, fate.next);
    }
  }

  private void planQuotas(List<Quota> present) {
    Map<Quota, String> values =
        present.stream().collect(Collectors.toMap(Quota::key, Quota::value));
    Set<Quota> lifted =
        ClusterQuotas.quotas(cluster.brokers()).stream()
            .filter(each -> each.value() == null)
            .map(each ->
                each.user() == null
                    ? new Quota(Map.of(), List.of("user"), each.kind(), "")
                    : new Quota(Map.of("user", each.user()), List.of(), each.kind(), ""))
            .collect(Collectors.toSet());
    List<String> differing = new ArrayList<>();
    for (Quota quota : saved.quotas()) {
      String now = values.get(quota.key());
      if (now == null && !lifted.contains(quota.key())) {
        quotas.add(quota);
      } else if (!quota.value().equals(now)) {
        differing.add(quota.text());
      }
    }
    warn(
        "quotas",
        differing,
        "they have another value, or the inventory removes them",
        "Check whether that is intended.");
  }

  private void warn(String kind, List<String> names, String why, String next) {
    if (!names.isEmpty()) {
      findings.add(
          Finding.warning(
              null,
              BackupChecklist.NOT_RESTORED,
              "these " + kind + " are not restored: " + Format.shortList(names),
              why,
              next));
    }
  }
}
