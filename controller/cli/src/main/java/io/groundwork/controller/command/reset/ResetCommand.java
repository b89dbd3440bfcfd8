package io.groundwork.controller.command.reset;

import io.groundwork.controller.command.execution.CommandExecution;
import io.groundwork.controller.command.execution.GlobalOptions;
import io.groundwork.controller.command.execution.TerminalPrompt;
import io.groundwork.controller.report.ReportFactory.CommandKind;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** Implements {@code groundwork reset}. */
@Command(
    name = "reset",
    description = {
      "Removes what install put on the hosts, and nothing else.",
      "",
      "Data and logs, and the users that own them, are kept, unless --delete-data names the"
          + " cluster. Installed files that were changed since are kept next to their original"
          + " path (.kept-by-reset). Files that install replaced are restored, and so are kernel"
          + " settings, swap and /etc/hosts. Packages that install added are removed, unless"
          + " something else needs them. Disks stay mounted. The command lists everything that"
          + " stays.",
      "",
      "An adopted cluster is handed back to its former installation, one member at a time, and"
          + " goes on serving. This is refused after an upgrade or a migration, and if the"
          + " former retention would delete messages."
    },
    footer = {
      "",
      "Examples:",
      "  groundwork reset -i hosts.yaml --dry-run",
      "  groundwork reset -i hosts.yaml",
      "  groundwork reset -i hosts.yaml --only kafka --yes",
      "  groundwork reset -i hosts.yaml --delete-data lab --yes"
    })
public final class ResetCommand implements Callable<Integer> {
  @ParentCommand private GlobalOptions options = new GlobalOptions();

  @Option(
      names = "--dry-run",
      description =
          "Show what would be removed, and change nothing. Exit code 2 if something would"
              + " change.")
  private boolean dryRun;

  @Option(
      names = "--yes",
      description = "Do not ask for confirmation. Required if there is no terminal.")
  private boolean yes;

  @Option(
      names = "--delete-data",
      paramLabel = "CLUSTER",
      description =
          "Also delete data and logs. Confirm with the cluster's name from the inventory.")
  private @Nullable String deleteData;

  @Option(
      names = "--no-hand-back",
      description =
          "Stop an adopted cluster instead of handing it back to its former installation."
              + " --delete-data implies this.")
  private boolean noHandBack;

  @Option(
      names = "--accept",
      paramLabel = "PROPERTY=VALUE",
      description =
          "Hand the cluster back although this value of the former installation deletes messages,"
              + " such as log.retention.hours=72. The refusal names it. May be repeated.")
  private Map<String, String> accepted = new LinkedHashMap<>();

  @Option(
      names = "--lose",
      paramLabel = "HOST:PATH",
      description =
          "With --delete-data: go on without the disk of this directory, which is gone for good. May be repeated.")
  private Set<String> lost = Set.of();

  @Override
  public Integer call() {
    CommandExecution commandExecution =
        new CommandExecution(options, dryRun ? CommandKind.PLAN : CommandKind.INSTALL);
    if (!lost.isEmpty() && deleteData == null) {
      return commandExecution.refuse(
          "--lose needs --delete-data", "Add --delete-data, or remove --lose.");
    }
    return commandExecution.run(
        new ResetOperation(!dryRun, deleteData, !noHandBack, TerminalPrompt.consent(yes))
            .accepting(accepted)
            .losing(lost));
  }
}
