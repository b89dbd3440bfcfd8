package io.groundwork.controller.command.recover;

import io.groundwork.controller.command.execution.CommandExecution;
import io.groundwork.controller.command.execution.GlobalOptions;
import io.groundwork.controller.command.execution.TerminalPrompt;
import io.groundwork.controller.report.ReportFactory.CommandKind;
import io.groundwork.controller.ssh.SshHostKeys;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** Implements {@code groundwork recover}. */
@Command(
    name = "recover",
    description = {
      "Restores a lost quorum, and leaders of lost partitions.",
      "",
      "Use it if most KRaft controllers or ZooKeeper members have lost their data, or if the last"
          + " in-sync replica of a partition is gone for good. It names start or rebuild where"
          + " they suffice.",
      "",
      "recover compares what has survived, says what is lost, and asks once. Every member of the"
          + " quorum then gets the newest copy of the metadata, by epoch and offset, also from a"
          + " broker. What it replaces is set aside. It refuses a copy that is older than the"
          + " brokers' partitions. It then starts the cluster, rebuilds the hosts that have lost"
          + " more, and verifies the result. After an interruption, run it again."
    },
    footer = {
      "",
      "Examples:",
      "  groundwork recover -i hosts.yaml --dry-run",
      "  groundwork recover -i hosts.yaml --gone node3 --lose orders"
    })
public final class RecoverCommand implements Callable<Integer> {
  @ParentCommand private GlobalOptions options = new GlobalOptions();

  @Option(
      names = "--gone",
      paramLabel = "HOST",
      split = ",",
      description = "Hosts whose machines are lost, separated by commas. All others must answer.")
  private Set<String> gone = Set.of();

  @Option(
      names = "--lose",
      paramLabel = "NAME",
      split = ",",
      description =
          "Topics, and paths of data directories, whose data may be lost, separated by commas."
              + " recover names them if that is required.")
  private Set<String> lose = Set.of();

  @Option(
      names = "--host-key",
      paramLabel = "HOST=SHA256:...",
      split = ",",
      description = "Fingerprint of a reinstalled machine's new host key, as read on the machine.")
  private Map<String, String> fingerprints = Map.of();

  @Option(
      names = "--ignore-disk",
      paramLabel = "UUID",
      split = ",",
      description = "Disks that are not mounted and do not have the data, separated by commas.")
  private Set<String> ignoredDisks = Set.of();

  @Option(
      names = "--dry-run",
      description = "Show the plan and change nothing. Exit code 2 if something is to recover.")
  private boolean dryRun;

  @Option(names = "--yes", description = "Do not ask.")
  private boolean yes;

  @Override
  public Integer call() {
    CommandExecution commandExecution =
        new CommandExecution(options, dryRun ? CommandKind.PLAN : CommandKind.INSTALL);
    if (!options.limit.isEmpty() || !options.only.isEmpty()) {
      return commandExecution.refuse(
          "--limit and --only are not supported by recover",
          "Remove these options. Name the machines that are lost with --gone.");
    }
    return commandExecution.run(
        new RecoverOperation(
            new RecoverOptions(
                gone, lose, fingerprints, ignoredDisks, dryRun, TerminalPrompt.consent(yes)),
            new SshHostKeys()));
  }
}
