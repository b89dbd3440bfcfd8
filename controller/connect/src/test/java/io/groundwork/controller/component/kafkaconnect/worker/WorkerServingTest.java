package io.groundwork.controller.component.kafkaconnect.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ConnectAnswer;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafkaconnect.TwoWorkers;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import org.junit.jupiter.api.Test;

class WorkerServingTest {
  private final Worker worker = new TwoWorkers().start().workers().all().get(0);
  private final WorkerServing gate = new WorkerServing(worker);

  @Test
  void aStartingWorkerMayStillMakeProgress() {
    NodeQueries starting = (host, query) -> new Answer.Failure("still starting up", false);

    assertThat(gate.check(starting)).isInstanceOf(Verdict.NotYet.class);
    assertThat(gate.isComplete(starting)).isFalse();
  }

  @Test
  void aStuckWorkerNeitherServesNorCountsAsStarting() {
    String version = worker.release().version().toString();
    NodeQueries stuck = (host, query) -> new ConnectAnswer.Started(version, "id", "no group");

    assertThat(gate.check(stuck)).isEqualTo(new Verdict.NotYet("no group"));
    assertThat(gate.isComplete(stuck)).isTrue();
  }
}
