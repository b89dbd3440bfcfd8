package io.groundwork.controller.command.rebuild;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.facts.Facts.FileFact;
import io.groundwork.agent.node.DiskContent;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.session.Session;
import io.groundwork.inventory.Host;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a rebuild from taking a disk that is not mounted for a lost one.
 *
 * <p>A reinstalled machine has no record of where its data was, and a volume that is not active
 * cannot be looked into. So while a data directory is empty, every disk with content that is not
 * mounted counts, until the user names it as unrelated.
 */
final class UnmountedDisks {
  private UnmountedDisks() {}

  /**
   * Returns the finding against the rebuild, if there is one.
   *
   * @param ignored UUIDs and devices that the user has named
   */
  static List<Finding> check(RunContext context, Host host, Set<String> ignored) {
    List<String> directories =
        context.runInputs().components().values().stream()
            .filter(component -> host.has(component.schema().name()))
            .map(component -> component.requirements(context.runInputs().inventory(), host))
            .flatMap(requirements -> requirements.dataDirectories().stream())
            .distinct()
            .toList();
    Session session = context.sessionPool().session(host.name());
    Facts facts = session.gatherFacts(directories);
    List<String> empty = directories.stream().filter(d -> isEmpty(facts.files().get(d))).toList();
    if (empty.isEmpty()) {
      return List.of();
    }
    List<DiskContent> unmounted =
        session.gatherFacts(List.of(Facts.DISK_CONTENTS)).diskContents().stream()
            .filter(DiskContent::mayHideData)
            .filter(disk -> !ignored.contains(name(disk)) && !ignored.contains(disk.device()))
            .toList();
    return unmounted.isEmpty() ? List.of() : List.of(finding(host, empty, unmounted));
  }

  /** The content of a link is its target, if that exists. */
  private static boolean isEmpty(@Nullable FileFact directory) {
    return directory == null
        || (directory.content().isEmpty()
            && directory.entries().stream().allMatch("lost+found"::equals));
  }

  private static String name(DiskContent disk) {
    return disk.uuid().isEmpty() ? disk.device() : disk.uuid();
  }

  private static Finding finding(Host host, List<String> empty, List<DiskContent> unmounted) {
    List<DiskContent> mountable = unmounted.stream().filter(DiskContent::isMountable).toList();
    return Finding.error(
        host.name(),
        "disk-not-mounted",
        "no data in "
            + String.join(", ", empty)
            + ", but not mounted: "
            + unmounted.stream().map(DiskContent::describe).collect(Collectors.joining(", ")),
        "the data may be there; rebuild would take it for lost, and fill another disk",
        unmounted.stream()
                .filter(disk -> !disk.isMountable())
                .map(disk -> disk.howToOpen() + " ")
                .collect(Collectors.joining())
            + "Mount it where it was, or add {uuid: "
            + (mountable.size() == 1 ? mountable.get(0).uuid() : "UUID")
            + ", mount: DIRECTORY} to hosts."
            + host.name()
            + ".baseline.disks; then run rebuild again. If"
            + " the data is not there, add --ignore-disk "
            + unmounted.stream()
                .map(UnmountedDisks::name)
                .distinct()
                .collect(Collectors.joining(","))
            + "; it stays untouched.");
  }
}
