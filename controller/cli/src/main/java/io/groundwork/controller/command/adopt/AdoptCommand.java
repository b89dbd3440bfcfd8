package io.groundwork.controller.command.adopt;

import io.groundwork.controller.command.execution.CommandExecution;
import io.groundwork.controller.command.execution.ComponentRegistry;
import io.groundwork.controller.command.execution.GlobalOptions;
import io.groundwork.controller.command.init.NamedHosts;
import io.groundwork.controller.command.init.StarterArchives;
import io.groundwork.controller.command.init.SudoPassword;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.report.ReportFactory.CommandKind;
import io.groundwork.inventory.Inventory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Implements {@code groundwork adopt}. */
@Command(
    name = "adopt",
    description = {
      "Writes the inventory of a cluster that Groundwork did not install.",
      "",
      "It finds the processes of Kafka and ZooKeeper, compares their files with what the brokers"
          + " report, and names what is dangerous. It changes nothing on the machines, and"
          + " overwrites no file. With the inventory, 'install' takes the cluster over, one member"
          + " at a time.",
      "",
      "If sudo needs a password, export SUDO_PASSWORD, or add --ask-sudo-password."
    },
    footer = {
      "",
      "Examples:",
      "  groundwork adopt root@10.0.0.11-13",
      "  groundwork adopt 'ops@k[1-5].example.com' -i prod.yaml --archives /srv/dist"
    })
public final class AdoptCommand implements Callable<Integer> {
  @ParentCommand private GlobalOptions options = new GlobalOptions();

  @Parameters(
      paramLabel = "[USER@]HOST",
      arity = "1..*",
      description =
          "All machines with a broker, a controller or a ZooKeeper member, also as ranges. The"
              + " default user is root. Aliases and users of ~/.ssh/config apply as in ssh.")
  private List<String> hosts = new ArrayList<>();

  @Option(
      names = "--key",
      paramLabel = "FILE",
      description = "Private key for the login (default: those that ssh uses).")
  private @Nullable Path key;

  @Option(
      names = "--known-hosts",
      paramLabel = "FILE",
      description = "File with the keys of the hosts (default: ~/.ssh/known_hosts).")
  private @Nullable Path knownHosts;

  @Option(
      names = "--archives",
      paramLabel = "DIR",
      defaultValue = ".",
      description =
          "Folder with the tarballs of the running versions and of Java 17 (default: the current"
              + " one). What is not there is downloaded from its publisher. A JDK there also runs the agent on hosts that are too old for Groundwork's own Java.")
  private Path archives = Path.of(".");

  @Option(
      names = "--shared-zookeeper",
      description = "Adopt ZooKeeper although other programs keep data in it, too.")
  private boolean isSharedAccepted;

  @Override
  public Integer call() {
    CommandExecution execution = new CommandExecution(options, CommandKind.ADOPT);
    AdoptOperation operation;
    Inventory logins;
    try {
      operation =
          new AdoptOperation(
              NamedHosts.of("adopt", hosts, key, knownHosts),
              SudoPassword.of(options.askSudoPassword, System.getenv("SUDO_PASSWORD")),
              OutputFiles.at(
                  Objects.requireNonNullElse(options.inventory, GlobalOptions.HOSTS_YAML)),
              new StarterArchives(archives),
              isSharedAccepted);
      logins = operation.logins(new ComponentRegistry().schemas());
    } catch (InvalidInputException e) {
      return execution.refuse(e);
    }
    return execution.run(operation, logins, operation.archives().jdks().offered());
  }
}
