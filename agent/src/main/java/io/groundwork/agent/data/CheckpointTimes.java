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
  private static final String SERVER_LOG = "/var/log/kafka/server.log";
  private static final long TOLERANCE_SECONDS = 600;

  /** The guard's functions, which make the same comparison as {@link #isOlderThanCrash}. */
  static final String SCRIPT =
      """
      checkpoints=$record-checkpoints
      boot=boot=$(cat /proc/sys/kernel/random/boot_id)
      written() { timeout -s KILL 5 stat -c "${2:-%Y}" "$1" 2>/dev/null || echo 0; }
      has_crashed() { grep -qsx format=1 "$checkpoints" && ! grep -qxF "$boot" "$checkpoints"; }

      # With another interval than Kafka's default, the age of a checkpoint proves nothing.
      note_checkpoints() {
        [ "$member" = kafka.service ] || return 0
        rm -f "$checkpoints"
        ! grep -qs '^replica.high.watermark.checkpoint.interval.ms' "${record%/*}/started/$member/etc/kafka/server.properties" || return 0
        { echo format=1 && echo "$boot" && while IFS=$tab read -r _ _ unit use _ _ _ _ _ path; do
          [ "$unit/$use" != "$member/used" ] || echo "$(written "$path/replication-offset-checkpoint") $path"
        done <"$record"; } >"$checkpoints.new" && mv "$checkpoints.new" "$checkpoints"
      }

      # Prints the log directories that are older. Kafka leaves one without partitions alone.
      older_than_crash() {
        has_crashed || return 0
        alive=$(written "${SERVER_LOG:-/var/log/kafka/server.log}")
        grep '^[0-9]' "$checkpoints" | while read -r at_start path; do
          now=$(written "$path/replication-offset-checkpoint")
          [ "$now" != "$at_start" ] && [ $((alive - now)) -gt 600 ] || continue
          placed=$(written "$path/replication-offset-checkpoint" %Z)
          [ "$now" -lt "$at_start" ] || [ $((placed - now)) -gt 600 ] || continue
          awk 'NF == 3 { print $1 "-" $2 }' "$path/replication-offset-checkpoint" 2>/dev/null | while read -r partition; do
            [ ! -d "$path/$partition" ] || { echo "$path" && break; }
          done
        done
      }

      """;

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
        && written(SERVER_LOG, node) - now > TOLERANCE_SECONDS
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
