package io.groundwork.controller.command.generate;

import io.groundwork.controller.command.execution.CommandExecution;
import io.groundwork.controller.command.execution.GlobalOptions;
import io.groundwork.controller.component.security.SigningRequest;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.report.Report;
import io.groundwork.controller.report.ReportFactory.CommandKind;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParentCommand;

/** Implements {@code groundwork requests}. */
@Command(
    name = "requests",
    description = {
      "Writes a key and a signing request for each broker, for your own certificate authority."
          + " Connects to no host.",
      "",
      "Have the requests signed, put HOST.crt and the authority's certificate, authority.crt, into"
          + " the same folder, and set components.security.certificates to it. A key that exists is"
          + " kept."
    },
    footer = {"", "Example:", "  groundwork requests -i hosts.yaml -o certificates"})
public final class RequestsCommand implements Callable<Integer> {
  @ParentCommand private GlobalOptions options = new GlobalOptions();

  @Mixin private GeneratedFiles generated = new GeneratedFiles();

  @Override
  public Integer call() {
    return new CommandExecution(options, CommandKind.REPORT).runOffline(this::write);
  }

  private void write(Inventory inventory, Report report) {
    List<Host> brokers = inventory.with("kafka");
    if (brokers.isEmpty()) {
      throw new InvalidInputException(
          "no brokers", "no host has the role kafka", "Add the role to the hosts.");
    }
    for (Host host : brokers) {
      Path key = generated.directory().resolve(host.name() + ".key");
      try {
        String present = Files.exists(key) ? Files.readString(key) : "";
        SigningRequest request = SigningRequest.of(host, present, List.of());
        String mark = "# Written by Groundwork for " + host.name() + ".\n";
        if (present.isEmpty()) {
          note(report, generated.write(host.name() + ".key", mark + request.key(), true));
        }
        note(report, generated.write(host.name() + ".csr", mark + request.request(), false));
      } catch (IOException e) {
        throw new InvalidInputException(
            key.toString(), "it cannot be used: " + e.getMessage(), "Move it away for a new key.");
      }
    }
  }

  private static void note(Report report, Path file) {
    report.add(new Event.Note(null, "requests", "wrote " + file));
  }
}
