package io.groundwork.controller.command.rebuild;

import io.groundwork.agent.data.DataDirectory;
import io.groundwork.agent.data.DataDirectory.Kind;
import io.groundwork.agent.data.RecordedDirectory;
import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.node.DirectoryState;
import io.groundwork.agent.node.DirectoryState.Content;
import io.groundwork.agent.node.DiskContent;
import io.groundwork.agent.resource.RecordedData.Declared;
import io.groundwork.controller.command.checklist.MaintenanceChecklist;
import io.groundwork.controller.component.HostData;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.baseline.DataDisks;
import io.groundwork.controller.component.shared.check.PathFileSystem;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.facts.MissingData;
import io.groundwork.controller.report.Advice;
import io.groundwork.controller.report.Advice.Premise;
import io.groundwork.controller.report.AdviceStep;
import io.groundwork.controller.report.AdviceStep.HostTask;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The checks of a rebuild that keep a disk which is only absent from passing for a lost one. */
public record AbsentDisks(RunContext context, PlanContext hosts, Host host) {

  /**
   * @param lost the directories that {@code --lose} names
   * @param ignored the disks that {@code --ignore-disk} names
   */
  public List<Finding> findings(Set<String> lost, Set<String> ignored) {
    List<Finding> unmounted = unmounted(ignored);
    return unmounted.isEmpty() ? onOtherFileSystem(lost) : unmounted;
  }

  /**
   * Finds disks that are not mounted. A reinstalled machine has no record of where its data was,
   * and a volume that is not active cannot be looked into. So while a data directory is empty,
   * every such disk with content counts, until the user names it as unrelated. If the system has
   * survived with its record, only the recorded file system counts, and what may contain it.
   *
   * @param ignored UUIDs and devices that the user has named
   */
  List<Finding> unmounted(Set<String> ignored) {
    HostData data = HostData.of(hosts.facts(host));
    List<String> absent =
        new MissingData(context, hosts)
            .declared(host).stream()
                .map(Declared::directory)
                .filter(directory -> directory.kind() != Kind.SCRATCH)
                .map(DataDirectory::path)
                .filter(path -> lacksData(data, path))
                .distinct()
                .toList();
    if (absent.isEmpty()) {
      return List.of();
    }
    Facts facts = context.gather(host.name(), List.of(new FactRequest.DiskContents()));
    List<DiskContent> unmounted =
        facts.diskContents().stream()
            .filter(DiskContent::mayHideData)
            .filter(disk -> !ignored.contains(name(disk)) && !ignored.contains(disk.device()))
            .filter(disk -> absent.stream().anyMatch(path -> mayHold(disk, data, path)))
            .toList();
    return unmounted.isEmpty() ? List.of() : List.of(finding(absent, unmounted));
  }

  private static boolean lacksData(HostData data, String path) {
    RecordedDirectory recorded = data.entry(path).orElse(null);
    return data.state(path)
        .filter(now ->
            recorded == null
                ? now.content() != Content.FILLED
                : !recorded.fileSystem().isSame(now.fileSystem()))
        .isPresent();
  }

  private static boolean mayHold(DiskContent disk, HostData data, String path) {
    String uuid = data.entry(path).map(entry -> entry.fileSystem().uuid()).orElse(null);
    return uuid == null || !disk.isMountable() || disk.uuid().equals(uuid);
  }

  private static String name(DiskContent disk) {
    return disk.uuid().isEmpty() ? disk.device() : disk.uuid();
  }

  private Finding finding(List<String> absent, List<DiskContent> unmounted) {
    List<DiskContent> mountable = unmounted.stream().filter(DiskContent::isMountable).toList();
    return Finding.error(
        host.name(),
        MaintenanceChecklist.DISK_NOT_MOUNTED,
        "the data of "
            + String.join(", ", absent)
            + " is not in place, and not mounted is: "
            + unmounted.stream().map(DiskContent::describe).collect(Collectors.joining(", ")),
        "the data may be there; rebuild would take it for lost, and fill another disk. "
            + unmounted.stream()
                .filter(disk -> !disk.isMountable())
                .map(disk -> disk.howToOpen() + " ")
                .collect(Collectors.joining())
            + "Groundwork mounts {uuid: "
            + (mountable.size() == 1 ? mountable.get(0).uuid() : "UUID")
            + ", mount: DIRECTORY} in hosts."
            + host.name()
            + ".baseline.disks itself, and leaves an ignored disk untouched",
        Advice.when(
                Premise.DISK_UNMOUNTED,
                HostTask.MOUNT_DISK.on(host.name(), absent.get(0)),
                AdviceStep.again())
            .or(
                Premise.DATA_LOST,
                AdviceStep.again(
                    "--ignore-disk",
                    unmounted.stream()
                        .map(AbsentDisks::name)
                        .distinct()
                        .collect(Collectors.joining(",")))));
  }

  /**
   * Finds the directories whose data would be copied onto the file system below the mount point of
   * a dead or blank disk.
   *
   * @param named the directories that {@code --lose} names
   */
  List<Finding> onOtherFileSystem(Set<String> named) {
    HostData data = HostData.of(hosts.facts(host));
    List<Finding> findings = new ArrayList<>();
    for (Declared each : new MissingData(context, hosts).declared(host)) {
      String path = each.directory().path();
      DirectoryState now = data.state(path).orElse(null);
      if (each.directory().kind() == Kind.MEMBER
          && now != null
          && now.content() != Content.FILLED
          && !DataDisks.isNotMountedYet(host, data.facts(), path)
          && !named.contains(path)
          && !named.contains(host.name() + ":" + path)) {
        String mount = now.fileSystem().mountPoint();
        expectedPlace(data, path, mount)
            .ifPresent(expected -> findings.add(refusal(path, mount, expected)));
      }
    }
    return findings;
  }

  /** A reinstalled machine has no record. The other members then show whether a disk is usual. */
  private Optional<String> expectedPlace(HostData data, String path, String mount) {
    Optional<RecordedDirectory> own = data.entry(path);
    if (own.isPresent()) {
      return own.map(each -> each.fileSystem().mountPoint())
          .filter(former -> !PathFileSystem.isWithin(mount, former))
          .map(former -> "its data was on " + former);
    }
    List<RecordedDirectory> others =
        hosts.facts().values().stream()
            .flatMap(facts -> HostData.of(facts).entry(path).stream())
            .toList();
    return mount.equals("/")
            && !others.isEmpty()
            && others.stream().allMatch(RecordedDirectory::isOnSeparateDisk)
        ? Optional.of("the other hosts have a disk for it")
        : Optional.empty();
  }

  private Finding refusal(String path, String mount, String expected) {
    return Finding.error(
        host.name(),
        MaintenanceChecklist.DISK_NOT_MOUNTED,
        path + " would lie on " + mount + ", but " + expected,
        "rebuild would give that disk up, and fill " + mount + " with the data",
        Advice.when(
                Premise.DISK_UNMOUNTED,
                HostTask.MOUNT_DISK.on(host.name(), path),
                AdviceStep.again())
            .or(Premise.DISK_DEAD, HostTask.REPLACE_DISK.on(host.name(), path), AdviceStep.again())
            .or(Premise.LOSS_ACCEPTED, AdviceStep.again("--lose", path)));
  }
}
