package io.groundwork.controller.command.status;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.engine.Ticker;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/** Checks a gate for status, and again if a question got no answer: its host may only be busy. */
final class PatientCheck {
  private static final int TRIES = 3;

  private PatientCheck() {}

  /**
   * The last verdict of a gate.
   *
   * @param isUnknown whether it is closed only because a question ran out of time
   */
  record Result(Verdict verdict, boolean isUnknown) {}

  /**
   * @param isExplained whether a member is known to be away, so that asking again cannot help
   */
  static Result of(Gate gate, NodeQueries queries, BooleanSupplier isExplained, Ticker ticker) {
    for (int tries = 1; ; tries++) {
      AtomicBoolean wasSilent = new AtomicBoolean();
      AtomicBoolean ranOut = new AtomicBoolean();
      Verdict verdict =
          gate.check((host, query) -> {
            long began = ticker.nanos();
            Answer answer = queries.send(host, query);
            long millis = (ticker.nanos() - began) / 1_000_000;
            boolean isFailure = answer instanceof Answer.Failure;
            // Brokers never say that there is no controller: they only fail to name it in time.
            boolean lacksController =
                answer instanceof ClusterAnswer.Registry registry && registry.controller() == null;
            ranOut.compareAndSet(
                false, lacksController || (isFailure && millis > query.timeoutMillis() / 2));
            wasSilent.compareAndSet(false, isFailure || lacksController);
            return answer;
          });
      if (!(verdict instanceof Verdict.NotYet)
          || !wasSilent.get()
          || tries == TRIES
          || isExplained.getAsBoolean()) {
        return new Result(
            verdict,
            verdict instanceof Verdict.NotYet && ranOut.get() && !isExplained.getAsBoolean());
      }
    }
  }
}
