package io.groundwork.controller.component.kafka.cluster;

import io.groundwork.controller.component.Gate;
import java.util.List;

/**
 * Common defaults for gates of the Kafka cluster: most are read-only, query ZooKeeper, and check
 * the cluster as a whole.
 */
public interface KafkaGate extends Gate {

  Brokers brokers();

  @Override
  default String component() {
    return Broker.NAME;
  }

  /** Returns every reachable broker, or the gate's own suspect if it has one. */
  @Override
  default List<Suspect> suspects() {
    Suspect one = suspect();
    return one == null
        ? brokers().reachable().stream().map(Broker::suspect).toList()
        : List.of(one);
  }

  @Override
  default List<String> probeHosts() {
    return List.of(brokers().queryHost());
  }
}
