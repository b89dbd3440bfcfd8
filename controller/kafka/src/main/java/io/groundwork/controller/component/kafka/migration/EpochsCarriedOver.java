package io.groundwork.controller.component.kafka.migration;

import io.groundwork.agent.query.MigrationQuery;
import io.groundwork.controller.component.NodeChanges;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.Controller;
import io.groundwork.controller.component.kafka.cluster.KafkaStep;
import io.groundwork.controller.component.kafka.cluster.MetadataStore.InZooKeeper;
import java.time.Duration;

/**
 * Gives ZooKeeper the partition epochs of a stopped controller, before a broker takes its place.
 * Without them, the leaders could ignore that broker, and their partitions would take no messages.
 */
record EpochsCarriedOver(Brokers brokers, InZooKeeper ensemble, Controller controller)
    implements KafkaStep {
  private static final int ZNODE_MILLIS = 90_000;

  @Override
  public String name() {
    return "partition epochs of controller " + controller.id() + " in ZooKeeper";
  }

  @Override
  public Duration timeout() {
    return Duration.ofMinutes(3);
  }

  @Override
  public Verdict run(NodeChanges nodeChanges) {
    return Verdict.ofText(
        nodeChanges.change(
            controller.name(),
            new MigrationQuery.RaiseEpochs(
                controller.settings().dataDir(),
                ensemble.servers(),
                ensemble.chroot(),
                ZNODE_MILLIS)));
  }
}
