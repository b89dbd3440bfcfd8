package io.groundwork.controller.engine.review;

import io.groundwork.agent.data.RecordedDirectory;
import io.groundwork.agent.node.DirectoryState;
import io.groundwork.agent.node.DirectoryState.FileSystemId;
import io.groundwork.agent.resource.RecordedData.Declared;
import io.groundwork.controller.component.HostData;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.installed.FormerSystem;
import io.groundwork.controller.component.shared.installed.HostProgress;
import io.groundwork.controller.component.shared.installed.InstalledCluster;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.facts.MissingData;
import io.groundwork.controller.engine.facts.MissingData.GoneDirectory;
import io.groundwork.controller.report.Advice;
import io.groundwork.controller.report.Advice.Premise;
import io.groundwork.controller.report.AdviceStep;
import io.groundwork.controller.report.AdviceStep.HostTask;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Compares the file systems that {@code --delete-data} would empty with the recorded ones. */
record DeletedDisks(RunContext context, DataDecisions decisions) {
  /**
   * Finds the directories that a removal cannot delete, because their file system is not at their
   * path. Their data would come back with the next mount.
   */
  List<Finding> check(IntendedChange.Removal removal, MissingData missing) {
    Map<String, HostProgress> reinstalls =
        InstalledCluster.of(missing.hosts()).unfinishedReinstalls(context::refuse);
    return missing.hosts().reached().stream()
        .filter(host -> removal.hosts().contains(host.name()))
        .flatMap(
            host ->
                Stream.concat(
                    missing.on(host).stream(), notRestored(missing, host, reinstalls).stream()))
        .filter(gone -> removal.components().contains(gone.declared().component()))
        .flatMap(gone -> notDeleted(gone).stream())
        .toList();
  }

  /**
   * Returns the directories whose disks an unfinished reinstall has kept, and has not mounted
   * again. The new system has no record of them yet.
   */
  private List<GoneDirectory> notRestored(
      MissingData missing, Host host, Map<String, HostProgress> reinstalls) {
    PlanContext hosts = missing.hosts();
    FormerSystem former = reinstalls.getOrDefault(host.name(), HostProgress.DUE).former();
    HostData data = HostData.of(hosts.facts(host));
    List<GoneDirectory> gone = new ArrayList<>();
    for (Declared each : missing.declared(host)) {
      String path = each.directory().path();
      String mount = former == null ? null : former.keptData().get(path);
      DirectoryState now = data.state(path).orElse(null);
      if (mount != null
          && now != null
          && !now.fileSystem().mountPoint().equals(mount)
          && data.entry(path).filter(RecordedDirectory::hasKnownFileSystem).isEmpty()) {
        RecordedDirectory kept =
            RecordedDirectory.awaited(
                each.component(), each.directory(), new FileSystemId(mount, "", null));
        String seen = "the reinstall has kept " + path + " on " + mount + ", which is not mounted";
        gone.add(new GoneDirectory(host.name(), each, kept, now, seen));
      }
    }
    return gone;
  }

  private Optional<Finding> notDeleted(GoneDirectory gone) {
    RecordedDirectory recorded = gone.recorded();
    if (recorded == null
        || recorded.isInMemory()
        || recorded.fileSystem().isSame(gone.now().fileSystem())) {
      return Optional.empty();
    }
    Advice advice =
        Advice.when(
                Premise.DISK_UNMOUNTED,
                HostTask.MOUNT_DISK.on(gone.host(), gone.path()),
                AdviceStep.again())
            .or(Premise.LOSS_ACCEPTED, AdviceStep.again("--lose", gone.name()));
    if (gone.hasFiles() && !decisions.lost().contains(gone.name())) {
      return Optional.of(
          Finding.error(
              gone.host(),
              MissingData.CHECK,
              gone.seen(),
              "--delete-data would delete files that may not be this cluster's, and leave its own",
              advice));
    }
    String why = "--delete-data does not delete what is on that file system";
    if (decisions.lost().contains(gone.name()) || gone.isAtItsMountPoint()) {
      String action = "If that disk still exists, erase it yourself.";
      return Optional.of(Finding.warning(gone.host(), MissingData.CHECK, gone.seen(), why, action));
    }
    return Optional.of(
        Finding.error(
            gone.host(),
            MissingData.CHECK,
            gone.seen(),
            why + ", so the data would come back with the next mount",
            advice));
  }
}
