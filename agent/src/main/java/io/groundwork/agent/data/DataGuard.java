package io.groundwork.agent.data;

import io.groundwork.agent.data.DataDirectory.Kind;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.store.RecordStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The files with which systemd compares a unit's directories with the record before each start,
 * also while Groundwork does not run. They are drop-ins, so that no unit changes and none restarts.
 */
public record DataGuard(DataRecord record) {
  public static final String PROGRAM = RecordStore.FOLDER + "/data-guard";

  /** The name of the drop-in of each unit. */
  public static final String DROP_IN = "groundwork-data.conf";

  private static final int MOST = 1 << 16;

  private static final String SCRIPT =
      """
      #!/bin/sh
      # Written by Groundwork. data-guard UNIT fails if a data directory of the unit is gone.
      # An NFS export that is gone is commented out instead, so that the others are served.
      # data-guard --stopped UNIT notes how far a broker's partitions reach, and a member's logs.
      # data-guard --running UNIT notes what a running member has, and a log that it has lost.
      case $1 in --stopped) stopped=yes && shift ;; --running) running=yes && shift ;; esac
      record=${2:-/var/lib/groundwork/data}
      exports=${3:-/etc/exports.d/groundwork.exports}
      tab=$(printf '\\t')
      held=$record-held.$1
      held_in_memory=/run/groundwork-data-held.$1
      noted=$record-offsets
      [ -f "$record" ] || exit 0
      """
          + QuorumLogs.SCRIPT
          + CheckpointTimes.SCRIPT
          + """
      [ -z "${running-}" ] || { note_logs; note_checkpoints; exit 0; }

      # Prints the partition, the high watermark and the directory of each replica.
      offsets() {
        while IFS=$tab read -r _ _ unit use _ _ _ _ _ path; do
          [ "$unit/$use" != kafka.service/used ] || path=$path timeout -s KILL 5 \\
            awk 'NF == 3 { print $1 "-" $2, $3, ENVIRON["path"] }' "$path/replication-offset-checkpoint"
        done <"$record" 2>/dev/null
      }
      # systemd also calls this after a start that was refused.
      if [ -n "${stopped-}" ]; then
        note_logs
        [ "$1" = kafka.service ] || exit 0
        has_crashed || rm -f "$checkpoints"
        [ -e "$noted" ] || { { echo format=1 && offsets; true; } >"$noted.new" && mv "$noted.new" "$noted"; }
        exit
      fi

      # Prints a partition that reached further at the last stop. No checkpoint at all proves nothing.
      outdated() {
        offsets | awk -v noted="$noted" '$2 + 0 >= now[$1] { now[$1] = $2 + 0 } END {
          while (NR && (getline <noted) > 0) if ($2 + 0 > now[$1]) { print $1; exit } }'
      }

      mounted() { findmnt -n -o "$@" | tail -n 1; }

      same_file_system() {
        [ "$(mounted TARGET -T "$path")" = "$(mounted TARGET "$mount")" ] || return 1
        [ "$mount" != / ] || return 0
        now=$(mounted FSTYPE -T "$path")
        [ "${now:-$type}" = "$type" ] || return 1
        now=$(mounted UUID -T "$path")
        [ "$uuid" = - ] || [ "${now:-$uuid}" = "$uuid" ]
      }

      # Prints why the path does not have the recorded data; nothing if it has.
      difference() {
        first=$(find "$path/" -name lost+found -prune -o ! -type d ! -name 'groundwork-reserve.*' -print -quit 2>/dev/null || echo unreadable)
        if [ ! -d "$path" ]; then
          # The kubelet itself refuses a missing volume, and goes on with the other pods.
          case $kind/$expected in volume/* | pod_store/* | */nothing) ;; *) echo 'is gone' ;; esac
        elif ! same_file_system; then
          echo 'lies on another file system'
        elif [ -z "$first" ] && [ "$expected" = files ]; then
          echo 'is empty'
        elif [ -z "$first" ] && [ "$expected" = same_directory ] && [ "$(stat -L -c %i "$path")" != "$inode" ]; then
          echo 'was replaced by an empty directory'
        fi
      }

      # Kafka would read the timestamp 0 from a time index of zeros, and delete the segment as expired.
      # It builds the indexes again if the offset index is missing.
      forget_zeroed_indexes() {
        LC_ALL=C timeout 10 find "$path/" -maxdepth 2 -type f -name '*.timeindex' -size +0 ! -size 10485756c ! -path '*/__cluster_metadata-0/*' -exec grep -LZaz . {} + |
          xargs -0 -r sh -c 'for file; do rm -f "${file%.timeindex}.index" "$file"; done' sh
      }

      # The option mountpoint does the same for a disk that is not mounted, and ends with its mount.
      withhold() {
        present=$(mounted TARGET "$mount")
        lines=$(printf '%s\\n' "$lines" | while IFS= read -r line; do
          case $line in "$path "*) ;; *) printf '%s\\n' "$line" && continue ;; esac
          case $present:$line in :*mountpoint=*) ;; *) printf '# data gone: ' ;; esac
          printf '%s\\n' "$line"
        done)
      }

      # A recovery that fails on a full disk can be marked as a clean stop. Kafka would then read the
      # timestamp 0 from an index that still ends with zeros, and delete the segment as expired.
      # It would also trust a segment that has changed since, and append behind half a batch.
      force_recovery() {
        [ -f "$path/.kafka_cleanshutdown" ] || return 0
        # The default size is found without reading, also on a disk that is too slow for the rest.
        if [ -n "$(segments timeindex -size 10485756c -print -quit)" ] ||
          [ -n "$(segments '*' -newer "$path/.kafka_cleanshutdown" -print -quit)" ] ||
          segments timeindex -exec tail -q -c 12 {} + | od -An -v -tx1 -w12 | grep -q '^[ 0]*$'; then
          rm -f "$path/.kafka_cleanshutdown"
        fi
      }
      segments() {
        extension=$1 && shift
        timeout 5 find "$path/" -maxdepth 2 -type f -name "[0-9]*.$extension" ! -path '*/__cluster_metadata-0/*' ! -path '*-delete/*' ! -path '*-stray/*' "$@"
      }

      # Prints the meta.properties of a controller that has run with it, and has no log any more.
      # A directory that was formatted since is newer than the records, and has no vote yet.
      lost_log() {
        identity=
        while IFS=$tab read -r _ _ unit use expected _ _ _ _ path; do
          [ "$unit/$use/$expected" = kafka-controller.service/used/files ] || continue
          for segment in "$path"/__cluster_metadata-0/*.log; do
            [ ! -f "$segment" ] || { touch -c "$record" 2>/dev/null; return; }
          done
          for known in "$record" "${record%/*}/kafka-controller/voter"; do
            identity=${identity:-$(find "$path/meta.properties" ! -newer "$known" 2>/dev/null)}
          done
        done <"$record"
        printf %s "$identity"
      }

      before=$([ "$1" != nfs-server.service ] || cat "$exports" 2>/dev/null)
      lines=$(printf '%s\\n' "$before" | sed 's/^# data gone: //')
      failed=0
      while IFS=$tab read -r _ kind unit use expected inode type uuid mount path; do
        [ "$unit" = "$1" ] && [ "$use" = used ] && [ "$kind" != scratch ] || continue
        disk=$(mounted TARGET "$mount")
        why=$(difference)
        [ -n "$why" ] || [ "$kind" != member ] || force_recovery
        [ -n "$why" ] || [ "$kind" != member ] || forget_zeroed_indexes
        [ -n "$why" ] || continue
        echo "data-gone: $path $why; its data was on $mount. Mount the disk, or run groundwork plan." >&2
        if [ "$kind" = export ]; then withhold; else failed=1; fi
        # A disk that is mounted late brings all files at once. A restore does not.
        if [ "$kind" = member ] && [ "$1" != kubelet.service ] && [ -n "$disk" ]; then
          touch "$held" || touch "$held_in_memory"
        fi
      done <"$record"
      if [ "$failed/$1" = 0/kafka.service ] && [ -n "$(outdated)" ]; then
        echo "data-gone: $(outdated) is older than at the last stop. When all files are back, run groundwork start." >&2
        touch "$held" || touch "$held_in_memory"
        failed=1
      fi
      if [ "$failed/$1" = 0/kafka.service ] && [ -n "$(older_than_crash)" ]; then
        echo "data-gone: $(older_than_crash | head -n 1) is older than at the machine's crash. When all files are back, run groundwork start." >&2
        touch "$held" || touch "$held_in_memory"
        failed=1
      fi
      if [ "$failed/$1" = 0/kafka-controller.service ] && [ -n "$(lost_log)" ]; then
        echo "data-gone: $(lost_log) has no metadata log beside it. Run groundwork status." >&2
        touch "$held" || touch "$held_in_memory"
        failed=1
      fi
      if [ $failed = 0 ] && [ -n "$(lost_logs; late_log)" ]; then
        note_logs
        echo "data-gone: $1 has lost the log $({ lost_logs; late_log; } | head -n 1). Run groundwork status." >&2
        touch "$held" || touch "$held_in_memory"
        failed=1
      fi
      if [ $failed = 0 ] && { [ -e "$held" ] || [ -e "$held_in_memory" ]; }; then
        echo "data-gone: the data of $1 was missing. When all files are back, run groundwork start." >&2
        failed=1
      fi

      [ "$failed/$1" != 0/kafka.service ] || rm -f "$noted"
      [ $failed != 0 ] || { note_logs; note_checkpoints; }
      if [ "$lines" != "$before" ]; then
        printf '%s\\n' "$lines" >"$exports.new" && mv "$exports.new" "$exports" || exit 1
        # As in the server's own unit, another export that fails does not stop the server.
        exportfs -r
      fi
      exit $failed
      """;

