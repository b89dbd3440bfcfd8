package io.groundwork.controller.component.kafka.topics;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.resource.KafkaAcceptances;
import io.groundwork.agent.topics.Acceptance;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.cluster.Broker;
import java.util.HashSet;
import java.util.Set;

/** The entries of accept that any broker's host has recorded as used. */
public record UsedAcceptances(Set<String> keys) {

  /** Requests all lines, because whole files are read only if they are small. */
  public static final String EVIDENCE =
      KafkaAcceptances.path(Broker.UNIT) + "#" + KafkaAcceptances.USED;

  static final UsedAcceptances NONE = new UsedAcceptances(Set.of());

  static UsedAcceptances of(PlanContext planContext) {
    Set<String> keys = new HashSet<>();
    for (Facts facts : planContext.facts().values()) {
      Facts.FileFact record = facts.files().get(EVIDENCE);
      if (record != null) {
        keys.addAll(KafkaAcceptances.keys(record.content()));
      }
    }
    return new UsedAcceptances(keys);
  }

  boolean contains(Acceptance entry) {
    return keys.contains(entry.key());
  }
}
