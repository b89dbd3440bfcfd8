package io.groundwork.controller.command.restore;

import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.KafkaGate;
import java.util.function.Function;

/**
 * Passes when Kafka reports what a restore has written. Each broker learns of it a little later.
 */
record KafkaReadBack(Brokers brokers, String name, Function<NodeQueries, Verdict> reading)
    implements KafkaGate {
  @Override
  public Verdict check(NodeQueries nodeQueries) {
    return reading.apply(nodeQueries);
  }
}
