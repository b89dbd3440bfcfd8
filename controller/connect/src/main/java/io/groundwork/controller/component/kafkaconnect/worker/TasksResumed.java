package io.groundwork.controller.component.kafkaconnect.worker;

import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import io.groundwork.controller.component.kafkaconnect.cluster.Workers;

/** Passes when the tasks run again after the last restart of a round. */
record TasksResumed(Workers workers, TaskWatch watch) implements WorkersGate {

  @Override
  public String name() {
    return "tasks resumed";
  }

  @Override
  public boolean isPrecondition() {
    return true;
  }

  @Override
  public Verdict check(NodeQueries nodeQueries) {
    if (!watch.hasBegun()) {
      return new Verdict.Pass("no task has moved");
    }
    try {
      return watch.check(WorkerGroup.read(workers, nodeQueries), nodeQueries);
    } catch (UnreadableException e) {
      return new Verdict.NotYet(e.why());
    }
  }
}
