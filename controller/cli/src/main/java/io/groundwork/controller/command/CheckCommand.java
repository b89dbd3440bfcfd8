package io.groundwork.controller.command;

import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.facts.Access;
import io.groundwork.controller.engine.facts.ClusterReader;
import io.groundwork.controller.engine.facts.ClusterReading;
import io.groundwork.controller.engine.gate.LiveCheckRunner;
import io.groundwork.controller.engine.plan.PhaseList;
import io.groundwork.controller.engine.review.ComponentChecks;
import io.groundwork.controller.engine.review.DownloadChecks;
import io.groundwork.controller.preflight.VulnerabilityCheck;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.ReportFactory.CommandKind;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Checks whether the machines are suitable for what the inventory assigns to them. Changes nothing.
 */
@Command(
    name = "check",
    description = {
      "Checks whether the machines meet the requirements.",
      "",
      "It changes none of their settings."
    },
    footer = {
      "",
      "Examples:",
      "  groundwork check -i hosts.yaml",
      "  groundwork check -i hosts.yaml --disk-speed"
    })
public final class CheckCommand extends HostCommand {
  @Option(
      names = "--disk-speed",
      description =
          "Also measure the speed of the data disks. This writes to each data directory for less"
              + " than a second and leaves no file behind.")
  private boolean diskSpeed;

  @Override
  CommandKind kind() {
    return CommandKind.CHECK;
  }

  @Override
  public void run(RunContext context) {
    ClusterReading cluster = new ClusterReader(context).forPlan(Access.READ);
    ComponentChecks checks = new ComponentChecks(context);
    boolean machinesFit = checks.reportMachines(cluster.hosts());
    context.report(VulnerabilityCheck.check(cluster.hosts(), context.components()));
    Checked checked =
        cluster.observe(hosts ->
            new Checked(
                hosts,
                Stream.of(
                        checks.conditions(hosts, diskSpeed, machinesFit),
                        checks.protection(hosts),
                        new DownloadChecks(context).all(hosts, machinesFit))
                    .flatMap(List::stream)
                    .toList()));
    if (context.report(checked.findings()) && machinesFit) {
      new LiveCheckRunner(context)
          .reportKernelSettings(PhaseList.of(context, checked.hosts()), checked.hosts());
      checked.hosts().facts().keySet().forEach(context.hostOutcomes()::markComplete);
    }
  }

  private record Checked(PlanContext hosts, List<Finding> findings) {}
}
