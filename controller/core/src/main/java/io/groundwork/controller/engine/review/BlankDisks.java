package io.groundwork.controller.engine.review;

import io.groundwork.agent.data.RecordedDirectory;
import io.groundwork.agent.data.RecordedDirectory.Expected;
import io.groundwork.agent.node.DirectoryState;
import io.groundwork.agent.node.DirectoryState.FileSystemId;
import io.groundwork.agent.resource.DataDisk;
import io.groundwork.controller.component.HostData;
import io.groundwork.controller.engine.plan.ClusterPlan;
import io.groundwork.inventory.Host;
import java.util.List;

/**
 * Keeps a newly formatted disk from passing for a recorded one. It gets the UUID of the disk that
 * it replaces, and its empty root directory has the same inode.
 */
final class BlankDisks {
  private BlankDisks() {}

  /** Checks whether an entry may match a disk that the plan formats. */
  static boolean matches(ClusterPlan plan, String host, RecordedDirectory entry) {
    return plan.items(host).stream()
        .anyMatch(item ->
            item.resource() instanceof DataDisk disk
                && item.drift().has("file system")
                && disk.path().equals(entry.path())
                && entry
                    .difference(
                        new DirectoryState(
                            new FileSystemId(disk.path(), "xfs", disk.uuid()),
                            DirectoryState.Content.EMPTY,
                            entry.inode()))
                    .isEmpty());
  }

  /** Returns the entries of unlisted directories, so that they do not match a blank disk later. */
  static List<RecordedDirectory> unlistedEntries(ClusterPlan plan, Host host, HostData data) {
    return data.entries().stream()
        .filter(each -> data.state(each.path()).isEmpty())
        .filter(each -> each.expected() == Expected.SAME_DIRECTORY)
        .filter(each -> matches(plan, host.name(), each))
        .map(each ->
            new RecordedDirectory(
                each.component(), each.directory(), false, each.fileSystem(), each.expected(), 0))
        .toList();
  }
}
