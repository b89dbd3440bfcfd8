package io.groundwork.controller.component.kafkaconnect.worker;

import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Gate.Suspect;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.kafkaconnect.cluster.Workers;
import java.time.Duration;
import java.util.List;

/** A gate of all workers together. */
interface WorkersGate extends Gate {
  Workers workers();

  @Override
  default String component() {
    return Worker.NAME;
  }

  @Override
  default Duration timeout() {
    return Duration.ofMinutes(2);
  }

  @Override
  default List<Suspect> suspects() {
    return workers().suspects();
  }

  @Override
  default List<String> probeHosts() {
    return List.of(workers().brokers().queryHost(), workers().queried().name());
  }
}
