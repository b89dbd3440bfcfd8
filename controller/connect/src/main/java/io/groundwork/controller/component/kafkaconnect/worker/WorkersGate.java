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

  /** The inventory may tell the workers to wait before they take over tasks. */
  @Override
  default Duration timeout() {
    String delay =
        workers()
            .queried()
            .settings()
            .properties()
            .getOrDefault(WorkerProperties.DELAY, "")
            .strip();
    return Duration.ofMinutes(2)
        .plusMillis(delay.matches("[0-9]{1,10}") ? Long.parseLong(delay) : 0);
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
