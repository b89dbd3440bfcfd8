package io.groundwork.controller.command;

import io.groundwork.controller.command.execution.CommandExecution;
import io.groundwork.controller.command.execution.GlobalOptions;
import io.groundwork.controller.command.execution.TerminalPrompt;
import io.groundwork.controller.engine.Operation;
import io.groundwork.controller.engine.UserConsent;
import io.groundwork.controller.report.ReportFactory.CommandKind;
import java.util.concurrent.Callable;
import picocli.CommandLine.ParentCommand;

/**
 * A command that works on the hosts of the inventory. {@link #run} has its steps, in order; the
 * options are fields of the command.
 */
abstract class HostCommand implements Callable<Integer>, Operation {
  @ParentCommand GlobalOptions options = new GlobalOptions();

  /** Returns the kind of report that the command gets. */
  abstract CommandKind kind();

  /** Returns a prompt that asks only a person who reads the text at a terminal. */
  UserConsent consentAtTerminal(boolean yes) {
    return TerminalPrompt.consentAtTerminal(yes || options.output != GlobalOptions.Output.text);
  }

  @Override
  public Integer call() {
    options.preparesInstall = kind() == CommandKind.INSTALL || kind() == CommandKind.CHECK;
    return new CommandExecution(options, kind()).run(this);
  }
}
