package io.groundwork.controller.command.reinstall;

import io.groundwork.controller.command.execution.ByteRate;
import io.groundwork.controller.command.execution.CommandExecution;
import io.groundwork.controller.command.execution.GlobalOptions;
import io.groundwork.controller.command.execution.LocalDirectories;
import io.groundwork.controller.command.execution.TerminalPrompt;
import io.groundwork.controller.command.reboot.RebootCommand;
import io.groundwork.controller.command.reinstall.ReinstallOptions.RoundChoice;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.report.ReportFactory.CommandKind;
import io.groundwork.controller.ssh.SshHostKeys;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** Implements {@code groundwork reinstall}. */
@Command(
    name = "reinstall",
    description = {
      "Gives the machines a new operating system, one at a time.",
      "",
      "For each machine: waits until its clusters can do without it, stops its services, runs your"
          + " program, mounts its data disks again, and rebuilds it. With TLS, the members lock"
          + " the old keys out.",
      "",
      "The same command continues after an interruption, also on another machine. It never runs"
          + " the program for a host that already has its new system."
    },
    footer = {
      "",
      "Examples:",
      "  groundwork reinstall -i hosts.yaml --dry-run --output-directory kickstart",
      "  groundwork reinstall -i hosts.yaml --with ./at-console --limit node2",
      "  groundwork reinstall -i hosts.yaml --with ./by-cobbler --yes"
    })
public final class ReinstallCommand implements Callable<Integer> {
  @ParentCommand private GlobalOptions options = new GlobalOptions();

  @Option(
      names = "--with",
      paramLabel = "PROGRAM",
      description =
          "Your program that reinstalls one machine. It runs here, with GROUNDWORK_HOST,"
              + " GROUNDWORK_ADDRESS, GROUNDWORK_SYSTEM_DISK and GROUNDWORK_KEEP_DISKS set. It writes"
              + " the fingerprint of a new host key into the file GROUNDWORK_HOST_KEY_FILE.")
  private @Nullable String program;

  @Option(
      names = "--boot-timeout",
      paramLabel = "TIME",
      description =
          "How long the program may run, and how long the new system may take after that (default: ${DEFAULT-VALUE}).")
  private String bootTimeout = "1h";

  @Option(
      names = "--host-key",
      paramLabel = "HOST=SHA256:...",
      description =
          "Fingerprint of a new host key, as read on the machine itself, if the program's is missing.")
  private Map<String, String> fingerprints = new TreeMap<>();

  @Option(
      names = "--again",
      description =
          "Begin a new round for machines that an earlier one has reinstalled, or continue that new round.")
  private boolean again;

  @Option(
      names = "--abandon",
      description =
          "End the round: machines that are still due keep their system. One that is out of service comes back first.")
  private boolean abandon;

  @Option(
      names = "--throttle",
      paramLabel = "RATE",
      converter = ByteRate.class,
      description =
          "Maximum rate at which each broker copies its replicas, such as 50MB/s (default: no limit).")
  private @Nullable Long throttle;

  @Option(
      names = "--dry-run",
      description =
          "Show the order, and what each machine keeps, copies and loses. Needs no program. Exit code 2 if a machine is due.")
  private boolean dryRun;

  @Option(
      names = {"-o", "--output-directory"},
      paramLabel = "DIR",
      description =
          "With --dry-run: write a kickstart fragment for each machine, which confines the installer to the system disk.")
  private @Nullable String directory;

  @Option(
      names = "--yes",
      description = "Do not ask for confirmation. Required if there is no terminal.")
  private boolean yes;

  @Override
  public Integer call() {
    options.copyRate = throttle;
    CommandExecution execution =
        new CommandExecution(options, dryRun ? CommandKind.PLAN_OVERVIEW : CommandKind.RESTART);
    if (!options.only.isEmpty()) {
      return execution.refuse(
          "--only is not supported by reinstall, because a machine loses all of its components",
          "Select the machines with --limit, by name, role or group.");
    }
    if (abandon && (again || dryRun || program != null || !options.limit.isEmpty())) {
      return execution.refuse(
          "--abandon ends the whole round, and runs no program",
          "Omit --again, --dry-run, --limit and --with.");
    }
    if (!dryRun && !abandon && program == null) {
      return execution.refuse(
          "--with is missing",
          "Name the program that reinstalls one machine, or see the survey with --dry-run.");
    }
    if (!dryRun && directory != null) {
      return execution.refuse(
          "--output-directory needs --dry-run",
          "Write the fragments first, then run the command without this option.");
    }
    try {
      Installer installer = program == null ? null : InstallerProgram.find(program);
      return execution.run(
          new ReinstallOperation(
              new ReinstallOptions(
                  dryRun ? null : installer,
                  RebootCommand.bootTimeout(bootTimeout),
                  abandon ? RoundChoice.ABANDON : again ? RoundChoice.AGAIN : RoundChoice.CONTINUE,
                  directory,
                  TerminalPrompt.consent(yes)),
              new NewHostKeys(
                  new SshHostKeys(),
                  fingerprints,
                  LocalDirectories.runs().resolveSibling("host-keys"))));
    } catch (InvalidInputException e) {
      return execution.refuse(e);
    }
  }
}
