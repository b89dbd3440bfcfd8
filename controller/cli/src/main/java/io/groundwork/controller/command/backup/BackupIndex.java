package io.groundwork.controller.command.backup;

import io.groundwork.agent.query.BackupAnswer.Acl;
import io.groundwork.agent.query.BackupAnswer.Group;
import io.groundwork.agent.query.BackupAnswer.Quota;
import io.groundwork.controller.component.HexDigest;
import java.time.Instant;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The names in a backup, which are compared with those of the next one.
 *
 * @param identities see {@link Backup#identities}
 * @param topicIds by name; an id is empty before Kafka 2.8
 * @param fileDigests of the operator's files, by name
 * @param controlPlanes those whose keys it has
 */
record BackupIndex(
    Instant created,
    boolean isComplete,
    Map<String, String> identities,
    Map<Kind, Set<String>> names,
    Map<String, String> topicIds,
    Map<String, String> fileDigests,
    Set<String> controlPlanes) {
  /** What can vanish between two backups. */
  enum Kind {
    TOPIC("topic", "--definitions --topic NAME"),
    ACL("ACL", "--definitions"),
    QUOTA("quota", "--definitions"),
    FILE("file", "--files DIR"),

    GROUP("consumer group", "--group NAME");

    final String noun;
    final String restoreOptions;

    Kind(String noun, String restoreOptions) {
      this.noun = noun;
      this.restoreOptions = restoreOptions;
    }
  }

  static BackupIndex of(Backup backup) {
    Map<Kind, Set<String>> names = new EnumMap<>(Kind.class);
    Map<String, String> ids = new HashMap<>();
    Map<String, String> digests = new HashMap<>();
    backup
        .folder()
        .files()
        .forEach(file -> digests.put(file.name(), HexDigest.sha256(file.content())));
    names.put(Kind.FILE, digests.keySet());
    Backup.Kafka kafka = backup.kafka();
    if (kafka != null) {
      kafka.topics().forEach(topic -> ids.put(topic.name(), topic.id()));
      names.put(Kind.TOPIC, ids.keySet());
      names.put(Kind.ACL, kafka.acls().stream().map(Acl::text).collect(Collectors.toSet()));
      names.put(Kind.QUOTA, kafka.quotas().stream().map(Quota::text).collect(Collectors.toSet()));
      names.put(Kind.GROUP, kafka.groups().stream().map(Group::name).collect(Collectors.toSet()));
    }
    Set<String> planes = backup.etcd() == null ? Set.of() : backup.etcd().controlPlanes().keySet();
    return new BackupIndex(
        backup.created(), backup.isComplete(), backup.identities(), names, ids, digests, planes);
  }

  /**
   * Returns what the next backup lacks. The groups that an incomplete one lacks may still exist.
   */
  Map<Kind, Set<String>> vanishedIn(BackupIndex next) {
    Map<Kind, Set<String>> vanished = new EnumMap<>(Kind.class);
    names.forEach((kind, own) -> {
      Set<String> gone = new TreeSet<>(own);
      gone.removeAll(next.names.getOrDefault(kind, Set.of()));
      if (!gone.isEmpty() && (kind != Kind.GROUP || next.isComplete)) {
        vanished.put(kind, gone);
      }
    });
    // A client often creates a deleted topic again at once, with the brokers' defaults.
    topicIds.forEach((name, id) -> {
      if (!id.isEmpty() && !id.equals(next.topicIds.getOrDefault(name, id))) {
        vanished
            .computeIfAbsent(Kind.TOPIC, kind -> new TreeSet<>())
            .add(name + " (deleted and created again)");
      }
    });
    return vanished;
  }
}
