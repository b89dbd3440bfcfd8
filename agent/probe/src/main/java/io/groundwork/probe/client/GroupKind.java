package io.groundwork.probe.client;

import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.common.GroupType;

/** The kinds of groups, by how Kafka is asked what they read. */
public enum GroupKind {
  /** Consumers with the classic or the new protocol, and those that only commit offsets. */
  CONSUMER,
  STREAMS,
  SHARE,
  /** Workers of Connect and schema registries, which only share out their work. */
  WORKERS,
  /** A classic group with an application's own protocol. Only its offsets say what it reads. */
  OWN_PROTOCOL,
  /** A type that is newer than this client. It may read any topic. */
  UNKNOWN;

  /** Brokers before 3.8 name no type, and have only classic groups. */
  public static GroupKind of(GroupListing group) {
    return switch (group.type().orElse(GroupType.CLASSIC)) {
      case CONSUMER -> CONSUMER;
      case STREAMS -> STREAMS;
      case SHARE -> SHARE;
      case UNKNOWN -> group.protocol().equals("consumer") ? CONSUMER : UNKNOWN;
      case CLASSIC ->
          switch (group.protocol()) {
            case "", "consumer" -> CONSUMER;
            case "connect", "sr" -> WORKERS;
            default -> OWN_PROTOCOL;
          };
    };
  }

  /** Returns the kinds of the groups that may read messages, by their sorted names. */
  public static Map<String, GroupKind> ofReaders(Collection<GroupListing> groups) {
    Map<String, GroupKind> kinds = new TreeMap<>();
    groups.forEach(group -> kinds.put(group.groupId(), of(group)));
    kinds.values().removeIf(WORKERS::equals);
    return kinds;
  }
}
