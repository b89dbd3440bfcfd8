package io.groundwork.controller.command;

import io.groundwork.agent.node.DirectoryState;
import io.groundwork.agent.resource.Directory;
import io.groundwork.controller.checklist.DiskChecklist;
import io.groundwork.controller.command.execution.LocalDirectories;
import io.groundwork.controller.component.HostData;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.facts.MissingData;
import io.groundwork.controller.engine.plan.ClusterPlan;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.history.RunLog;
import io.groundwork.controller.report.history.RunLogs;
import io.groundwork.inventory.Host;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds the exports and volumes that only the run logs on this machine remember, as after a new
 * system on a cluster's only host. It only warns: a colleague may have reset the cluster since.
 */
record ForgottenStorage(RunContext context, RunLogs runs) {
  private static final Pattern CHANGES =
      Pattern.compile(".*-(install|rebuild|reset)-[0-9]+\\.jsonl");

  ForgottenStorage(RunContext context) {
    this(context, new RunLogs(LocalDirectories.runs()));
  }

  /** Reports those that a plan creates again, and returns the sentences that need consent. */
  List<String> announce(ClusterPlan plan) {
    List<String> sentences = new ArrayList<>();
    MissingData missing = new MissingData(context, plan.planContext());
    for (ClusterPlan.Item item : plan.drifted().toList()) {
      String host = item.hostPhase().host();
      if (item.resource() instanceof Directory directory
          && directory.data()
          && isUnknownStorage(missing, host, directory.path())) {
        lastSeen(host, directory)
            .ifPresent(run -> {
              context.report(
                  Finding.warning(
                      host,
                      DiskChecklist.DATA_FORGOTTEN,
                      directory.path()
                          + " has no files, and its host has no record of it, but run "
                          + run
                          + " had installed it",
                      "clients or pods would take an empty directory for their data",
                      "If the machine was reinstalled, mount the disk or restore the files first."));
              sentences.add(host + ":" + directory.path() + " begins again without its files.");
            });
      }
    }
    return sentences;
  }

  private static boolean isUnknownStorage(MissingData missing, String name, String path) {
    Host host = Objects.requireNonNull(missing.hosts().inventory().hosts().get(name));
    HostData data = HostData.of(missing.hosts().facts(host));
    return data.entries().isEmpty()
        && data.state(path)
            .filter(now -> now.content() != DirectoryState.Content.FILLED)
            .isPresent()
        && missing.declared(host).stream()
            .anyMatch(each -> each.directory().path().equals(path) && MissingData.isStorage(each));
  }

  /** Returns the last successful run since the cluster's last reset that had the directory. */
  private Optional<String> lastSeen(String host, Directory directory) {
    try {
      for (Path file :
          runs.logs().stream()
              .filter(each -> CHANGES.matcher(each.toString()).matches())
              .sorted(Comparator.reverseOrder())
              .toList()) {
        RunLog run = RunLog.glance(file);
        if (run.exit() != 0 || !run.cluster().equals(context.runInputs().inventory().cluster())) {
          continue;
        }
        if (run.command().equals("reset")) {
          break;
        }
        if (RunLog.read(file).of("resource").stream()
            .anyMatch(
                each -> each.host().equals(host) && each.text("resource").equals(directory.id()))) {
          return Optional.of(run.id());
        }
      }
    } catch (IOException e) {
      context.note(
          host,
          "",
          "the logs of earlier runs were not searched for " + directory.path() + ": " + e);
    }
    return Optional.empty();
  }
}
