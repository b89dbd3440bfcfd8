package io.groundwork.controller.engine.facts;

import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.session.SessionException;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Repeats an observation of the hosts without those that are lost during it. */
record HostObservation(RunContext context) {
  <T> T observe(
      PlanContext planContext,
      Function<PlanContext, T> observation,
      BiFunction<PlanContext, Set<String>, PlanContext> withoutLost) {
    PlanContext remaining = planContext;
    while (true) {
      try {
        return observation.apply(remaining);
      } catch (SessionException e) {
        context.throwIfCancelled();
        Set<String> lost = new TreeSet<>();
        giveUp(e, lost);
        if (!remaining.facts().keySet().containsAll(lost)) {
          throw e;
        }
        context.hostOutcomes().markUnreachable(lost);
        remaining = withoutLost.apply(remaining, lost);
      }
    }
  }

  /**
   * Records all lost hosts. If several are lost at once, the first exception contains the others as
   * suppressed.
   */
  private void giveUp(SessionException e, Set<String> lost) {
    if (lost.add(e.host())) {
      context.continueWithoutHost(e);
    }
    for (Throwable other : e.getSuppressed()) {
      if (other instanceof SessionException another) {
        giveUp(another, lost);
      }
    }
  }
}
