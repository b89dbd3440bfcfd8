package io.groundwork.controller.command;

import io.groundwork.controller.report.Terminal;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Implements {@code groundwork completion}. */
@Command(
    name = "completion",
    description = "Prints a script with which a shell completes commands and options.",
    footer = {
      "",
      "Examples:",
      "  source <(groundwork completion bash)",
      "  groundwork completion zsh > ~/.zfunc/_groundwork",
      "  groundwork completion fish > ~/.config/fish/completions/groundwork.fish"
    })
final class CompletionCommand implements Callable<Integer> {
  @Parameters(paramLabel = "SHELL", description = "One of: ${COMPLETION-CANDIDATES}.")
  private Shell shell = Shell.bash;

  /** Supported shells. The constants are spelled as users type them. */
  enum Shell {
    bash,
    zsh,
    fish
  }

  @Override
  public Integer call() {
    CommandLine all = CommandLineFactory.line();
    Terminal.say(
        switch (shell) {
          case bash -> new CompletionScripts(all).bash();
          case zsh -> new CompletionScripts(all).zsh();
          case fish -> new CompletionScripts(all).fish();
        });
    return 0;
  }
}
