package io.groundwork.controller.command;

import io.groundwork.controller.command.execution.BundleRunner;
import io.groundwork.controller.command.execution.CommandExecution;
import io.groundwork.controller.command.execution.GlobalOptions;
import io.groundwork.controller.component.Bundle;
import io.groundwork.controller.report.ReportFactory.CommandKind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** Implements {@code groundwork bundle}. */
@Command(
    name = "bundle",
    description = {
      "Collects the downloads for a site without internet.",
      "",
      "Connects to no host. Other commands take them from there with --bundle. Images are for the --arch of the nodes, and need skopeo, kubeadm and, for charts, helm on the PATH."
    },
    footer = {"", "Examples:", "  groundwork bundle -o offline --arch amd64,arm64"})
final class BundleCommand implements Callable<Integer> {
  @ParentCommand private GlobalOptions options = new GlobalOptions();

  @Option(
      names = {"-o", "--output-directory"},
      paramLabel = "DIR",
      required = true,
      description = "Folder of the bundle.")
  private Path folder = Path.of("");

  @Option(names = "--arch", paramLabel = "CPU", split = ",", description = "Default: amd64.")
  private List<String> arch = new ArrayList<>(List.of("amd64"));

  @Option(names = "--image", paramLabel = "NAME", description = "A further image.")
  private List<String> images = new ArrayList<>();

  @Option(names = "--skip", paramLabel = "START", description = "Images or keys to leave out.")
  private List<String> skip = new ArrayList<>();

  @Override
  public Integer call() {
    var selection = new Bundle.Selection(arch, images, skip);
    return new CommandExecution(options, CommandKind.REPORT)
        .runOffline(
            (inventory, report) -> new BundleRunner(inventory, report).collect(folder, selection));
  }
}
