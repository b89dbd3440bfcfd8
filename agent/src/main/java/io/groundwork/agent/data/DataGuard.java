package io.groundwork.agent.data;

import io.groundwork.agent.data.DataDirectory.Kind;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.store.RecordStore;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * The files with which systemd compares a unit's directories with the record before each start,
 * also while Groundwork does not run. They are drop-ins, so that no unit changes and none restarts.
 */
public record DataGuard(DataRecord record) {
  public static final String PROGRAM = RecordStore.FOLDER + "/data-guard";

  /** The name of the drop-in of each unit. */
  public static final String DROP_IN = "groundwork-data.conf";

  /** The empty file whose time is that of the broker's last start without a recovery. */
  public static final String SCANNED = DataRecord.PATH + "-scanned";

  private static final int MOST = 1 << 16;

  private static final String SCRIPT = script("data-guard.sh");
  private static final String DISK_WAIT = script("disk-wait.sh");

  /** Returns the files by path; none for a record without directories in use. */
  public Map<String, String> files() {
    Map<String, String> files = new LinkedHashMap<>();
    for (RecordedDirectory entry : record.entries()) {
      DataDirectory directory = entry.directory();
      if (!entry.isInUse()) {
        continue;
      }
      if (directory.kind() != Kind.SCRATCH) {
        files.put(PROGRAM, SCRIPT);
      }
      if (directory.kind() != Kind.SCRATCH || entry.isOnSeparateDisk()) {
        files.put("/etc/systemd/system/" + directory.unit() + ".d/" + DROP_IN, dropIn(directory));
      }
      // The unit of a member or worker with logging.directory wants the wait for that disk, too.
      if (entry.isOnSeparateDisk()
          || directory.kind() == Kind.MEMBER
          || directory.kind() == Kind.SCRATCH) {
        files.put(DiskWait.PROGRAM, DISK_WAIT);
        files.put(DiskWait.TEMPLATE, DiskWait.TEXT);
      }
      if (directory.unit().equals(OffsetsAtStop.UNIT)) {
        files.put(BrokerStopLimit.PATH, BrokerStopLimit.TEXT);
      }
    }
    return files;
  }

  /** Returns those of them that the node does not have like this. */
  public Map<String, String> outdated(NodeView node) throws IOException {
    Map<String, String> outdated = new LinkedHashMap<>();
    for (Map.Entry<String, String> file : files().entrySet()) {
      if (node.stat(file.getKey()) == null
          || !new String(node.read(file.getKey(), MOST), StandardCharsets.UTF_8)
              .equals(file.getValue())) {
        outdated.put(file.getKey(), file.getValue());
      }
    }
    if (outdated.containsKey(BrokerStopLimit.PATH) && !BrokerStopLimit.canBeWritten(node)) {
      outdated.remove(BrokerStopLimit.PATH);
    }
    return outdated;
  }

  private static String script(String name) {
    try (InputStream text =
        Objects.requireNonNull(DataGuard.class.getResourceAsStream(name), name)) {
      return new String(text.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A unit must still start after /var/lib/groundwork was deleted. */
  private String dropIn(DataDirectory directory) {
    if (directory.kind() == Kind.SCRATCH) {
      return "# Written by Groundwork: the service waits for its disk.\n"
          + afterMounts(directory.unit());
    }
    String command = command(directory.unit());
    return "# Written by Groundwork: an empty directory must not be taken for the data.\n"
        + afterMounts(directory.unit())
        + "[Service]\nExecStartPre="
        + command
        + (directory.kind() == Kind.EXPORT ? "ExecReload=" + command : "")
        + (directory.unit().equals(QuorumLogs.ZOOKEEPER)
            ? "ExecStop=-" + command("--running " + directory.unit())
            : "")
        + (QuorumLogs.UNITS.contains(directory.unit())
            ? "ExecStopPost=-" + command("--stopped " + directory.unit())
            : "");
  }

  private static String command(String arguments) {
    return "/bin/sh -c 'test ! -f %1$s || exec /bin/sh %1$s %2$s'\n".formatted(PROGRAM, arguments);
  }

  /**
   * Lets the unit start after its disks, and stop before them. systemd does not wait for a mount
   * with nofail by itself. If a mount fails, the {@link DiskWait} takes over.
   */
  private String afterMounts(String unit) {
    List<RecordedDirectory> onDisks =
        record.entries().stream()
            .filter(entry -> entry.isInUse() && entry.isOnSeparateDisk())
            .filter(entry -> entry.directory().unit().equals(unit))
            .toList();
    String mounts =
        onDisks.stream()
            // NFS mounts wait for the NFS server, so waiting for them would be a cycle.
            .filter(entry -> !entry.fileSystem().type().startsWith("nfs"))
            .map(entry -> mountUnit(entry.fileSystem().mountPoint()))
            .distinct()
            .collect(Collectors.joining(" "));
    String after = mounts.isEmpty() ? "" : "After=" + mounts + "\n";
    return onDisks.isEmpty()
        ? ""
        : "[Unit]\n" + after + "Wants=" + new DiskWait(unit).name() + "\n";
  }

  /** Escapes the path as {@code systemd-escape --path} does. */
  private static String mountUnit(String path) {
    StringBuilder name = new StringBuilder();
    for (byte each : path.substring(1).getBytes(StandardCharsets.UTF_8)) {
      String text = String.valueOf((char) each);
      boolean isPlain = text.matches(name.isEmpty() ? "[\\w:]" : "[\\w:.]");
      name.append(each == '/' ? "-" : isPlain ? text : "\\x%02x".formatted(each));
    }
    return name + ".mount";
  }
}
