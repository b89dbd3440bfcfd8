package io.groundwork.controller.command.rebuild;

import io.groundwork.agent.data.DataDirectory;
import io.groundwork.agent.data.DataDirectory.Kind;
import io.groundwork.agent.data.RecordedDirectory;
import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.node.DirectoryState.Content;
import io.groundwork.agent.node.DiskContent;
import io.groundwork.agent.resource.RecordedData.Declared;
import io.groundwork.controller.component.HostData;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.facts.MissingData;
import io.groundwork.controller.report.Advice;
import io.groundwork.controller.report.Advice.Premise;
import io.groundwork.controller.report.AdviceStep;
import io.groundwork.controller.report.AdviceStep.HostTask;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.inventory.Host;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Keeps a rebuild from taking a disk that is not mounted for a lost one.
 *
 * <p>A reinstalled machine has no record of where its data was, and a volume that is not active
 * cannot be looked into. So while a data directory is empty, every disk with content that is not
 * mounted counts, until the user names it as unrelated. If the system has survived with its record,
 * only the recorded file system counts, and what may contain it.
 */
final class UnmountedDisks {
  private UnmountedDisks() {}

  /**
   * Returns the finding against the rebuild, if there is one.
   *
   * @param ignored UUIDs and devices that the user has named
   */
  static List<Finding> check(
      RunContext context, PlanContext hosts, Host host, Set<String> ignored) {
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
    return unmounted.isEmpty() ? List.of() : List.of(finding(host, absent, unmounted));
  }

  private static boolean lacksData(HostData data, String path) {
    RecordedDirectory recorded = data.entry(path).orElse(null);
    return data.state(path)
        .filter(
            now ->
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

  private static Finding finding(Host host, List<String> absent, List<DiskContent> unmounted) {
    List<DiskContent> mountable = unmounted.stream().filter(DiskContent::isMountable).toList();
    return Finding.error(
        host.name(),
        "disk-not-mounted",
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
                        .map(UnmountedDisks::name)
                        .distinct()
                        .collect(Collectors.joining(",")))));
  }
}
