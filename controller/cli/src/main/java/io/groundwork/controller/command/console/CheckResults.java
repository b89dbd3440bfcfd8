package io.groundwork.controller.command.console;

import io.groundwork.controller.command.status.StatusReader;
import io.groundwork.controller.command.status.StatusReader.ClusterAnswers;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.engine.RunContext;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * What the clusters have answered to the checks of status, and who leads them.
 *
 * @param at when they were asked
 * @param leaders the host by the component
 */
record CheckResults(Instant at, ClusterAnswers answers, Map<String, String> leaders) {

  static CheckResults ask(RunContext context, PlanContext planContext, StatusReader reader) {
    Instant began = Instant.now();
    ClusterAnswers answers = reader.ask();
    Map<String, String> leaders = new HashMap<>();
    for (String name : answers.components()) {
      Component component = Objects.requireNonNull(context.runInputs().components().get(name));
      String host = component.liveChecks(planContext).leader(context.sessionPool());
      if (host != null) {
        leaders.put(name, host);
      }
    }
    return new CheckResults(began, answers, leaders);
  }
}
