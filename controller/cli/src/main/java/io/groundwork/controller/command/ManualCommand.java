package io.groundwork.controller.command;

import io.groundwork.controller.report.Terminal;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;

/** Implements {@code groundwork manual}: the help of all commands as one page for {@code man}. */
@Command(
    name = "manual",
    description = "Prints the manual page with the help of all commands.",
    footer = {"", "Examples:", "  groundwork manual | man -l -"})
final class ManualCommand implements Callable<Integer> {

  @Override
  public Integer call() {
    CommandLine all = CommandLineFactory.line();
    StringBuilder page = new StringBuilder(".TH GROUNDWORK 1\n.SH NAME\n");
    page.append("groundwork \\- installs and maintains Kafka, ZooKeeper, NFS and Kubernetes\n");
    append(page, "SYNOPSIS AND OPTIONS", all);
    for (Map.Entry<String, CommandLine> command : all.getSubcommands().entrySet()) {
      append(page, "GROUNDWORK " + command.getKey().toUpperCase(Locale.ROOT), command.getValue());
    }
    Terminal.say(page.toString().stripTrailing());
    return 0;
  }

  /** Adds the help as it is shown in a terminal: lines keep their breaks and indentation. */
  private static void append(StringBuilder page, String title, CommandLine command) {
    page.append(".SH ").append(title).append("\n.nf\n");
    command
        .getUsageMessage(Ansi.OFF)
        .lines()
        .map(line -> line.replace("\\", "\\e").replace("-", "\\-"))
        // A line that begins with a dot or an apostrophe would be a request to the formatter.
        .map(line -> line.startsWith(".") || line.startsWith("'") ? "\\&" + line : line)
        .forEach(line -> page.append(line).append('\n'));
    page.append(".fi\n");
  }
}
