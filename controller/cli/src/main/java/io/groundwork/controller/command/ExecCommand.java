package io.groundwork.controller.command;

import io.groundwork.agent.query.ExecResult;
import io.groundwork.agent.secret.SecretWords;
import io.groundwork.controller.command.execution.CommandExecution;
import io.groundwork.controller.command.execution.CurrentRun.ProcessStart;
import io.groundwork.controller.component.InventorySecrets;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.ExitCodes;
import io.groundwork.controller.report.FailureException;
import io.groundwork.controller.report.ReportFactory.CommandKind;
import io.groundwork.controller.report.ResultEvent;
import io.groundwork.controller.report.RunAbortedException;
import io.groundwork.controller.report.RunEvent;
import io.groundwork.controller.session.Session;
import io.groundwork.controller.session.SessionException;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.value.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs a user's command on the hosts. It needs no facts, archives or lock: only the agent. */
@Command(
    name = "exec",
    customSynopsis = "groundwork exec [OPTIONS] -- COMMAND...",
    description = {
      "Runs a command as root on the hosts.",
      "",
      "It runs on all hosts at once, or on those of --limit, without a shell, input or lock. No health check protects the cluster."
    },
    footer = {"", "Examples:", "  groundwork exec --limit kafka -- sh -c 'ss -t | wc -l'"})
public final class ExecCommand extends HostCommand {
  private static final String CHECK = "Check what the command has done before you repeat it.";

  @Option(names = "--timeout", paramLabel = "TIME", description = "Time limit (default: 1m).")
  private String timeout = "1m";

  @Parameters(paramLabel = "COMMAND", arity = "1..*", description = "A program and its arguments.")
  private List<String> argv = List.of();

  @Override
  CommandKind kind() {
    return CommandKind.EXEC;
  }

  @Override
  public Integer call() {
    CommandExecution execution = new CommandExecution(options, kind());
    List<String> typed = ProcessStart.arguments();
    // Without the dashes, the -v or -i of the command would be taken for Groundwork's.
    if (!typed.subList(typed.indexOf("--") + 1, typed.size()).equals(argv)) {
      return execution.refuse("the command must follow --", "Write: groundwork exec -- uname -r");
    } else if (String.join("", argv).contains("\ufffd")) {
      return execution.refuse("an argument is no text in your locale", "Write it in UTF-8.");
    } else if (!options.only.isEmpty()) {
      return execution.refuse("--only is not supported by exec", "Select hosts with --limit.");
    } else if (limit().toSeconds() < 1 || limit().compareTo(Duration.ofDays(1)) > 0) {
      return execution.refuse("--timeout is not a time from 1s to 24h", "Give one such as 90s.");
    }
    return execution.run(this);
  }

  private Duration limit() {
    return Optional.ofNullable(Durations.parse(timeout)).orElse(Duration.ZERO);
  }

  @Override
  public void run(RunContext context) {
    context.report(new RunEvent.CommandGiven(SecretWords.maskArguments(argv)));
    context.cancellation().onCancel(context.sessionPool()::stopGracefully);
    var hosts = context.runInputs().inventory().filter(it -> context.isInScope(it.name())).hosts();
    var executor = context.executor();
    var results =
        executor.map(hosts.values(), it -> executor.runWithHostLimit(() -> runOn(context, it)));
    Map<ExecResult, List<String>> equal = new LinkedHashMap<>();
    var each = results.iterator();
    for (String host : hosts.keySet()) {
      each.next().ifPresent(it -> equal.computeIfAbsent(it, key -> new ArrayList<>()).add(host));
    }
    equal.forEach((result, names) -> context.report(new ResultEvent.Executed(names, result)));
    if (context.cancellation().isInterrupted()) {
      String why = "running commands were stopped";
      context.report(new Event.Failed(null, "interrupted", why, CHECK, ExitCodes.INTERRUPTED));
    }
  }

  private Optional<ExecResult> runOn(RunContext context, Host host) {
    String name = host.name();
    context.report(new RunEvent.HostRoles(name, host.roles()));
    try {
      context.throwIfCancelled();
      context.sessionPool().add(context.runInputs().connector().open(host));
      context.throwIfCancelled();
      ExecResult result = ask(context, name);
      context.report(new Event.HostActivity(name, ""));
      if (result.succeeded()) {
        context.hostOutcomes().markComplete(name);
      }
      return Optional.of(result);
    } catch (FailureException e) {
      context.continueWithoutHost(new SessionException(name, e));
      context.hostOutcomes().markUnreachable(List.of(name));
    } catch (RunAbortedException e) {
      context.note(name, "", "no result: " + e.getMessage());
    }
    return Optional.empty();
  }

  private ExecResult ask(RunContext context, String host) {
    context.report(new Event.HostActivity(host, "running the command"));
    context.hostOutcomes().markChanged(host);
    try {
      var query = new ExecResult.Query(argv, (int) limit().toMillis());
      Session session = context.sessionPool().session(host);
      UnaryOperator<String> mask = InventorySecrets.mask(context.runInputs().inventory());
      List<String> words = SecretWords.maskArguments(argv).stream().map(mask).toList();
      session.announceRun(context.runInputs().historyEntry(words));
      session.recordChange("a command of exec");
      var result = session.ask(query);
      return result.orThrow(why -> context.refuse(host, "no result", why, CHECK));
    } catch (SessionException e) {
      throw e.withNextStep(CHECK);
    }
  }
}
