package io.groundwork.controller.command;

import io.groundwork.controller.command.execution.GlobalOptions;
import io.groundwork.controller.command.status.ClientAccess;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.FirstCommand;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.ResultEvent;
import java.util.List;

/** Reports the addresses of the selected components; others may not be installed yet. */
record EndpointReport(RunContext context) {
  void report(PlanContext planContext) {
    for (Component component : selected(planContext)) {
      for (String text : component.endpoints(planContext)) {
        context.report(new Event.Endpoint(component.schema().name(), text));
      }
    }
    // Scripts read the endpoints of a product as its addresses, so these have another component.
    ClientAccess.lines(context, planContext)
        .forEach(line -> context.report(new Event.Endpoint("baseline", line.text(), line.level())));
  }

  /** Reports the commands that try the clusters, with the options that this run has needed. */
  void suggestCommands(PlanContext planContext, GlobalOptions options) {
    for (Component component : selected(planContext)) {
      for (FirstCommand first : component.firstCommands(planContext.inventory())) {
        String purpose = first.purpose();
        String command = options.invocation() + " " + first.arguments();
        if (first.input() != null && options.askSudoPassword) {
          // The prompt for the password needs the terminal as input.
          purpose += " (type it, then press Enter and Ctrl-D)";
        } else if (first.input() != null) {
          command = "echo " + first.input() + " | " + command;
        }
        context.report(
            new ResultEvent.CommandSuggested(component.schema().name(), purpose, command));
      }
    }
  }

  private List<Component> selected(PlanContext planContext) {
    return context.components().stream()
        .filter(context::isSelected)
        .filter(each -> !planContext.hostsWith(each.schema().name()).isEmpty())
        .toList();
  }
}
