package io.groundwork.controller.command.rebuild;

import io.groundwork.controller.command.execution.ByteRate;
import io.groundwork.controller.command.execution.CommandExecution;
import io.groundwork.controller.command.execution.GlobalOptions;
import io.groundwork.controller.command.execution.TerminalPrompt;
import io.groundwork.controller.engine.UserConsent;
import io.groundwork.controller.report.ReportFactory.CommandKind;
import io.groundwork.controller.ssh.SshHostKeys;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** Implements {@code groundwork rebuild}. */
@Command(
    name = "rebuild",
    description = {
      "Brings a reinstalled, cloned or damaged machine back.",
      "",
      "The host keeps its old ids, and its data if the disk survived. rebuild first checks that"
          + " the cluster can do without the host. It accepts the new host key only if you give"
          + " the fingerprint that you read on the machine itself. It finishes when all"
          + " partitions are in sync again. It changes no other host, except to lock out the old key.",
      "",
      "If a member has damaged files, rebuild stops it, and sets the damaged part aside once the"
          + " other members are proved to have the data.",
      "",
      "With TLS, the members lock the machine's old key out while they run. With ZooKeeper, they"
          + " restart twice for that, one at a time. If that is not safe now, it says that the key is still valid."
    },
    footer = {
      "",
      "Examples:",
      "  groundwork rebuild -i hosts.yaml --host node2",
      "    shows the known and the presented keys, and the next command (exit code 4)",
      "  groundwork rebuild -i hosts.yaml --host node2 --host-key SHA256:n7Iq...",
      "",
      "To show the fingerprints, run this on the machine's console:",
      "  for f in /etc/ssh/ssh_host_*_key.pub; do ssh-keygen -lf $f; done"
    })
public final class RebuildCommand implements Callable<Integer> {
  @ParentCommand private GlobalOptions options = new GlobalOptions();

  @Option(
      names = "--host",
      paramLabel = "NAME",
      required = true,
      description = "Name of the host in the inventory.")
  private String host = "";

  @Option(
      names = "--host-key",
      paramLabel = "SHA256:...",
      description = "Fingerprint of the new host key, as read on the machine itself.")
  private @Nullable String fingerprint;

  @Option(
      names = "--lose",
      paramLabel = "NAME",
      split = ",",
      description =
          "Topics, and paths of data directories, whose data may be lost, separated by commas."
              + " Required only if no other host has the data; rebuild then names them.")
  private Set<String> lose = Set.of();

  @Option(
      names = "--ignore-disk",
      paramLabel = "UUID",
      split = ",",
      description =
          "Disks that are not mounted and do not have the host's data, separated by commas."
              + " Required only while a data directory is empty; rebuild then names the disks.")
  private Set<String> ignoredDisks = Set.of();

  @Option(
      names = "--replica",
      paramLabel = "PARTITION",
      description =
          "Only replace the running broker's damaged copy of this partition, such as orders-2, by"
              + " one from a replica that is in sync.")
  private @Nullable String replica;

  @Option(
      names = "--throttle",
      paramLabel = "RATE",
      converter = ByteRate.class,
      description =
          "Maximum rate at which the broker copies its replicas, such as 50MB/s (default: no limit).")
  private @Nullable Long throttle;

  @Option(
      names = "--dry-run",
      description = "Show the plan and change nothing. Exit code 2 if something would change.")
  private boolean dryRun;

  @Option(
      names = "--yes",
      description =
          "Do not ask if the host gets edits that the others do not have yet, loses a replica, or copies 1 GB without a throttle. Scripts without a terminal are not asked.")
  private boolean yes;

  @Override
  public Integer call() {
    options.copyRate = throttle;
    CommandExecution commandExecution =
        new CommandExecution(options, dryRun ? CommandKind.PLAN : CommandKind.INSTALL);
    if (!options.limit.isEmpty() || !options.only.isEmpty()) {
      return commandExecution.refuse(
          "--limit and --only are not supported by rebuild",
          "Remove these options. rebuild changes only the host that --host names, with all of"
              + " its components.");
    }
    UserConsent consent =
        TerminalPrompt.consentAtTerminal(yes || options.output != GlobalOptions.Output.text);
    if (replica != null) {
      return fingerprint == null && lose.isEmpty() && ignoredDisks.isEmpty()
          ? commandExecution.run(new ReplicaOperation(host, replica, dryRun, consent))
          : commandExecution.refuse(
              "--replica does not go with --host-key, --lose or --ignore-disk",
              "Rebuild the host first, without --replica.");
    }
    return commandExecution.run(
        new RebuildOperation(
            new RebuildOperation.RebuildOptions(
                host, fingerprint, lose, ignoredDisks, dryRun, consent),
            new SshHostKeys()));
  }
}
