package io.groundwork.controller.command.console;

import io.groundwork.controller.command.execution.CommandExecution;
import io.groundwork.controller.command.execution.GlobalOptions;
import io.groundwork.controller.command.execution.LocalDirectories;
import io.groundwork.controller.command.execution.ViewerOption;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.report.OutputFile;
import io.groundwork.controller.report.ReportFactory.CommandKind;
import io.groundwork.controller.report.ResultEvent;
import io.groundwork.controller.report.Terminal;
import io.groundwork.controller.report.history.RunLogs;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** Shows the running clusters on a web page. Only reads. */
@Command(
    name = "console",
    description = {
      "Shows the clusters on a web page. Changes nothing.",
      "",
      "The page shows problems, machines, topics and consumers, and refreshes itself. It is served"
          + " on this machine only, at an address with a random token, until you press Ctrl-C."
          + " Nothing is installed on the hosts, and they are asked only while the page is open."
    },
    footer = {
      "",
      "Examples:",
      "  groundwork console -i hosts.yaml",
      "  groundwork console -i hosts.yaml --port 8700",
      "  groundwork console -i hosts.yaml --out cluster.html"
    })
public final class ConsoleCommand implements Callable<Integer> {
  private static final int LAST_PORT = 65_535;

  @ParentCommand private GlobalOptions options = new GlobalOptions();

  @Option(
      names = "--port",
      paramLabel = "N",
      description = "Port on 127.0.0.1 (default: any free).")
  private @Nullable Integer port;

  @Option(
      names = "--out",
      paramLabel = "FILE",
      description = "Write the page to this file instead. Only an earlier page is overwritten.")
  private @Nullable String out;

  @Mixin private ViewerOption viewer = new ViewerOption();

  @Override
  public Integer call() {
    CommandExecution execution = new CommandExecution(options, CommandKind.CONSOLE).looking(viewer);
    try {
      int listening = port();
      Path file = out == null ? null : file(out);
      return execution.endless(file == null).run(context -> run(context, listening, file));
    } catch (InvalidInputException e) {
      return execution.refuse(e);
    }
  }

  private void run(RunContext context, int listening, @Nullable Path file) {
    ConsoleOperation operation =
        new ConsoleOperation(
            context, new RunLogs(LocalDirectories.runs()), ConsolePace.USUAL, options.inventory);
    if (file == null) {
      operation.serve(
          listening,
          address ->
              announce(
                  context,
                  new Event.Endpoint("console", address),
                  "Open " + address + "\nPress Ctrl-C to end the console."));
    } else {
      String verdict = operation.write(file);
      announce(
          context,
          new ResultEvent.PageWritten(context.runInputs().runInfo().id(), file.toString()),
          "Wrote " + file + ". " + verdict);
    }
  }

  /** The text is not wrapped, so that the address can be copied. */
  private void announce(RunContext context, Event event, String text) {
    if (options.output == GlobalOptions.Output.json) {
      context.report(event);
    } else {
      Terminal.say(text);
    }
  }

  private int port() {
    if (port != null && out != null) {
      throw new InvalidInputException(
          "--port", "--out writes a file and serves nothing", "Leave out one of them.");
    }
    if (port != null && (port < 0 || port > LAST_PORT)) {
      throw new InvalidInputException(
          "--port " + port,
          "not a port",
          "Use 1 to " + LAST_PORT + ", or leave --port out to get a free one.");
    }
    return port == null ? 0 : port;
  }

  /** Refuses a file that cannot be written before any host is asked. */
  private static Path file(String name) {
    String why;
    try {
      Path file = Path.of(name).toAbsolutePath().normalize();
      if (Files.isDirectory(file)) {
        why = "is a directory";
      } else if (!Files.isDirectory(file.resolveSibling(""))) {
        why = "its directory does not exist";
      } else {
        OutputFile.PAGE.requireReplaceable("--out", file);
        return file;
      }
    } catch (InvalidPathException e) {
      why = "not a valid file name on this system: " + e.getReason();
    }
    throw new InvalidInputException("--out " + name, why, "Use another file.");
  }
}
