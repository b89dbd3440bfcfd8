package io.groundwork.controller.command;

import io.groundwork.controller.command.adopt.AdoptCommand;
import io.groundwork.controller.command.backup.BackupCommand;
import io.groundwork.controller.command.console.ConsoleCommand;
import io.groundwork.controller.command.execution.CommandExecution;
import io.groundwork.controller.command.execution.CommandNames;
import io.groundwork.controller.command.execution.CrashReport;
import io.groundwork.controller.command.execution.CurrentRun.ProcessStart;
import io.groundwork.controller.command.execution.DebugOption;
import io.groundwork.controller.command.execution.GlobalOptions;
import io.groundwork.controller.command.execution.NextSteps;
import io.groundwork.controller.command.generate.ClientCommand;
import io.groundwork.controller.command.generate.ManifestsCommand;
import io.groundwork.controller.command.generate.MetricsCommand;
import io.groundwork.controller.command.generate.RequestsCommand;
import io.groundwork.controller.command.generate.SchemaCommand;
import io.groundwork.controller.command.history.HistoryCommand;
import io.groundwork.controller.command.history.ReportCommand;
import io.groundwork.controller.command.lab.DemoCommand;
import io.groundwork.controller.command.lab.LabCommand;
import io.groundwork.controller.command.logs.LogsCommand;
import io.groundwork.controller.command.mirror.FailoverCommand;
import io.groundwork.controller.command.reboot.RebootCommand;
import io.groundwork.controller.command.rebuild.RebuildCommand;
import io.groundwork.controller.command.recover.RecoverCommand;
import io.groundwork.controller.command.reinstall.ReinstallCommand;
import io.groundwork.controller.command.remove.RemoveCommand;
import io.groundwork.controller.command.reset.ResetCommand;
import io.groundwork.controller.command.restore.RestoreCommand;
import io.groundwork.controller.command.status.StatusCommand;
import io.groundwork.controller.report.ExitCodes;
import io.groundwork.controller.report.ReportFactory.CommandKind;
import io.groundwork.controller.report.Terminal;
import io.groundwork.controller.runtime.BuildVersion;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.OverwrittenOptionException;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Creates the command line. Only the requested command is created, because picocli needs time to
 * inspect each one.
 */
public final class CommandLineFactory {

  /** Wider than any paragraph of the help. */
  private static final int UNWRAPPED = 1000;

  private static final int WIDEST_HELP = 120;

  private CommandLineFactory() {}

  /**
   * Runs the command that the arguments name.
   *
   * @param started when the program started, as a value of {@link System#nanoTime()}
   * @return the exit code
   */
  public static int run(long started, String... args) {
    ProcessStart.at(started, args);
    int exit = line(args).execute(args);
    if (exit == ExitCodes.DONE && Terminal.hasWriteError() && !Terminal.isPipeClosed()) {
      Terminal.warn(
          "groundwork: the command succeeded, but its output could not be written completely to"
              + " stdout");
      return ExitCodes.INTERNAL_ERROR;
    }
    return exit;
  }

  /** Creates the command line with the commands that the arguments need. */
  public static CommandLine line(String... args) {
    CommandLine line = new CommandLine(new GlobalOptions());
    needed(args).forEach(name -> line.addSubcommand(name, make(name)));
    InheritedOptions.apply(line);
    CommandList.install(line);
    if (Terminal.columns() > line.getUsageHelpWidth() && Terminal.columns() < Integer.MAX_VALUE) {
      line.setUsageHelpWidth(Math.min(Terminal.columns(), WIDEST_HELP));
    }
    // Arguments such as curl's @FILE and df's -h are meant for the host.
    String typed = CommandNames.command(List.of(args));
    boolean passesOn = "exec".equals(typed) || "kafka".equals(typed);
    line.setExpandAtFiles(!passesOn).setStopAtPositional(passesOn);
    line.setAllowSubcommandsAsOptionParameters(true); // kafka is also a role.
    line.setCaseInsensitiveEnumValuesAllowed(true);
    line.getCommandSpec().version(BuildVersion.text());
    line.setParameterExceptionHandler(CommandLineFactory::badArguments);
    line.setExecutionExceptionHandler((failure, command, parsed) -> CrashReport.report(failure));
    line.setExecutionStrategy(parsed -> {
      if (!parsed.hasSubcommand()
          && !parsed.isUsageHelpRequested()
          && !parsed.isVersionHelpRequested()) {
        GlobalOptions options = (GlobalOptions) parsed.commandSpec().userObject();
        if (options.output == GlobalOptions.Output.json) {
          throw new ParameterException(parsed.commandSpec().commandLine(), "no command given");
        }
        new NextSteps(options.inventory(), options.inventory != null).print();
        return ExitCodes.DONE;
      }
      for (CommandLine command : parsed.asCommandLineList()) {
        if (command.isUsageHelpRequested() && Terminal.columns() < command.getUsageHelpWidth()) {
          printNarrowHelp(command);
          return ExitCodes.DONE;
        }
      }
      return DebugOption.around(
          (GlobalOptions) parsed.commandSpec().userObject(),
          () -> new CommandLine.RunLast().execute(parsed));
    });
    return line;
  }

