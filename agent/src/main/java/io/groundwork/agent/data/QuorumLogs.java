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

  private static final Pattern STARTED = Pattern.compile("#started (\\S+)");
  private static final Pattern DELETED =
      Pattern.compile(".*/version-2/(log\\.[0-9a-f]{1,15}) \\(deleted\\)");

  /** The guard's functions for it. */
  static final String SCRIPT =
      """
      member=$1
      logs=$record-logs.$1
      # Prints the names that match a pattern in the member's directories, and pass a test if one is named.
      stored() {
        while IFS=$tab read -r _ _ unit use _ _ _ _ _ path; do
          [ "$unit/$use" != "$member/used" ] || for file in "$path"/$1; do
            [ ! -f "$file" ] || ! "${2:-true}" || echo "${file##*/}"
          done
        done <"$record"
      }
      is_filled() { [ -s "$file" ]; }
      is_new() { [ "$file" -nt "$logs" ]; }

      # Prints the logs with which ZooKeeper has started, unless it has written a snapshot since.
      started_logs() {
        snapshot=$(sed -n 's/^#started snapshot/snapshot/p' "$logs")
        [ -n "$snapshot" ] && [ -n "$(stored "version-2/$snapshot")" ] || return 0
        [ -z "$(stored 'version-2/snapshot.*' is_new)" ] || return 0
        sed -n 's,^#started log,version-2/log,p' "$logs" | tac | while read -r name; do
          [ -z "$(stored "$name" is_new)" ] || break
          echo "$name"
        done
      }

      # Prints the patterns that no file matches: noted ones, and the log that ZooKeeper writes.
      lost_logs() {
        {
          ! grep -qsx format=1 "$logs" || { grep / "$logs"; started_logs; }
          [ -z "${MAINPID-}" ] || find /proc/"$MAINPID"/fd -perm -u+w -printf '%l\\n' 2>/dev/null | sed -n 's,.*/\\(version-2/log\\.[0-9a-f]*\\) (deleted)$,\\1,p'
        } | while IFS= read -r pattern; do
          [ -n "$(stored "$pattern")" ] || echo "$pattern"
        done
      }

      # ZooKeeper reads its newest snapshot, the logs after it, and the last one before it.
      needed_files() {
        { stored 'version-2/snapshot.*' && stored 'version-2/log.*' is_filled; } |
          awk -F. '$2 ~ /^[0-9a-f]+$/ && ($1 != "log" || NF == 2) { printf "%16s %s\\n", $2, $0 }' | LC_ALL=C sort -r |
          awk '$2 ~ /^snapshot/ { if (!last) print $2; last = 1; next } { print $2; if (last) exit }'
      }

      # Prints the oldest log if it begins after the newest snapshot ends, within one epoch.
      late_log() {
        grep -qsx format=1 "$logs" || return 0
        set -- $(needed_files | tail -n 2 | tr . ' ')
        [ "${1-}/${3-}" = log/snapshot ] && [ $((0x$2 >> 32 == 0x$4 >> 32 && 0x$2 > 0x$4 + 1)) = 1 ] && echo "before log.$2"
      }

      # After a refused start, or without any log, the note stays as it is. A lost log stays in it.
      note_logs() {
        case $member in
          zookeeper.service) any='version-2/log.*' ;;
          kafka.service) any='__cluster_metadata-0/*.log'
            grep -qs '^process.roles=.*controller' "${record%/*}/started/$member/etc/kafka/server.properties" || return 0 ;;
          *) return 0 ;;
        esac
        [ ! -e "$held" ] && [ ! -e "$held_in_memory" ] || return 0
        lost=$(lost_logs)
        if [ -n "$lost" ]; then
          grep -qsx format=1 "$logs" || echo format=1 >"$logs"
          echo "$lost" | while IFS= read -r pattern; do grep -qxF "$pattern" "$logs" || echo "$pattern" >>"$logs"; done
          return 0
        fi
        [ -n "$(stored "$any")" ] || return 0
        if [ -n "${stopped-}" ]; then form='s,^log,version-2/log,p'; else form='s/^/#started /p'; fi
        rm -f "$logs"
        { echo format=1 && echo "$any" && needed_files | sed -n "$form"; } >"$logs.new" && mv "$logs.new" "$logs"
      }
      """;

  public String file() {
    return RecordKind.DATA_LOGS.path(unit);
  }

  /** Returns the names of the transaction logs that ZooKeeper needed when it last stopped. */
  public List<String> neededAtStop(NodeView node) throws IOException {
    return patterns(node).stream()
        .filter(line -> line.matches("version-2/log\\.[0-9a-f]{1,15}"))
        .map(line -> line.substring(line.indexOf('/') + 1))
        .toList();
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
