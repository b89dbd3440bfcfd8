package io.groundwork.agent.resource;

import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.system.CheckedCommand;
import io.groundwork.agent.resource.system.FstabMounts;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Mounts a disk, now and at boot. Options that the kernel refuses do not stay in /etc/fstab.
 *
 * @param options null to leave those of the line as they are
 */
record DiskMount(String path, @Nullable String options) {
  /** ext4 refuses a remount that changes this option. */
  private static final String DATA_MODE = ",data=(journal|ordered|writeback)(?=,|$)";

  Drift.Collector compareOptions(NodeView node, Drift.Collector drift) throws IOException {
    return options == null
        ? drift
        : drift.compare("options", FstabMounts.options(DataDisk.fstab(node), path), options);
  }

  /** Removes the drift of a disk that has its file system, given /etc/fstab with its line. */
  void apply(Node node, Drift drift, String source, String fstab) throws IOException {
    String before = DataDisk.fstab(node);
    DataDisk.makeMountPoint(node, path);
    if (options != null && drift.has("options") && !drift.has("mounted")) {
      // With both source and path, mount does not add the former options.
      String remount = "remount," + options;
      if ("ext4".equals(FstabMounts.type(fstab, path))) {
        remount = remount.replaceAll(DATA_MODE, "");
      }
      CheckedCommand.run(node, List.of("mount", "-o", remount, source, path));
    }
    DataDisk.writeFstab(
        node, options == null ? fstab : FstabMounts.withOptions(fstab, path, options));
    try {
      if (drift.has("mounted")) {
        CheckedCommand.run(node, List.of("mount", path));
      }
    } catch (IOException e) {
      DataDisk.writeFstab(node, before);
      throw e;
    }
  }
}
