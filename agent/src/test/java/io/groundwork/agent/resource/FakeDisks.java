package io.groundwork.agent.resource;

import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.resource.system.FstabMounts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * Simulates a blank disk /dev/vdb, a disk /dev/vdc with the label old, and the tools that inspect,
 * format and mount them.
 */
final class FakeDisks {
  private final Path root;
  String uuid = "";

  /** The error of mount and umount; null if they work. */
  String refusal;

  FakeDisks(Path root) throws IOException {
    this.root = root;
    Files.createDirectories(root.resolve("sys/class/block/vdb/holders"));
    Files.createDirectories(root.resolve("dev"));
    Files.createDirectories(root.resolve("proc/self"));
    Files.write(root.resolve("dev/vdb"), new byte[4096]);
    Files.writeString(root.resolve("sys/class/block/vdb/dev"), "254:16\n");
    Files.createDirectories(root.resolve("sys/class/block/vdc"));
    Files.write(root.resolve("dev/vdc"), new byte[0]);
    Files.writeString(root.resolve("sys/class/block/vdc/dev"), "254:32\n");
    Files.writeString(root.resolve("sys/class/block/vdb/ro"), "0\n");
    Files.writeString(root.resolve("sys/class/block/vdb/size"), "2097152\n");
    Files.writeString(root.resolve("proc/self/mountinfo"), "");
    Files.writeString(root.resolve("proc/swaps"), "Filename Type Size Used Priority\n");
  }

  CommandResult run(List<String> argv) throws IOException {
    if (argv.get(0).endsWith("mount") && refusal != null) {
      return new CommandResult(32, refusal);
    }
    if (argv.contains("retry=0") && Files.readString(root.resolve("etc/fstab")).contains("typo")) {
      return new CommandResult(32, "incorrect mount option");
    }
    if (argv.get(0).equals("umount") || argv.contains("retry=0")) {
      Path table = root.resolve("proc/self/mounts");
      String path = argv.get(argv.size() - 1);
      String others = FstabMounts.without(Files.readString(table), path);
      Files.writeString(
          table,
          argv.get(0).equals("umount")
              ? others
              : FstabMounts.with(others, "nas:/team", path, "nfs4", "rw"));
      return new CommandResult(0, "");
    }
    if (argv.get(0).equals("blkid") && !argv.contains("-p")) {
      return new CommandResult(0, "DEVNAME=/dev/vdc\nLABEL=old\nUUID=7-8\nTYPE=ext4\n");
    }
    return switch (argv.get(0)) {
      case "blkid" ->
          uuid.isEmpty()
              ? new CommandResult(2, "")
              : new CommandResult(0, "DEVNAME=/dev/vdb\nUUID=" + uuid + "\nTYPE=xfs\n");
      case "wipefs" -> new CommandResult(0, "");
      case "mkfs.xfs" -> {
        uuid = argv.get(3).substring("uuid=".length());
        yield new CommandResult(0, "");
      }
      default -> {
        String line =
            argv.get(1).equals("/old")
                ? "31 1 254:32 / /old rw,noatime - ext4 /dev/vdc rw\n"
                : "30 1 254:16 / " + argv.get(1) + " rw,noatime - xfs /dev/vdb rw\n";
        Path mounts = root.resolve("proc/self/mountinfo");
        Files.writeString(mounts, line, StandardOpenOption.APPEND);
        yield new CommandResult(0, "");
      }
    };
  }
}
