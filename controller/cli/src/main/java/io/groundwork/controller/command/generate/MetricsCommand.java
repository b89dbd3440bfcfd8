package io.groundwork.controller.command.generate;

import io.groundwork.controller.command.execution.CommandExecution;
import io.groundwork.controller.command.execution.GlobalOptions;
import io.groundwork.controller.component.metrics.MonitoringFiles;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Report;
import io.groundwork.controller.report.ReportFactory.CommandKind;
import io.groundwork.inventory.Inventory;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParentCommand;

/** Implements {@code groundwork metrics}. */
@Command(
    name = "metrics",
    description = {
      "Writes files for Prometheus and Grafana. Connects to no host.",
      "",
      "  targets.yaml     the endpoints of all hosts, for file_sd_configs",
      "  alerts.yaml      alert rules, for rule_files",
      "  prometheus.yaml  a configuration that uses both, to start with",
      "  dashboard.json   a dashboard, to import into Grafana"
    },
    footer = {
      "",
      "Examples:",
      "  groundwork metrics -i hosts.yaml -o monitoring",
      "  prometheus --config.file=monitoring/prometheus.yaml"
    })
public final class MetricsCommand implements Callable<Integer> {
  @ParentCommand private GlobalOptions options = new GlobalOptions();

  @Mixin private GeneratedFiles generated = new GeneratedFiles();

  @Override
  public Integer call() {
    return new CommandExecution(options, CommandKind.REPORT).runOffline(this::write);
  }

  private void write(Inventory inventory, Report report) {
    MonitoringFiles files = MonitoringFiles.of(inventory);
    if (files.targets().isEmpty()) {
      report.add(
          new Event.Note(
              null,
              "metrics",
              "the inventory has neither components.metrics nor a host with the role node-exporter,"
                  + " so only the alerts for 'status --metrics' can fire: see docs/guides/monitoring.md"));
    }
    String former =
        MonitoringFiles.clusterOf(generated.read("targets.yaml")).orElse(files.cluster());
    if (!former.equals(files.cluster())) {
      String lost = "these files replace those of the cluster " + former;
      report.add(new Event.Note(null, "metrics", lost + "; give each cluster its own folder"));
    }
    files
        .texts()
        .forEach((name, text) ->
            report.add(
                new Event.Note(null, "metrics", "wrote " + generated.write(name, text, false))));
  }
}
