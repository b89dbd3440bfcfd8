# shellcheck shell=bash
# A reading of status --watch against a single status, and how soon it shows a machine without network.
# shellcheck disable=SC2154

watch() {
  local single readings=() summary began
  new_lab 3
  timed groundwork install -i "$inventory"
  repeated $((3 * runs)) true groundwork status -i "$inventory" --output json
  single=$millis
  (
    exec 3< <(exec "$root/groundwork" status -i "$inventory" --watch --output json)
    watcher=$!
    trap 'kill "$watcher"' EXIT
    # The first reading connects.
    next_summary '"exit":0'
    while [ ${#readings[@]} -lt $((3 * runs)) ]; do
      next_summary '"exit":0'
      readings+=("$(sed -E 's/.*"millis":([0-9]+).*/\1/' <<<"$summary")")
    done
    echo "bench: readings: ${readings[*]} ms" >&2
    lab cut node1
    began=$(now)
    next_summary '"unreachable":["node1"]'
    table "A single \`status\`" "A reading of \`--watch\`" 'Ratio (target: at most 0.2)' 'A machine without network shows after'
    row "$(seconds "$single")" "$(with_spread "${readings[@]}")" "$(fraction "$(median "${readings[@]}")" "$single")" "$(seconds $(($(now) - began)))"
  )
}

# next_summary TEXT: sets summary to that of the next reading on descriptor 3 which has the text.
next_summary() {
  local limit=$((SECONDS + 120))
  while [ "$SECONDS" -lt "$limit" ] && read -r -t 120 -u 3 summary; do
    [[ $summary != *'"event":"summary"'*"$1"* ]] || return 0
  done
  echo "bench: no reading has $1" >&2
  return 1
}
