# shellcheck shell=bash
# A commit against the checkout: first installation, second run and status. The two take turns, so that the machine's changing speed hits both.
# COMMIT names the commit; by default, it is release 1.5.0.
# shellcheck disable=SC2154

against() {
  local commit other round side sides step
  local -A programs times processor
  earlier_release against || return 0
  programs=([commit]=$other/groundwork [checkout]=$root/groundwork)
  # Builds each side, and fills its caches: the agent's runtime, the probe, and the digests of the tarballs.
  for side in commit checkout; do
    bare
    timed_side "$side" install
  done

  for ((round = 0; round < runs; round++)); do
    sides=(commit checkout)
    ((round % 2 == 0)) || sides=(checkout commit)
    for side in "${sides[@]}"; do
      bare
      sample "$side" first install
      # Kafka's own compilers are busy after its start.
      timed_side "$side" verify
      for _ in 1 2 3; do
        sample "$side" second install --output json
        grep -q '"event":"summary".*"changed":0,' "$log" || refuse "the second run of the $side has changed something"
        sample "$side" status status
      done
    done
  done

  table "$("${programs[commit]}" --version | head -n 1) ($commit) against $(git -C "$root" describe --always --dirty), Kafka $kafka_version" \
    "Time of $commit" 'Time of the checkout' 'Ratio (target: at most 1.05)' "Processor time of $commit" 'Processor time of the checkout' Ratio
  for step in 'first:first installation' 'second:second run' "status:\`status\`"; do
    side_by_side "${step%%:*}" "${step#*:}"
  done
}

# timed_side SIDE COMMAND…: each side has a cache of its own, since one would replace what the other has stored about the tarballs.
timed_side() { XDG_CACHE_HOME=$root/controller/target/bench/cache-$1 timed "${programs[$1]}" "${@:2}" -i "$inventory"; }

# sample SIDE STEP COMMAND…: adds a run to times and processor. The processor time is the whole machine's, so the agents count, too.
sample() {
  local before
  before=$(busy_millis)
  timed_side "$1" "${@:3}"
  times[$1 $2]+=" $millis" processor[$1 $2]+=" $(($(busy_millis) - before))"
  echo "bench: $1, $2: $millis ms" >&2
}

busy_millis() { awk -v hertz="$(getconf CLK_TCK)" '/^cpu / { printf "%.0f", ($2 + $3 + $4 + $7 + $8) * 1000 / hertz }' /proc/stat; }

# side_by_side STEP TITLE: a row with the medians, their spread and their ratios.
# shellcheck disable=SC2086
side_by_side() {
  local cells=() theirs ours pair
  for pair in "${times[commit $1]}:${times[checkout $1]}" "${processor[commit $1]}:${processor[checkout $1]}"; do
    theirs=${pair%:*} ours=${pair#*:}
    cells+=("$(with_spread $theirs)" "$(with_spread $ours)" "$(fraction "$(median $ours)" "$(median $theirs)")")
  done
  row "$2" "${cells[@]}"
}
