package io.groundwork.controller.command;

import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.facts.Access;
import io.groundwork.controller.engine.facts.ClusterReader;
import io.groundwork.controller.report.FactsJson;
import io.groundwork.controller.report.ReportFactory.CommandKind;
import io.groundwork.controller.report.ResultEvent;
import picocli.CommandLine.Command;

/** Gathers the facts of every host and shows them. */
@Command(
    name = "facts",
    description = "Shows facts about each host, such as system, memory and disks.",
    footer = {
      "",
      "Examples:",
      "  groundwork facts -i hosts.yaml",
      "  groundwork facts -i hosts.yaml --output json"
    })
public final class FactsCommand extends HostCommand {
  @Override
  CommandKind kind() {
    return CommandKind.FACTS;
  }

  @Override
  public void run(RunContext context) {
    new ClusterReader(context)
        .read(Access.DESCRIBE)
        .facts()
        .forEach((host, facts) -> {
          context.report(new ResultEvent.FactsGathered(host, FactsJson.of(facts)));
          context.hostOutcomes().markComplete(host);
        });
  }
}
