package io.groundwork.controller.command.remove;

import io.groundwork.controller.command.connector.RemoveConnectorOperation;
import io.groundwork.controller.command.execution.ByteRate;
import io.groundwork.controller.command.execution.CommandExecution;
import io.groundwork.controller.command.execution.GlobalOptions;
import io.groundwork.controller.command.execution.TerminalPrompt;
import io.groundwork.controller.command.mirror.RemoveMirrorOperation;
import io.groundwork.controller.report.ReportFactory.CommandKind;
import io.groundwork.controller.ssh.SshReachability;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** Implements {@code groundwork remove}. */
@Command(
    name = "remove",
    description = {
      "Removes a host, a role, a topic, a connector or a mirror.",
      "",
      "With --host: moves its partitions to the other brokers, removes it from the ZooKeeper ensemble or from Kafka's"
          + " controllers, stops its units, and uninstalls what the clusters needed on it. Refuses"
          + " if data or the quorum would be lost.",
      "",
      "Keep the host in the inventory until this command has finished, then delete it there."
          + " What its other roles need stays installed.",
      "",
      "With --role: takes only that role away, with the same checks. The host's other services keep their data, and restart only if their settings change. Afterwards, delete the role from the inventory.",
      "",
      "Data and logs on the host are kept, unless you use --delete-data and confirm it with the"
          + " host's name. They are deleted last, when the clusters no longer know the host.",
      "",
      "If the machine is permanently lost, use --gone. The command then refuses if the machine"
          + " still answers, if a partition has its only in-sync replica there, or if the"
          + " ensemble or the controllers would lose their majority. It changes nothing"
          + " on the machine itself.",
      "",
      "With TLS, the other members finally lock the host's key out while they run. With ZooKeeper,"
          + " they restart twice for that, one at a time. If that is not safe now, it says that the key is still valid.",
      "",
      "You can press Ctrl-C at any time: the same command continues from there.",
      "",
      "With --topic: shows the topic's size, its last write and its readers, then deletes it with its messages. Refuses while it is read or written. Nothing else deletes a topic.",
      "",
      "With --stray: deletes the replicas that brokers have kept of topics which were deleted while they were down. Live topics stay, also one with the same name. --topic alone does this if the topic is gone.",
      "",
      "With --connector: deletes a connector of Kafka Connect and its secrets, and names what stays behind, such as its offsets. Nothing else deletes a connector.",
      "",
      "With --mirror: deletes a mirror with its offsets. The copied topics and the groups stay."
    },
    footer = {
      "",
      "Examples:",
      "  groundwork remove --host node5 -i hosts.yaml --dry-run",
      "  groundwork remove --host node5 -i hosts.yaml --throttle 100MB/s",
      "  groundwork remove --host node5 -i hosts.yaml --yes",
      "  groundwork remove --host node1 --role kafka-controller -i hosts.yaml",
      "  groundwork remove --host node5 -i hosts.yaml --delete-data",
      "    asks for the host's name; in scripts: --delete-data node5 --yes",
      "  groundwork remove --host node5 --gone -i hosts.yaml --dry-run",
      "  groundwork remove --host node5 --gone -i hosts.yaml",
      "    if node5 is permanently lost",
      "  groundwork remove --topic clicks -i hosts.yaml --dry-run",
      "  groundwork remove --stray -i hosts.yaml --dry-run",
      "  groundwork remove --connector shop -i hosts.yaml",
      "  groundwork remove --mirror prod -i standby.yaml"
    })
public final class RemoveCommand implements Callable<Integer> {
  @ParentCommand private GlobalOptions options = new GlobalOptions();

  @Option(names = "--host", paramLabel = "NAME", description = "Name of the host in the inventory.")
  private @Nullable String host;

  @Option(
      names = "--role",
      paramLabel = "ROLE",
      description = "With --host: remove only kafka, kafka-controller, zookeeper or kafka-connect.")
  private @Nullable String role;

  @Option(
      names = "--topic",
      paramLabel = "NAME",
      description = "Name of the Kafka topic to delete.")
  private @Nullable String topic;

  @Option(
      names = "--stray",
      description = "Delete only stray replicas: those of --topic, or of all deleted topics.")
  private boolean stray;

