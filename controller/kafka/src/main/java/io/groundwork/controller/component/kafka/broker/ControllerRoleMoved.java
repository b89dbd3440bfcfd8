package io.groundwork.controller.component.kafka.broker;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.MigrationQuery;
import io.groundwork.controller.component.Step;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.KafkaStep;
import io.groundwork.controller.component.kafka.cluster.MetadataStore;
import java.time.Duration;
import java.util.List;

/** Takes the role of the controller from a broker with ZooKeeper before that broker stops. */
final class ControllerRoleMoved {
  private ControllerRoleMoved() {}

  /**
   * Returns the step for a migration; else none. A controller that stops leaves the partitions that
   * it has just handed over without a leader for some seconds.
   */
  static List<Step> from(Brokers brokers, Broker broker) {
    if (!(brokers.metadataStore() instanceof MetadataStore.InZooKeeper zookeeper)
        || !brokers.involvesControllers()
        || brokers.all().size() < 2) {
      return List.of();
    }
    MigrationQuery<Answer.Text> query =
        new MigrationQuery.MoveController(
            zookeeper.servers(), zookeeper.chroot(), broker.id(), MetadataStore.METADATA_MILLIS);
    return List.of(
        KafkaStep.of(
            brokers,
            "another controller than broker " + broker.id(),
            Duration.ofMinutes(2),
            query));
  }
}
