package io.groundwork.controller.command.status;

import io.groundwork.controller.command.execution.CommandExecution;
import io.groundwork.controller.command.execution.CurrentRun.ProcessStart;
import io.groundwork.controller.command.execution.GlobalOptions;
import io.groundwork.controller.command.execution.LocalDirectories;
import io.groundwork.controller.command.execution.ViewerOption;
import io.groundwork.controller.report.ExitCodes;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.report.MetricsFile;
import io.groundwork.controller.report.ReportFactory.CommandKind;
import io.groundwork.controller.report.Terminal;
import io.groundwork.controller.report.history.RunLogs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** Shows how the running clusters are. Only reads. */
@Command(
    name = "status",
    description = {
      "Shows on one screen how the clusters are. Changes nothing.",
      "",
      "Shows members that are away, partitions that lack replicas, the space on data disks, and"
          + " which host may stop now. A terminal gets a table, in which -v lists every host; a pipe gets one line for each check. Exit code 3 if something needs attention."
    },
    footer = {
      "",
      "Examples:",
      "  groundwork status -i hosts.yaml",
      "  groundwork status -i hosts.yaml --watch",
      "  groundwork status -i hosts.yaml --plan",
      "  groundwork status -i hosts.yaml --metrics prod.prom",
      "  groundwork status -i hosts.yaml --viewer ~/.ssh/monitor",
      "  groundwork status -i hosts.yaml --only kafka"
    })
public final class StatusCommand implements Callable<Integer> {
  private static final Duration BETWEEN = Duration.ofSeconds(2);
  private static final Duration SILENCE = Duration.ofSeconds(4);

  @ParentCommand private GlobalOptions options = new GlobalOptions();

  @Option(
      names = "--watch",
      description = "Show it again every few seconds, until interrupted with Ctrl-C.")
  private boolean watch;

  @Option(names = "--plan", description = "Also show what install would change. Takes longer.")
  private boolean plan;

  @Option(
      names = "--metrics",
      paramLabel = "FILE",
      description =
          "Also write each reading to FILE, in Prometheus' text format. For node_exporter's"
              + " textfile collector, the name must end in .prom.")
  private @Nullable Path metrics;

  @Mixin private ViewerOption viewer = new ViewerOption();

  @Override
  public Integer call() throws InterruptedException {
    if (plan && viewer.isGiven()) {
      return new CommandExecution(options, CommandKind.STATUS)
          .refuse(
              "--plan compares files and secrets, which a viewer does not get",
              "Leave out --plan or --viewer.");
    }
    if (metrics != null) {
      try {
        MetricsFile.requireUsable(metrics);
      } catch (InvalidInputException e) {
        return new CommandExecution(options, CommandKind.STATUS).refuse(e);
      }
    }
    StatusOperation operation = new StatusOperation(plan, new RunLogs(LocalDirectories.runs()));
    if (options.output == GlobalOptions.Output.text && Terminal.isScreen()) {
      operation = operation.withTable(options.inventory);
    }
    if (!watch) {
      return execution(CommandKind.STATUS).run(operation);
    }
    try (StatusWatch kept = new StatusWatch(operation, BETWEEN, SILENCE)) {
      return repeat(kept);
    }
  }

  private CommandExecution execution(CommandKind kind) {
    CommandExecution execution = new CommandExecution(options, kind).writing(metrics);
    return plan ? execution : execution.looking(viewer);
  }

  private int repeat(StatusWatch operation) throws InterruptedException {
    while (true) {
      CommandExecution look = execution(CommandKind.WATCH).endless(true);
      int exit = look.run(operation);
      if (exit == ExitCodes.BAD_INPUT
          || exit == ExitCodes.INTERNAL_ERROR
          || Terminal.hasWriteError()) {
        return exit;
      }
      look.waitForInterrupt(BETWEEN);
      if (look.isInterrupted()) {
        return ExitCodes.INTERRUPTED;
      }
      ProcessStart.restart();
    }
  }
}