  /** Prints options and commands as paragraphs, because picocli's tables need a wide terminal. */
  private static void printNarrowHelp(CommandLine command) {
    command
        .getCommandSpec()
        .usageMessage()
        .abbreviateSynopsis(true)
        .width(UNWRAPPED)
        .longOptionsMaxWidth(UNWRAPPED / 2);
    command
        .getUsageMessage()
        .lines()
        .map(line -> line.strip().replaceAll(" {2,}", " · "))
        .forEach(Terminal::sayWrapped);
  }

  private static Object make(String name) {
    return switch (name) {
      case "install" -> new InstallCommand();
      case "rebuild" -> new RebuildCommand();
      case "recover" -> new RecoverCommand();
      case "reset" -> new ResetCommand();
      case "plan" -> new PlanCommand();
      case "check" -> new CheckCommand();
      case "verify" -> new VerifyCommand();
      case "status" -> new StatusCommand();
      case "logs" -> new LogsCommand();
      case "exec" -> new ExecCommand();
      case "kafka" -> new KafkaCommand();
      case "console" -> new ConsoleCommand();
      case "restart" -> new RestartCommand();
      case "reboot" -> new RebootCommand();
      case "reinstall" -> new ReinstallCommand();
      case "stop" -> new StopCommand();
      case "start" -> new StartCommand();
      case "rebalance" -> new RebalanceCommand();
      case "remove" -> new RemoveCommand();
      case "failover" -> new FailoverCommand();
      case "backup" -> new BackupCommand();
      case "restore" -> new RestoreCommand();
      case "validate" -> new ValidateCommand();
      case "bundle" -> new BundleCommand();
      case "manifests" -> new ManifestsCommand();
      case "metrics" -> new MetricsCommand();
      case "client" -> new ClientCommand();
      case "requests" -> new RequestsCommand();
      case "facts" -> new FactsCommand();
      case "kubeconfig" -> new KubeconfigCommand();
      case "report" -> new ReportCommand();
      case "history" -> new HistoryCommand();
      case "init" -> new InitCommand();
      case "adopt" -> new AdoptCommand();
      case "explain" -> new ExplainCommand();
      case "schema" -> new SchemaCommand();
      case "completion" -> new CompletionCommand();
      case "manual" -> new ManualCommand();
      case "lab" -> new LabCommand();
      case "demo" -> new DemoCommand();
      default -> throw new IllegalArgumentException(name);
    };
  }

  /** Returns the named command and those it uses itself, or all commands where none is named. */
  private static List<String> needed(String... args) {
    String command = CommandNames.command(List.of(args));
    if (command == null) {
      return CommandNames.NAMES;
    }
    return command.equals("demo") ? List.of("install", "demo") : List.of(command);
  }