  @Option(
      names = "--connector",
      paramLabel = "NAME",
      description = "Name of the connector to delete.")
  private @Nullable String connector;

  @Option(names = "--mirror", paramLabel = "NAME", description = "Name of the mirror to delete.")
  private @Nullable String mirror;

  @Option(
      names = "--throttle",
      paramLabel = "RATE",
      defaultValue = ByteRate.THROTTLE,
      converter = ByteRate.class,
      description =
          "Maximum rate at which each broker sends and receives data for the moves (default:"
              + " ${DEFAULT-VALUE}).")
  private long throttle;

  @Option(
      names = "--dry-run",
      description = "Show the plan and change nothing. Exit code 2 if something would change.")
  private boolean dryRun;

  @Option(
      names = "--delete-data",
      arity = "0..1",
      fallbackValue = "",
      paramLabel = "NAME",
      description =
          "Also delete data and logs on the host. Confirm with the host's name; without it, the"
              + " command asks for the name.")
  private @Nullable String deleteData;

  @Option(
      names = "--gone",
      description =
          "The machine is permanently lost: the other brokers copy its partitions from their own"
              + " replicas, and the other hosts remove it from their configuration.")
  private boolean gone;

  @Option(
      names = "--yes",
      description = "Do not ask for confirmation. Required if there is no terminal.")
  private boolean yes;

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
    if (role != null && (host == null || gone)) {
      return commandExecution.refuse(
          host == null ? "--role needs --host" : "--role and --gone cannot be used together",
          host == null
              ? "Add --host NAME, or remove --role."
              : "A lost machine loses all its roles: remove --role.");
    }
    if (stray) {
      return host != null || connector != null || mirror != null || gone || deleteData != null
          ? commandExecution.refuse(
              "--stray cannot be used with --host, --connector, --mirror, --gone or --delete-data",
              "To choose brokers, use --limit.")
          : commandExecution.run(
              new RemoveStraysOperation(topic, dryRun, TerminalPrompt.consent(yes)));
    }
    if (mirror != null) {
      return host != null || topic != null || connector != null || gone || deleteData != null
          ? commandExecution.refuse(
              "--mirror cannot be used with --host, --topic, --connector, --gone or --delete-data",
              "Remove one thing at a time.")
          : commandExecution.run(
              new RemoveMirrorOperation(mirror, dryRun, TerminalPrompt.consent(yes)));
    }
    if (connector != null) {
      return host != null || topic != null || gone || deleteData != null
          ? commandExecution.refuse(
              "--connector cannot be used with --host, --topic, --gone or --delete-data",
              "Remove one thing at a time.")
          : commandExecution.run(
              new RemoveConnectorOperation(connector, dryRun, TerminalPrompt.consent(yes)));
    }
    if (topic != null) {
      return host != null || gone || deleteData != null
          ? commandExecution.refuse(
              "--topic cannot be used with --host, --gone or --delete-data",
              "Remove either a topic or a host.")
          : commandExecution.run(
              new RemoveTopicOperation(topic, dryRun, TerminalPrompt.consent(yes)));
    }
    if (host == null) {
      return commandExecution.refuse(
          "--host or --topic is missing",
          "Name what to remove: --host NAME, --topic NAME, --connector NAME, or --mirror NAME.");
    }
    RemoveOperation.RemoveOptions removeOptions =
        new RemoveOperation.RemoveOptions(
            host, throttle, dryRun, dataDeletionConsent(), TerminalPrompt.consent(yes));
    if (gone && deleteData != null) {
      return commandExecution.refuse(
          "--gone and --delete-data cannot be used together",
          "Remove one of these options. Data on a lost machine cannot be deleted.");
    }
    return commandExecution.run(
        gone
            ? RemoveOperation.ofDeadHost(removeOptions, new SshReachability())
            : new RemoveOperation(removeOptions).losing(lost).onlyRole(role));
  }

  private @Nullable DataDeletionConsent dataDeletionConsent() {
    if (deleteData == null) {
      return null;
    }
    return new DataDeletionConsent(
        deleteData.isEmpty() ? null : deleteData, TerminalPrompt::hostToDelete);
  }
}
