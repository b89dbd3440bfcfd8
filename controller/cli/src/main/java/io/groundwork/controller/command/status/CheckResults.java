package io.groundwork.controller.command.status;

import io.groundwork.controller.command.status.StatusReader.ClusterAnswers;
import io.groundwork.controller.component.LiveChecks;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.engine.HostExecutor;
import io.groundwork.controller.engine.RunContext;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * What the clusters have answered to the checks of status, and who leads them.
 *
 * @param at when they were asked
 * @param leaders the host by the component
 */
public record CheckResults(Instant at, ClusterAnswers answers, Map<String, String> leaders) {

  public static CheckResults ask(RunContext context, PlanContext planContext, StatusReader reader) {
    Instant began = Instant.now();
    ClusterAnswers answers = reader.ask();
    // Afterwards, because more questions at once could make a busy host miss the limit of a check.
    Map<String, CompletableFuture<Optional<String>>> asked = new HashMap<>();
    for (String name : answers.components()) {
      LiveChecks checks =
          Objects.requireNonNull(context.runInputs().components().get(name))
              .liveChecks(planContext);
      asked.put(
          name,
          context
              .executor()
              .start(() -> Optional.ofNullable(checks.leader(context.sessionPool()))));
    }
    Map<String, String> leaders = new HashMap<>();
    asked.forEach((name, host) -> HostExecutor.join(host).ifPresent(its -> leaders.put(name, its)));
    return new CheckResults(began, answers, leaders);
  }
}