  /** Returns the files by path; none for a record without directories in use. */
  public Map<String, String> files() {

    Map<String, String> files = new LinkedHashMap<>();
    for (RecordedDirectory entry : record.entries()) {
      DataDirectory directory = entry.directory();
      if (entry.isInUse() && directory.kind() != Kind.SCRATCH) {
        files.put(PROGRAM, SCRIPT);
        files.put("/etc/systemd/system/" + directory.unit() + ".d/" + DROP_IN, dropIn(directory));
        if (directory.unit().equals(OffsetsAtStop.UNIT)) {
          files.put(BrokerStopLimit.PATH, BrokerStopLimit.TEXT);
        }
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

  /** A unit must still start after /var/lib/groundwork was deleted. */
  private String dropIn(DataDirectory directory) {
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
   * with nofail by itself. The unit still starts if a mount fails.
   */
  private String afterMounts(String unit) {
    String mounts =
        record.entries().stream()
            .filter(entry -> entry.isInUse() && entry.isOnSeparateDisk())
            .filter(entry -> entry.directory().unit().equals(unit))
            // NFS mounts wait for the NFS server, so waiting for them would be a cycle.
            .filter(entry -> !entry.fileSystem().type().startsWith("nfs"))
            .map(entry -> mountUnit(entry.fileSystem().mountPoint()))
            .distinct()
            .collect(Collectors.joining(" "));
    return mounts.isEmpty() ? "" : "[Unit]\nAfter=" + mounts + "\n";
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
