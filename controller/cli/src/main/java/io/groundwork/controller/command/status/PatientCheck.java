package io.groundwork.controller.command.status;

import io.groundwork.agent.query.Answer;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/** Checks a gate for status, and again if a question got no answer: its host may only be busy. */
final class PatientCheck {
  private static final int TRIES = 3;

  private PatientCheck() {}

  /**
   * @param isExplained whether a member is known to be away, so that asking again cannot help
   */
  static Verdict of(Gate gate, NodeQueries queries, BooleanSupplier isExplained) {
    for (int tries = 1; ; tries++) {
      AtomicBoolean wasSilent = new AtomicBoolean();
      Verdict verdict =
          gate.check((host, query) -> {
            Answer answer = queries.send(host, query);
            wasSilent.compareAndSet(false, answer instanceof Answer.Failure);
            return answer;
          });
      if (!(verdict instanceof Verdict.NotYet)
          || !wasSilent.get()
          || tries == TRIES
          || isExplained.getAsBoolean()) {
        return verdict;
      }
    }
  }
}
