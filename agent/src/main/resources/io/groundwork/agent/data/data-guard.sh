#!/bin/sh
# Written by Groundwork. data-guard UNIT fails if a data directory of the unit is gone.
# An NFS export that is gone is commented out instead, so that the others are served.
# Before a broker starts, it deletes the files that would make Kafka trust a damaged segment.
# data-guard --stopped UNIT notes how far a broker's partitions reach, and a member's logs.
# data-guard --running UNIT notes what a running member has, and a log that it has lost.
#
# dash and bash both have test -nt. Functions and awk's programs are passed as arguments.
# shellcheck disable=SC3013,SC2317,SC2329,SC2016
moment=start
case $1 in --stopped | --running) moment=$1 && shift ;; esac
member=$1
record=${2:-/var/lib/groundwork/data}
exports=${3:-/etc/exports.d/groundwork.exports}
held=$record-held.$member
held_in_memory=/run/groundwork-data-held.$member
logs=$record-logs.$member
scanned=$record-scanned
noted=$record-offsets
checkpoints=$record-checkpoints
properties=${record%/*}/started/$member/etc/kafka/server.properties
boot=boot=$(cat /proc/sys/kernel/random/boot_id)
tab=$(printf '\t')
read_seconds=10
too_slow=124

# Calls a function for all directories of the unit at once, so that slow disks do not add up.
each_directory() {
  while IFS=$tab read -r _ kind unit use expected inode type uuid mount path; do
    if [ "$unit/$use" = "$member/used" ] && [ "$kind" != scratch ]; then
      checkpoint=$path/replication-offset-checkpoint
      "$1" &
    fi
  done <"$record"
  wait
}

# Runs a command that reads from a disk. Returns $too_slow if it had to end it.
limited() {
  { timeout -s KILL "$read_seconds" "$@"; } 2>/dev/null
  case $? in 0) return 0 ;; 124 | 137) ;; *) return 1 ;; esac
  echo "data-guard: a check of $path was left unfinished after $read_seconds s; that counts as no loss" >&2
  return "$too_slow"
}

hold() { touch "$held" || touch "$held_in_memory"; }
is_held() { [ -e "$held" ] || [ -e "$held_in_memory" ]; }
refuse() {
  echo "data-gone: $1" >&2
  hold
  exit 1
}

# --- Directories. RecordedDirectory makes the same comparison.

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

# Prints the path if its data is gone.
gone_directory() {
  disk=$(mounted TARGET "$mount")
  why=$(difference)
  [ -n "$why" ] || return 0
  echo "data-gone: $path $why; its data was on $mount. Mount the disk, or run groundwork plan." >&2
  printf '%s\n' "$path"
  # A disk that is mounted late brings all files at once. A restore does not.
  if [ "$kind" = member ] && [ "$member" != kubelet.service ] && [ -n "$disk" ]; then hold; fi
}

# The option mountpoint does the same for a disk that is not mounted, and ends with its mount.
withhold() {
  present=$(mounted TARGET "$mount")
  escaped=$(printf '%s\n' "$path" | sed 's/ /\\040/g')
  lines=$(printf '%s\n' "$lines" | while IFS= read -r line; do
    case $line in "$escaped "*) ;; *) printf '%s\n' "$line" && continue ;; esac
    case $present:$line in :*mountpoint=*) ;; *) printf '# data gone: ' ;; esac
    printf '%s\n' "$line"
  done)
}

serve_present_exports() {
  before=$(cat "$exports" 2>/dev/null)
  lines=$(printf '%s\n' "$before" | sed 's/^# data gone: //')
  while IFS=$tab read -r _ _ _ _ _ _ _ _ mount path; do
    if [ -n "$path" ] && printf '%s\n' "$gone" | grep -qxF "$path"; then withhold; fi
  done <"$record"
  [ "$lines" != "$before" ] || return 0
  printf '%s\n' "$lines" >"$exports.new" && mv "$exports.new" "$exports" || return 1
  # As in the server's own unit, another export that fails does not stop the server.
  exportfs -r || true
}

# --- The logs of voters. QuorumLogs describes the note.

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

# Sorts names of snapshots and logs by their zxid.
newest_first() {
  awk -F. '$2 ~ /^[0-9a-f]+$/ && ($1 != "log" || NF == 2) { printf "%16s %s\n", $2, $0 }' | LC_ALL=C sort -r | cut -c 18-
}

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

# Prints the noted patterns. After a later snapshot that is beyond all noted logs, any log will do:
# the system disk was rolled back, and ZooKeeper may have purged them.
noted_logs() {
  case $({ sed -n 's,^version-2/,,p' "$logs"; stored 'version-2/snapshot.*' is_new; } | newest_first) in
    snapshot.*) grep -F '*' "$logs" ;;
    *) grep / "$logs" ;;
  esac
}

# Prints the patterns that no file matches: noted ones, and the log that ZooKeeper writes.
lost_logs() {
  {
    ! grep -qsx format=1 "$logs" || { noted_logs; started_logs; }
    [ -z "${MAINPID-}" ] || find /proc/"$MAINPID"/fd -perm -u+w -printf '%l\n' 2>/dev/null | sed -n 's,.*/\(version-2/log\.[0-9a-f]*\) (deleted)$,\1,p'
  } | while IFS= read -r pattern; do
    [ -n "$(stored "$pattern")" ] || echo "$pattern"
  done
}

