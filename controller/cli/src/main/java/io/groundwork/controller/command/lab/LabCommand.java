package io.groundwork.controller.command.lab;

import io.groundwork.controller.report.FailureException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code groundwork lab}: passes all arguments to the lab script and returns its exit code. */
@Command(
    name = "lab",
    description = {
      "Creates and manages a lab of hosts on this machine.",
      "",
      "Its commands: up [N], down, purge, status, ssh NODE."
    })
public final class LabCommand implements Callable<Integer> {
  private CommandSpec spec = CommandSpec.create();

  @Parameters(
      arity = "0..*",
      paramLabel = "ARGUMENT",
      description = "Command and options of the lab; 'groundwork lab help' lists them.")
  private List<String> arguments = new ArrayList<>();

  /**
   * Passes everything after the command's name on as typed, because the options belong to the
   * script.
   */
  @Spec
  void spec(CommandSpec spec) {
    this.spec = spec;
    spec.parser().stopAtPositional(true).unmatchedOptionsArePositionalParams(true);
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    try {
      return LabScript.find().run(arguments);
    } catch (FailureException e) {
      spec.commandLine().getErr().println(e.getMessage());
      return e.failure().exitCode();
    }
  }
}
