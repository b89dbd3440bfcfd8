package io.groundwork.controller.command.backup;

import io.groundwork.controller.command.execution.CommandExecution;
import io.groundwork.controller.command.execution.GlobalOptions;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.report.ReportFactory.CommandKind;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** Implements {@code groundwork backup}. */
@Command(
    name = "backup",
    description = {
      "Saves the inventory, the CA, and the clusters' metadata in a file.",
      "",
      "The file has the inventory with the small files that it names, the certificate authority (CA), the settings of all topics, ACLs, quotas and consumer offsets. With Kubernetes it also has etcd and its keys. It has no messages: a mirror copies those. The command names all that it leaves out.",
      "",
      "The passphrase is read from "
          + Passphrase.VARIABLE
          + ", or asked for. 'groundwork restore' and 'gpg --decrypt' open the file.",
      "",
      "It takes no lock, and can run from a timer. An earlier backup with the same name is replaced only after the new one has been read back."
    },
    footer = {"", "Example:", "  groundwork backup -i hosts.yaml -o /mnt/backups/prod.tar.gpg"})
public final class BackupCommand implements Callable<Integer> {
  @ParentCommand private GlobalOptions options = new GlobalOptions();

  @Option(
      names = {"-o", "--output-file"},
      paramLabel = "FILE",
      required = true,
      description = "File to write. Only you can read it.")
  private String file = "";

  @Override
  public Integer call() {
    CommandExecution execution = new CommandExecution(options, CommandKind.BACKUP);
    if (!options.limit.isEmpty() || !options.only.isEmpty()) {
      return execution.refuse(
          "--limit and --only are not supported by backup",
          "Remove these options. A backup has the whole cluster.");
    }
    try {
      BackupFile target = new BackupFile(BackupFile.replaceable(file), Passphrase.choose());
      return execution.run(
          new BackupOperation(
              target,
              BackupFile.path(
                  Objects.requireNonNullElse(options.inventory(), GlobalOptions.HOSTS_YAML))));
    } catch (InvalidInputException e) {
      return execution.refuse(e);
    }
  }
}
