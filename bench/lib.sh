# shellcheck shell=bash
# Timing, and the tables that the parts print.
# shellcheck disable=SC2034,SC2154

groundwork() { "$root/groundwork" "$@"; }

# earlier_release PART: sets commit to COMMIT or to release 1.5.0, and other to a folder with its sources. Fails if the clone lacks that release.
earlier_release() {
  if ! commit=$(git -C "$root" rev-parse --verify --quiet --short "${COMMIT:-787481ee5}^{commit}"); then
    [ -z "${COMMIT:-}" ] || refuse "COMMIT=$COMMIT is no commit of this clone"
    echo "The part '$1' is left out: this is no clone with the history of release 1.5.0."
    return 1
  fi
  other=$root/controller/target/bench/$commit
  [ ! -e "$other/controller/target/dist/built" ] || return 0
  mkdir -p "$other"
  git -C "$root" archive "$commit" | tar -x -C "$other" || exit
}

# now: milliseconds.
now() { echo $((${EPOCHREALTIME/[.,]/} / 1000)); }

# timed COMMAND…: sets millis. The command reads the file $input, if that is set. Its output goes to $log, and is shown if it fails.
timed() {
  local began
  began=$(now)
  "$@" >"$log" 2>&1 <"${input:-/dev/null}" || { tail -n 20 "$log" >&2; echo "bench: failed: $*" >&2; exit 1; }
  millis=$(($(now) - began))
}

# with_usage PROGRAM…: like timed, and also sets processor_millis and megabytes, the peak resident size. Its children count, too.
with_usage() {
  local usage user system kibibytes
  [ -x /usr/bin/time ] || { apt-get -q update && apt-get -qy --no-install-recommends install time; } >&2
  usage=$(mktemp)
  timed /usr/bin/time -f '%U %S %M' -o "$usage" "$@"
  read -r user system kibibytes <"$usage"
  rm "$usage"
  processor_millis=$((10#${user/./}0 + 10#${system/./}0)) megabytes=$((kibibytes * 1024 / 1000000))
}

# repeated N PREPARATION COMMAND…: sets millis to the median of N runs. PREPARATION runs before each of them, and is not timed.
repeated() {
  local times=()
  while [ ${#times[@]} -lt "$1" ]; do
    "$2"
    timed "${@:3}"
    times+=("$millis")
  done
  echo "bench: ${*:3}: ${times[*]} ms" >&2
  millis=$(median "${times[@]}")
}

# expect_lines N PATTERN: the last timed command must have printed N such lines.
expect_lines() {
  [ "$(LC_ALL=C grep -c -- "$2" "$log")" -eq "$1" ] || { echo "bench: the output does not have $1 lines with '$2'" >&2; exit 1; }
}

median() { printf '%s\n' "$@" | sort -n | awk '{ v[NR] = $1 } END { print NR % 2 ? v[(NR + 1) / 2] : int((v[NR / 2] + v[NR / 2 + 1]) / 2) }'; }

# seconds MILLISECONDS: with two digits that count, or as whole seconds.
seconds() { LC_ALL=C awk -v s="$1" 'BEGIN { s /= 1000; printf s < 1 ? "%.2f s" : s < 10 ? "%.1f s" : "%.0f s", s }'; }

# with_spread MILLISECONDS…: the median, with the least and the most.
with_spread() {
  local sorted
  mapfile -t sorted < <(printf '%s\n' "$@" | sort -n)
  echo "$(seconds "$(median "$@")") ($(seconds "${sorted[0]}") to $(seconds "${sorted[-1]}"))"
}

ratio() { LC_ALL=C awk -v a="$1" -v b="$2" 'BEGIN { printf "%.1f", a / b }'; }

fraction() { LC_ALL=C awk -v a="$1" -v b="$2" 'BEGIN { printf "%.2f", a / b }'; }

# Describes the last timed command: its time, and its lines of output at 80 columns.
time_and_lines() { echo "$(seconds "$millis"), $(LC_ALL=C.UTF-8 sed -E 's/ +$//; s/.{80}/&\n/g; s/\n$//' "$log" | wc -l) lines"; }

# row CELL…: a row of a Markdown table.
row() {
  printf '| %s ' "$@"
  echo '|'
}

# table TITLE…: the head of a Markdown table.
table() {
  row "$@"
  printf '|---%.0s' "$@"
  echo '|'
}

machine() {
  printf '%s cores (%s) with %s GiB of memory, %s' "$(nproc)" "$(sed -nE '/^model name/{s/^[^:]*: *//p;q}' /proc/cpuinfo)" \
    "$(awk '/^MemTotal:/ { printf "%.0f", $2 / 1048576 }' /proc/meminfo)" "$(sed -nE 's/^PRETTY_NAME="(.*)"$/\1/p' /etc/os-release)"
}

# The next three compare at the scales 1 and 10. The part declares the array titles, and the maps ours, theirs and memory. It sets scale, and
# check to a command that judges the last run.

# by_hand TITLE COMMAND…
by_hand() {
  repeated "$runs" true "${@:2}"
  theirs[$scale$1]=$millis
  "${check[@]}"
  [ "$scale" != 1 ] || titles+=("$1")
}

# by_groundwork TITLE ARGUMENTS…: $prepare, if that is set, runs before each run.
by_groundwork() {
  local times=() sizes=()
  while [ ${#times[@]} -lt "$runs" ]; do
    "${prepare:-true}"
    with_usage "$root/groundwork" "${@:2}"
    times+=("$millis") sizes+=("$megabytes")
  done
  echo "bench: ${*:2}: ${times[*]} ms, ${sizes[*]} MB, load $(cut -d' ' -f1 /proc/loadavg)" >&2
  ours[$scale$1]=$(median "${times[@]}") memory[$scale$1]=$(median "${sizes[@]}")
  "${check[@]}"
}

# comparisons HEADING
comparisons() {
  local title scale cells
  table "$1" Small Ratio Large Ratio Growth "Groundwork's memory"
  for title in "${titles[@]}"; do
    cells=()
    for scale in 1 10; do
      cells+=("$(seconds "${ours[$scale$title]}") : $(seconds "${theirs[$scale$title]}")" "$(fraction "${ours[$scale$title]}" "${theirs[$scale$title]}")")
    done
    row "$title" "${cells[@]}" "$(ratio "${ours[10$title]}" "${ours[1$title]}")" "${memory[1$title]} MB, ${memory[10$title]} MB"
  done
}
