package io.groundwork.controller.command;

import io.groundwork.controller.command.execution.ByteRate;
import io.groundwork.controller.command.execution.CommandExecution;
import io.groundwork.controller.command.execution.GlobalOptions;
import io.groundwork.controller.command.execution.TerminalPrompt;
import io.groundwork.controller.report.ReportFactory.CommandKind;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** Implements {@code groundwork rebalance}. */
@Command(
    name = "rebalance",
    description = {
      "Distributes Kafka partitions evenly over all brokers.",
      "",
      "Use it after you have added brokers. Afterwards, the number of replicas differs by at"
          + " most one between brokers, within each topic and in total. Preferred leaders are"
          + " evenly distributed within each topic. Small partitions move first.",
      "",
      "With --by bytes, it evens out how full the disks are instead: between brokers, and between the log directories of each broker.",
      "",
      "You can press Ctrl-C at any time: Kafka finishes the moves that have started, and the"
          + " same command continues from there."
    },
    footer = {
      "",
      "Examples:",
      "  groundwork rebalance -i hosts.yaml --dry-run",
      "  groundwork rebalance -i hosts.yaml --by bytes",
      "  groundwork rebalance -i hosts.yaml --throttle 100MB/s",
      "  groundwork rebalance -i hosts.yaml --yes --output json"
    })
final class RebalanceCommand implements Callable<Integer> {

  @ParentCommand private GlobalOptions options = new GlobalOptions();

  @Option(
      names = "--throttle",
      paramLabel = "RATE",
      defaultValue = ByteRate.THROTTLE,
      converter = ByteRate.class,
      description =
          "Maximum rate at which each broker sends and receives data for the moves (default:"
              + " ${DEFAULT-VALUE}). It must be higher than the rate at which producers write to"
              + " the moving partitions; otherwise the moves never finish.")
  private long throttle;

  @Option(
      names = "--by",
      paramLabel = "replicas|bytes",
      defaultValue = "replicas",
      description =
          "What to even out: the number of replicas of the brokers (default), or how full their disks are.")
  private RebalanceOperation.Measure measure = RebalanceOperation.Measure.replicas;

  @Option(
      names = "--dry-run",
      description = "Show the plan and change nothing. Exit code 2 if partitions would move.")
  private boolean dryRun;

  @Option(
      names = "--yes",
      description = "Do not ask for confirmation. Required if there is no terminal.")
  private boolean yes;

  @Override
  public Integer call() {
    RebalanceOperation.RebalanceOptions rebalanceOptions =
        new RebalanceOperation.RebalanceOptions(
            throttle, measure, dryRun, TerminalPrompt.consent(yes));
    return new CommandExecution(options, dryRun ? CommandKind.PLAN : CommandKind.INSTALL)
        .run(new RebalanceOperation(rebalanceOptions));
  }
}
