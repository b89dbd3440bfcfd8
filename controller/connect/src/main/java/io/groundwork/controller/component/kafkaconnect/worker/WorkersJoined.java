package io.groundwork.controller.component.kafkaconnect.worker;

import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.kafkaconnect.cluster.Workers;
import io.groundwork.controller.report.Format;
import io.groundwork.controller.report.StatusKind;
import java.util.List;

/** Passes when the inventory's Kafka lists all reachable workers in one group. */
record WorkersJoined(Workers workers) implements WorkersGate {

  @Override
  public String name() {
    return "workers joined";
  }

  @Override
  public StatusKind statusKind() {
    return StatusKind.IN_SYNC;
  }

  @Override
  public List<Suspect> neededServices() {
    return suspects();
  }

  @Override
  public Verdict check(NodeQueries nodeQueries) {
    try {
      WorkerGroup group = WorkerGroup.read(workers, nodeQueries);
      List<String> missing =
          workers.reachable().stream().filter(each -> !group.has(each)).map(Worker::name).toList();
      if (!missing.isEmpty()) {
        return new Verdict.NotYet(
            "not in the group " + Workers.GROUP + ": " + Format.shortList(missing));
      }
      List<String> others = group.others(workers.all());
      return new Verdict.Pass(
          Format.count(group.members().clientsById().size(), "worker")
              + " in the group "
              + Workers.GROUP
              + (others.isEmpty() ? "" : "; not in the inventory: " + Format.shortList(others)));
    } catch (UnreadableException e) {
      return new Verdict.NotYet(e.why());
    }
  }
}
