package io.groundwork.controller.command;

import io.groundwork.controller.command.execution.CommandExecution;
import io.groundwork.controller.command.execution.GlobalOptions;
import io.groundwork.controller.report.ReportFactory.CommandKind;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParentCommand;

/** Implements {@code groundwork validate}. */
@Command(
    name = "validate",
    description = {
      "Checks the inventory file. Connects to no host.",
      "",
      "Reports all errors at once, each with its line and column. Runs none of the programs under secrets."
    },
    footer = {"", "Examples:", "  groundwork validate -i hosts.yaml"})
final class ValidateCommand implements Callable<Integer> {
  @ParentCommand private GlobalOptions options = new GlobalOptions();

  @Override
  public Integer call() {
    return new CommandExecution(options, CommandKind.VALIDATE).validate();
  }
}
