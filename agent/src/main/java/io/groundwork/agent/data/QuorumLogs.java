package io.groundwork.agent.data;

import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.PathStatus;
import io.groundwork.agent.store.RecordKind;
import io.groundwork.agent.store.RecordStore;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The logs that a ZooKeeper member, or the controller in a broker's process, is known to have had.
 * Either would start without them, and vote. A member that has only just copied a snapshot has no
 * log either, so only this record tells the two apart.
 *
 * <p>The {@link DataGuard} keeps it. Each line is a pattern that some file in the member's
 * directories must match: any log while the member runs, and each needed one after its stop. The
 * lines {@code #started} name the snapshot and the logs with which ZooKeeper runs. It needs these
 * logs until it writes another snapshot. It also deletes logs itself: an empty last one when it
 * starts, and those behind a log that a leader has it truncate.
 */
public record QuorumLogs(String unit) {

  public static final String ZOOKEEPER = "zookeeper.service";

  /** The units that can vote: ZooKeeper, and a broker that is a controller, too. */
  public static final Set<String> UNITS = Set.of(ZOOKEEPER, OffsetsAtStop.UNIT);

  /** The units that go on without a log that is deleted while they run. */
  public static final Set<String> CHECKED_WHILE_RUNNING = Set.of(ZOOKEEPER);

  private static final Pattern STARTED = Pattern.compile("#started (\\S+)");
  private static final Pattern DELETED =
      Pattern.compile(".*/version-2/(log\\.[0-9a-f]{1,15}) \\(deleted\\)");

  public String file() {
    return RecordKind.DATA_LOGS.path(unit);
  }

  /**
   * Returns the names of the transaction logs that ZooKeeper needed when it last stopped. There are
   * none after a later snapshot beyond them all: the note is from a system disk that was rolled
   * back.
   */
  public List<String> neededAtStop(Collection<String> snapshots, NodeView node) throws IOException {
    List<String> names =
        patterns(node).stream()
            .filter(line -> line.matches("version-2/log\\.[0-9a-f]{1,15}"))
            .map(line -> line.substring(line.indexOf('/') + 1))
            .toList();
    for (String snapshot : snapshots) {
      if (names.stream().allMatch(name -> zxid(name) <= zxid(snapshot))
          && ReplicaLogs.isNewer(snapshot, file(), node)) {
        return List.of();
      }
    }
    return names;
  }

  private static long zxid(String path) {
    return Long.parseLong(path.substring(path.lastIndexOf('/') + 1).split("\\.", -1)[1], 16);
  }

  /**
   * Returns the logs with which ZooKeeper has started, up to one that it has changed since; none
   * after a new snapshot.
   */
  public List<String> neededSinceStart(
      Collection<String> snapshots, String logFolder, NodeView node) throws IOException {
    PathStatus note = node.stat(file());
    List<String> names =
        ReplicaLogs.matches(file(), STARTED, node).map(each -> each.group(1)).toList();
    boolean hasItsSnapshot = false;
    for (String path : snapshots) {
      PathStatus snapshot = node.stat(path);
      if (note == null || snapshot == null || snapshot.mtimeMillis() > note.mtimeMillis()) {
        return List.of();
      }
      hasItsSnapshot |= names.contains(path.substring(path.lastIndexOf('/') + 1));
    }
    if (note == null || !hasItsSnapshot) {
      return List.of();
    }
    List<String> needed = new ArrayList<>();
    // The newest log comes first.
    for (String name :
        names.stream().filter(each -> each.matches("log\\.[0-9a-f]{1,15}")).toList()) {
      PathStatus log = node.stat(logFolder + "/" + name);
      if (log != null && log.mtimeMillis() > note.mtimeMillis()) {
        needed.clear();
      }
      needed.add(name);
    }
    return needed;
  }

  /** Returns the names of the deleted logs into which the running member still writes. */
  public List<String> deletedWhileOpen(NodeView node) throws IOException {
    int pid = node.unit(unit).mainPid();
    String folder = "/proc/" + pid + "/fd";
    List<String> names = new ArrayList<>();
    for (String descriptor : pid > 0 ? node.list(folder) : List.<String>of()) {
      Matcher log = DELETED.matcher(openFile(folder + "/" + descriptor, node));
      if (log.matches()) {
        names.add(log.group(1));
      }
    }
    return names;
  }

  /** Returns what a file descriptor refers to; empty if it was closed meanwhile. */
  private static String openFile(String link, NodeView node) throws IOException {
    try {
      return node.readLink(link);
    } catch (NoSuchFileException e) {
      return "";
    }
  }

  /** Checks whether the member is known to have had any log. */
  public boolean hasHadLog(NodeView node) throws IOException {
    return !patterns(node).isEmpty();
  }

  private List<String> patterns(NodeView node) throws IOException {
    // A crash of the machine can leave the file empty.
    return RecordStore.read(
            node,
            file(),
            text -> text.trim().isEmpty() ? List.<String>of() : RecordKind.DATA_LOGS.lines(text))
        .orElse(List.of());
  }

  /** Lets the member start with the logs that it has now. */
  public void forget(Node node) throws IOException {
    if (UNITS.contains(unit) && node.stat(file()) != null) {
      node.delete(file());
    }
  }
}
