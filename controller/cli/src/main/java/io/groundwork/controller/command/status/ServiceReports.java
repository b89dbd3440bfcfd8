package io.groundwork.controller.command.status;

import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.engine.HostExecutor;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.gate.LiveCheckRunner;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.StatusLine;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * Describes what the running services report: offline directories, overridden values, and their
 * use.
 */
final class ServiceReports {
  private ServiceReports() {}

  static List<StatusLine> lines(
      RunContext context,
      PlanContext planContext,
      ServiceStates services,
      Predicate<String> canBeAsked) {
    LiveCheckRunner runner = new LiveCheckRunner(context);
    Map<String, CompletableFuture<List<Finding>>> answers = new LinkedHashMap<>();
    List<CompletableFuture<List<StatusLine>>> uses = new ArrayList<>();
    context
        .runInputs()
        .components()
        .forEach(
            (name, component) -> {
              if (canBeAsked.test(name)) {
                answers.put(
                    name, context.executor().start(() -> runner.ask(planContext, component)));
                if (context.scope().selectedComponents().contains(name)) {
                  uses.add(
                      context
                          .executor()
                          .start(
                              () ->
                                  runner.readiness(planContext, component).stream()
                                      .map(found -> line(name, found))
                                      .toList()));
                  uses.add(
                      context
                          .executor()
                          .start(
                              () ->
                                  component
                                      .liveChecks(planContext)
                                      .describeUse(context.sessionPool())));
                }
              }
            });
    Set<Finding> shown = new HashSet<>();
    List<StatusLine> lines = new ArrayList<>();
    answers.forEach(
        (component, findings) -> {
          for (Finding found : HostExecutor.join(findings)) {
            // Other lines name the services that are away.
            boolean isAway = found.host() != null && !services.isServing(component, found.host());
            if (!isAway && shown.add(found)) {
              lines.add(line(component, found));
            }
          }
        });
    HostExecutor.awaitAll(uses).forEach(lines::addAll);
    return lines;
  }

  private static StatusLine line(String component, Finding found) {
    String text =
        found.why().isEmpty()
            ? found.seen()
            : found.seen() + "; " + found.why() + ". " + found.action();
    return new StatusLine(component, found.host(), found.check(), found.level(), text);
  }
}
