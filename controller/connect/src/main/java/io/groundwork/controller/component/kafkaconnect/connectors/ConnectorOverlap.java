package io.groundwork.controller.component.kafkaconnect.connectors;

import io.groundwork.controller.component.kafkaconnect.cluster.InstalledWorker;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Two connectors that share a consumer group or a replication slot. */
record ConnectorOverlap(ConnectorUsage first, ConnectorUsage second, Shared shared, String name) {
  /** What they share. */
  enum Shared {
    GROUP,
    SLOT
  }

  /** Returns all such pairs, each in the order of the list. */
  static List<ConnectorOverlap> among(List<ConnectorUsage> all) {
    List<ConnectorOverlap> found = new ArrayList<>();
    for (int i = 0; i < all.size(); i++) {
      for (ConnectorUsage first : all.subList(0, i)) {
        between(first, all.get(i)).ifPresent(found::add);
      }
    }
    return found;
  }

  static Optional<ConnectorOverlap> between(ConnectorUsage first, ConnectorUsage second) {
    if (first.group().isPresent() && first.group().equals(second.group())) {
      return Optional.of(new ConnectorOverlap(first, second, Shared.GROUP, first.groupName()));
    }
    return first
        .slot()
        .filter(slot -> second.slot().filter(slot::mayBe).isPresent())
        .map(slot -> new ConnectorOverlap(first, second, Shared.SLOT, slot.name()));
  }

  /** Checks whether it is the workers' property that brings both into one group. */
  boolean isCausedByWorkers() {
    return shared == Shared.GROUP
        && name.equals(first.workersGroup())
        && !(first.settings().containsKey(ConnectorUsage.OWN_GROUP)
            && second.settings().containsKey(ConnectorUsage.OWN_GROUP));
  }

  String seen() {
    return "the connectors %s and %s would share the %s %s"
        .formatted(
            first.name(),
            second.name(),
            shared == Shared.GROUP ? "consumer group" : "replication slot",
            name);
  }

  String why() {
    return shared == Shared.GROUP
        ? "each would get only a part of the messages"
        : "each would miss the changes that the other has read";
  }

  /** Says how to part them, as a clause. */
  String remedy() {
    if (isCausedByWorkers()) {
      return "remove " + InstalledWorker.SINK_GROUP + " from kafka-connect.properties";
    }
    return "give one of them another "
        + (shared == Shared.GROUP ? ConnectorUsage.OWN_GROUP : ConnectorUsage.SLOT);
  }
}
