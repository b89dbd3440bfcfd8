package io.groundwork.controller.component.kafka.broker;

import io.groundwork.agent.takeover.TakeoverTarget;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.KafkaSettings;
import io.groundwork.controller.component.kafka.cluster.RunningProcess;
import java.util.ArrayList;
import java.util.List;

/** The broker's part in taking a process over from another installation. */
public final class BrokerTakeover {
  /**
   * Kafka's default for reserved.broker.max.id: while it generates ids, no higher one may be set.
   */
  private static final int HIGHEST_SET_ID = 1000;

  private BrokerTakeover() {}

  /** Returns the service that takes the former broker's place. */
  public static TakeoverTarget target(KafkaSettings settings) {
    List<String> directories = new ArrayList<>(settings.logDirs());
    String metadata = settings.properties().get(RunningProcess.METADATA_DIR);
    if (metadata != null && !directories.contains(metadata)) {
      directories.add(metadata);
    }
    return new TakeoverTarget(Broker.UNIT, TakeoverTarget.Role.BROKER, directories);
  }

  /** Checks whether an adopted broker keeps Kafka's default, which has no effect with an id. */
  static boolean keepsGeneratedIds(Broker broker) {
    return broker.settings().adopted()
        && broker.id() <= HIGHEST_SET_ID
        && !"false"
            .equalsIgnoreCase(broker.process().properties().get(RunningProcess.GENERATED_IDS));
  }
}
