package io.groundwork.agent.data;

import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.PathStatus;
import io.groundwork.agent.store.RecordKind;
import io.groundwork.agent.store.RecordStore;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Recognizes an old backup after a crash of the machine, which leaves no {@link OffsetsAtStop}. A
 * broker writes the checkpoint of each log directory every five seconds. So a directory is an old
 * copy only if the broker's own log goes on long after that checkpoint. But a disk that hung, or a
 * log rotation at boot, looks the same. So the checkpoint must also be older than at the broker's
 * start, or have been put in place (ctime) long after it was written (mtime).
 *
 * <p>A broker writes no checkpoint until it has recovered its logs. The {@link DataGuard} therefore
 * notes their times at each start, and deletes the note at the stop.
 */
public final class CheckpointTimes {
  public static final String CHECKPOINT = "replication-offset-checkpoint";
  static final String FILE = RecordKind.DATA_CHECKPOINTS.path();
  private static final long TOLERANCE_SECONDS = 600;

  private CheckpointTimes() {}

  /** Checks whether a log directory is older than the end of a broker that was never stopped. */
  static boolean isOlderThanCrash(String directory, NodeView node) throws IOException {
    // The crash can leave the file empty.
    List<String> noted =
        RecordStore.read(
                node,
                FILE,
                text ->
                    text.trim().isEmpty()
                        ? List.<String>of()
                        : RecordKind.DATA_CHECKPOINTS.lines(text))
            .orElse(List.of());
    long atStart =
        noted.stream()
            .filter(line -> line.matches("[0-9]{1,18} " + Pattern.quote(directory)))
            .mapToLong(line -> Long.parseLong(line.substring(0, line.indexOf(' '))))
            .findFirst()
            .orElse(-1);
    if (atStart < 0 || noted.contains("boot=" + node.sysctl("kernel.random.boot_id"))) {
      return false;
    }
    String checkpoint = directory + "/" + CHECKPOINT;
    long now = written(checkpoint, node);
    return now > 0
        && now != atStart
        && written(ServerLog.of("kafka.service", node), node) - now > TOLERANCE_SECONDS
        && (now < atStart
            || node.files(checkpoint).stream()
                .anyMatch(file -> file.changedMillis() / 1000 - now > TOLERANCE_SECONDS))
        && node.list(directory).stream()
            .anyMatch(ReplicaLogs.highWatermarks(directory, node)::containsKey);
  }

  private static long written(String path, NodeView node) throws IOException {
    PathStatus file = node.stat(path);
    return file == null ? 0 : file.mtimeMillis() / 1000;
  }
}
