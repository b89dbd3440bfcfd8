package io.groundwork.controller.component.pulsar;

import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kubernetes.WorkloadReady;
import java.time.Duration;

/** A gate that asks Pulsar itself. */
interface PulsarGate extends Gate {

  @Override
  default String component() {
    return PulsarComponent.NAME;
  }

  @Override
  default Duration timeout() {
    return WorkloadReady.TIMEOUT;
  }

  /** Returns the verdict for a failure, which begins with what has failed. */
  static Verdict closed(String what, QueryResult<?> result) {
    String why = what + ": " + result.why();
    return result.isFailed() ? new Verdict.Never(why) : new Verdict.NotYet(why);
  }
}
