package io.groundwork.controller.component.kafkaconnect.worker;

import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.kafkaconnect.cluster.Workers;
import io.groundwork.controller.report.Format;
import java.util.List;
import java.util.Set;

/** Passes when another worker is in the group, and can take over the tasks of these. */
public record WorkersCanStop(Workers workers, Set<String> stopping) implements WorkersGate {

  @Override
  public String name() {
    return "another worker takes over";
  }

  @Override
  public Verdict check(NodeQueries nodeQueries) {
    try {
      return check(WorkerGroup.read(workers, nodeQueries));
    } catch (UnreadableException e) {
      return new Verdict.NotYet(e.why());
    }
  }

  Verdict check(WorkerGroup group) {
    List<String> staying =
        workers.all().stream()
            .filter(each -> !stopping.contains(each.name()) && group.has(each))
            .map(Worker::name)
            .toList();
    return staying.isEmpty()
        ? new Verdict.NotYet("no other worker is in the group, so all connectors would stand still")
        : new Verdict.Pass(Format.shortList(staying));
  }
}