  private static int badArguments(ParameterException e, String[] args) {
    String help = "Run '" + e.getCommandLine().getCommandSpec().qualifiedName() + " --help'";
    String next = help + " for usage.";
    String message = String.valueOf(e.getMessage());
    List<String> meant = List.of();
    if (e instanceof UnmatchedArgumentException unmatched) {
      String word = unmatched.getUnmatched().get(0);
      String advice = OtherWords.advice(word);
      meant = advice == null ? unmatched.getSuggestions() : List.of();
      if (e.getCommandLine().getParent() == null && !word.startsWith("-")) {
        message = "there is no command '" + word + "'";
        next = advice == null ? next : advice;
      }
    } else if (e instanceof OverwrittenOptionException twice
        && twice
            .getOverwritten()
            .equals(e.getCommandLine().getCommandSpec().findOption("--inventory"))) {
      next = "To use several files, put them into one folder, and give the folder.";
    }
    if (wantsJson(args)) {
      GlobalOptions options = new GlobalOptions();
      options.output = GlobalOptions.Output.json;
      return new CommandExecution(options, CommandKind.VALIDATE).refuse(message, next);
    }
    Terminal.warn("groundwork: " + message);
    if (!meant.isEmpty()) {
      Terminal.warn("did you mean: " + String.join(" or ", meant) + "?");
    }
    Terminal.warn(next);
    return ExitCodes.BAD_INPUT;
  }

  /** Checks whether JSON output was requested, in arguments that could not be parsed. */
  private static boolean wantsJson(String... args) {
    for (int i = 0; i < args.length; i++) {
      String value = args[i].startsWith("--output=") ? args[i].substring(9) : "";
      if (args[i].equals("--output") && i + 1 < args.length) {
        value = args[i + 1];
      }
      if (value.equalsIgnoreCase("json")) {
        return true;
      }
    }
    return false;
  }

  /**
   * Restricts the global options that commands inherit. All commands inherit them, so that they may
   * be given before or after the command; commands that do not connect to hosts keep only those
   * that apply to them.
   */
  private static final class InheritedOptions {
    private static final Map<String, Set<String>> MEANT =
        Map.ofEntries(
            Map.entry("init", Set.of("--inventory", "--ask-sudo-password", "--debug", "--help")),
            Map.entry(
                "adopt",
                Set.of(
                    "--inventory",
                    "--forks",
                    "--output",
                    "--no-color",
                    "-v",
                    "--ask-sudo-password",
                    "--debug",
                    "--help")),
            Map.entry(
                "kafka",
                Set.of(
                    "--inventory",
                    "--limit",
                    "--no-color",
                    "-v",
                    "--ask-sudo-password",
                    "--debug",
                    "--help")),
            Map.entry("explain", Set.of("--output", "--no-color", "--help")),
            Map.entry("schema", Set.of("--help")),
            Map.entry("completion", Set.of("--help")),
            Map.entry("manual", Set.of("--help")),
            Map.entry("validate", Set.of("--inventory", "--output", "--no-color", "--help")),
            Map.entry("bundle", Set.of("--inventory", "--output", "--no-color", "--help")),
            Map.entry("manifests", Set.of("--inventory", "--output", "--no-color", "--help")),
            Map.entry("requests", Set.of("--inventory", "--output", "--no-color", "--help")),
            Map.entry("client", Set.of("--inventory", "--output", "--no-color", "--help")),
            Map.entry("metrics", Set.of("--inventory", "--output", "--no-color", "--help")),
            Map.entry(
                "demo",
                Set.of("--output", "--no-color", "-v", "--forks", "--only", "--debug", "--help")));

    /** These commands parse the options only to refuse them with a way forward. */
    private static final Map<String, Set<String>> REFUSED =
        Map.of(
            "--only",
                Set.of("backup", "exec", "reboot", "rebuild", "recover", "reinstall", "restore"),
            "--limit", Set.of("backup", "rebuild", "recover", "restore"));

    private InheritedOptions() {}

    static void apply(CommandLine line) {
      line.getSubcommands()
          .forEach((name, command) -> {
            Set<String> meant = MEANT.get(name);
            if (meant != null) {
              keep(command.getCommandSpec(), meant);
            }
            hideRefused(name, command.getCommandSpec());
          });
    }

    private static void hideRefused(String command, CommandSpec spec) {
      for (OptionSpec option : List.copyOf(spec.options())) {
        if (REFUSED.getOrDefault(option.longestName(), Set.of()).contains(command)) {
          spec.remove(option);
          spec.addOption(option.toBuilder().hidden(true).build());
        }
      }
    }

    private static void keep(CommandSpec spec, Set<String> meant) {
      for (OptionSpec option : List.copyOf(spec.options())) {
        String name = option.longestName().replace("--bundle", "--inventory"); // Goes with it.
        if (option.inherited() && !meant.contains(name)) {
          spec.remove(option);
        }
      }
    }
  }
}