# ZooKeeper reads its newest snapshot, the logs after it, and the last one before it.
needed_files() {
  { stored 'version-2/snapshot.*' && stored 'version-2/log.*' is_filled; } | newest_first |
    awk '/^snapshot/ { if (!last) print; last = 1; next } { print; if (last) exit }'
}

# Prints the oldest log if it begins after the newest snapshot ends, within one epoch.
late_log() {
  grep -qsx format=1 "$logs" || return 0
  # shellcheck disable=SC2046
  set -- $(needed_files | tail -n 2 | tr . ' ')
  [ "${1-}/${3-}" = log/snapshot ] && [ $((0x$2 >> 32 == 0x$4 >> 32 && 0x$2 > 0x$4 + 1)) = 1 ] && echo "before log.$2"
}

# After a refused start, or without any log, the note stays as it is. A lost log stays in it.
note_logs() {
  case $member in
    zookeeper.service) any='version-2/log.*' ;;
    kafka.service) any='__cluster_metadata-0/*.log'
      grep -qs '^process.roles=.*controller' "$properties" || return 0 ;;
    *) return 0 ;;
  esac
  ! is_held || return 0
  lost=$(lost_logs)
  if [ -n "$lost" ]; then
    grep -qsx format=1 "$logs" || echo format=1 >"$logs"
    echo "$lost" | while IFS= read -r pattern; do grep -qxF "$pattern" "$logs" || echo "$pattern" >>"$logs"; done
    return 0
  fi
  [ -n "$(stored "$any")" ] || return 0
  if [ "$moment" = --stopped ]; then form='s,^log,version-2/log,p'; else form='s/^/#started /p'; fi
  rm -f "$logs"
  { echo format=1 && echo "$any" && needed_files | sed -n "$form"; } >"$logs.new" && mv "$logs.new" "$logs"
}

