package io.groundwork.controller.command.mirror;

import io.groundwork.agent.mirror.MirrorRecord;
import io.groundwork.controller.command.execution.CommandExecution;
import io.groundwork.controller.command.execution.GlobalOptions;
import io.groundwork.controller.command.execution.TerminalPrompt;
import io.groundwork.controller.report.ReportFactory.CommandKind;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Implements {@code groundwork failover}. */
@Command(
    name = "failover",
    description = {
      "Makes the cluster that receives a mirror the one that clients use.",
      "",
      "Give the inventory of the receiving cluster. If Groundwork manages the ACLs of the source, the command first sets a deny-write ACL there. It waits until the clients have stopped and the last message is copied. Then it stops the mirror for good, sets the consumer offsets, and names the addresses for clients.",
      "",
      "If the source is lost, use --gone. The groups then continue at their last checkpoints and repeat some messages. What was not copied is lost.",
      "",
      "The mirror in the inventory must be the installed one; a refusal names the lines to restore. To leave a topic out, name it in the mirror's exclude, and run install. With --gone, no install is needed.",
      "",
      "After an error or Ctrl-C before the mirror stops, writing is allowed again. After that, and after a crash, the same command continues. Once the fail-over is complete, it names the skipped and late messages again."
    },
    footer = {
      "",
      "Examples:",
      "  groundwork failover prod -i standby.yaml --dry-run",
      "    says what a fail-over now would cost each group",
      "  groundwork failover prod -i standby.yaml",
      "  groundwork failover prod -i standby.yaml --gone --yes"
    })
public final class FailoverCommand implements Callable<Integer> {
  @ParentCommand private GlobalOptions options = new GlobalOptions();

  @Parameters(paramLabel = "MIRROR", description = "Name of the mirror in kafka-connect.mirrors.")
  private String mirror = "";

  @Option(names = "--gone", description = "The source is lost. Refused while it answers.")
  private boolean gone;

  @Option(
      names = "--dry-run",
      description = "Say what it would cost and change nothing. Exit code 2 if it could be done.")
  private boolean dryRun;

  @Option(
      names = "--yes",
      description = "Do not ask for confirmation. Required if there is no terminal.")
  private boolean yes;

  @Override
  public Integer call() {
    MirrorRecord.Failover.Kind kind =
        gone ? MirrorRecord.Failover.Kind.GONE : MirrorRecord.Failover.Kind.PLANNED;
    return new CommandExecution(options, dryRun ? CommandKind.PLAN : CommandKind.INSTALL)
        .run(new FailoverOperation(mirror, kind, dryRun, TerminalPrompt.consent(yes)));
  }
}