# Prints the meta.properties of a controller that has run with it, and has no log any more.
# A directory that was formatted since is newer than the records, and has no vote yet.
identity_without_log() {
  identity=
  # shellcheck disable=SC2094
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

# --- Old copies of a broker's data. OffsetsAtStop and CheckpointTimes make the same comparisons.

# Prints the partition, the high watermark and the directory of each replica. One write for each
# line keeps the lines of several directories apart.
offsets() {
  limited env path="$path" awk 'NF == 3 { print $1 "-" $2, $3, ENVIRON["path"]; fflush() }' "$checkpoint"
}

offsets_with_state() {
  offsets
  if [ $? = "$too_slow" ]; then
    printf 'unread 0 %s\n' "$path"
  elif [ "$checkpoint" -nt "$noted" ]; then
    printf 'newer 0 %s\n' "$path"
  fi
}

# Prints a partition that reached further at the last stop. No checkpoint at all proves nothing.
# Nor does a note that is older than the checkpoint, unless offsets have only gone back, as in a copy.
older_than_stop() {
  [ -f "$noted" ] || return 0
  each_directory offsets_with_state | awk -v noted="$noted" '
    function directory() { return substr($0, length($1 $2) + 3) }
    $1 !~ /-/ { state[directory()] = $1; next }
    { replicas++; if ($2 + 0 >= now[$1]) now[$1] = $2 + 0 }
    END {
      while (replicas && (getline <noted) > 0) {
        if (!($1 in now)) { if ($2 + 0 > 0) older[directory()] = $1 }
        else if ($2 + 0 > now[$1]) older[directory()] = behind[directory()] = $1
        else if ($2 + 0 < now[$1]) ahead[directory()] = $1
      }
      for (path in older)
        if (state[path] == "" || (state[path] == "newer" && (path in behind) && !(path in ahead))) { print older[path]; exit }
    }'
}

has_crashed() { grep -qsx format=1 "$checkpoints" && ! grep -qxF "$boot" "$checkpoints"; }

checkpoint_time() {
  written=$(limited stat -c %Y "$checkpoint")
  [ $? = "$too_slow" ] || printf '%s %s\n' "${written:-0}" "$path"
}

# With another interval than Kafka's default, the age of a checkpoint proves nothing.
note_checkpoints() {
  [ "$member" = kafka.service ] || return 0
  rm -f "$checkpoints"
  ! grep -qs '^replica.high.watermark.checkpoint.interval.ms' "$properties" || return 0
  { echo format=1 && echo "$boot" && each_directory checkpoint_time; } | cat >"$checkpoints.new" && mv "$checkpoints.new" "$checkpoints"
}

# Prints the log directory if it is older. Kafka leaves one without partitions alone.
older_than_crash() {
  at_start=$(path=$path awk '$0 == $1 " " ENVIRON["path"] { print $1 }' "$checkpoints")
  [ -n "$at_start" ] || return 0
  alive=$(limited stat -c %Y "${SERVER_LOG:-/var/log/kafka/server.log}") || return 0
  times=$(limited stat -c '%Y %Z' "$checkpoint") || return 0
  written=${times% *} placed=${times#* }
  [ "$written" != "$at_start" ] && [ $((alive - written)) -gt 600 ] || return 0
  [ "$written" -lt "$at_start" ] || [ $((placed - written)) -gt 600 ] || return 0
  offsets | while read -r partition _; do
    [ ! -d "$path/$partition" ] || { printf '%s\n' "$path" && break; }
  done
}

# --- A broker's indexes.

delete() { [ ! -e "$1" ] || { rm -f "$1" && printf 'data-guard: deleted %s: %s\n' "$1" "$2" >&2; }; }

segments() {
  limited find "$path/" -maxdepth 2 -type f -name '[0-9]*.*' ! -path '*/__cluster_metadata-0/*' ! -path '*-delete/*' ! -path '*-stray/*' "$@"
}

# Each index costs a seek, so those from before the last clean start are not read again.
changed_time_indexes() {
  [ ! -f "$scanned" ] || set -- -cnewer "$scanned" "$@"
  segments -name '*.timeindex' "$@"
}

# A recovery that fails on a full disk can be marked as a clean stop. Kafka would then read the
# timestamp 0 from an index that still ends with zeros, and delete the segment as expired.
# It would also trust a segment that has changed since, and append behind half a batch.
force_recovery() {
  [ -f "$clean" ] || return 0
  # The default size is found without reading, also on a disk that is too slow for the rest.
  open=$(segments \( -name '*.timeindex' -size 10485756c -o -newer "$clean" \) -print -quit)
  if [ -n "$open" ]; then
    delete "$clean" "$open was left open or has changed since the stop, so Kafka must recover its logs"
  elif changed_time_indexes -size +11c -exec tail -q -c 12 {} + | od -An -v -tx1 -w12 | grep -qxE '( 00){12}'; then
    delete "$clean" 'a time index ends with zeros, so Kafka must recover its logs'
  fi
}

# Kafka would read the timestamp 0 from a time index of zeros, and delete the segment as expired.
# It builds the indexes again if the offset index is missing.
forget_zeroed_indexes() {
  changed_time_indexes -size +0 ! -size 10485756c -exec env LC_ALL=C grep --line-buffered -Laz . {} + |
    while IFS= read -r index; do
      case $index in "$path"/*.timeindex) ;; *) continue ;; esac
      for file in "${index%.timeindex}.index" "$index"; do
        delete "$file" 'the time index has only zeros; Kafka builds both indexes again'
      done
    done
}

# Prints the path unless Kafka will start there without a recovery.
scan_indexes() {
  clean=$path/.kafka_cleanshutdown
  [ "$kind" != member ] || { force_recovery; forget_zeroed_indexes; }
  [ -f "$clean" ] || printf '%s\n' "$path"
}

# --- The moments at which systemd calls the guard.

before_start() {
  gone=$(each_directory gone_directory)
  [ "$member" != nfs-server.service ] || { serve_present_exports; exit; }
  [ -z "$gone" ] || exit 1
  when_back='When all files are back, run groundwork start.'
  if [ "$member" = kafka.service ]; then
    found=$(older_than_stop)
    [ -z "$found" ] || refuse "$found is older than at the last stop. $when_back"
    found=$(has_crashed && each_directory older_than_crash | sed -n 1p)
    [ -z "$found" ] || refuse "$found is older than at the machine's crash. $when_back"
  elif [ "$member" = kafka-controller.service ]; then
    found=$(identity_without_log)
    [ -z "$found" ] || refuse "$found has no metadata log beside it. Run groundwork status."
  fi
  found=$({ lost_logs; late_log; } | sed -n 1p)
  note_logs
  [ -z "$found" ] || refuse "$member has lost the log $found. Run groundwork status."
  ! is_held || { echo "data-gone: the data of $member was missing. $when_back" >&2; exit 1; }

  unclean=$(each_directory scan_indexes)
  [ "$member" = kafka.service ] || return 0
  [ -n "$unclean" ] || touch "$scanned"
  rm -f "$noted"
  note_checkpoints
}

# systemd also calls this after a start that was refused.
after_stop() {
  note_logs
  [ "$member" = kafka.service ] || return 0
  has_crashed || rm -f "$checkpoints"
  [ -e "$noted" ] || { { echo format=1 && each_directory offsets; } | cat >"$noted.new" && mv "$noted.new" "$noted"; }
}

[ -f "$record" ] || exit 0
case $moment in
  start) before_start ;;
  --running) note_logs; note_checkpoints ;;
  --stopped) after_stop ;;
esac
# A note that a full disk has refused stops no service.
exit 0
