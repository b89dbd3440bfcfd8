# shellcheck shell=bash
# The headline figures: the first installation of Kafka 4 on three hosts with the default security, a second run, and status.
# They are compared with a script and a playbook that also set up TLS, and with an open cluster.
# shellcheck disable=SC2154,SC2034

headline() {
  local security=default round ansible ansible_again login step
  local -A times
  require_ansible
  bare
  repeated $((runs * 3)) true on_all log_in
  login=$millis
  # Fills the controller's caches, which stay between installations: the agent's runtime, the probe, and the digests of the tarballs.
  timed groundwork install -i "$inventory"

  # They take turns, so that the machine's changing speed hits all of them.
  for ((round = 0; round < runs; round++)); do
    security=none headline_round
    headline_round
    bare
    headline_sample script "$here/by-hand"
  done

  repeated 1 bare install_by_ansible
  ansible=$millis
  repeated "$runs" true unchanged_by_ansible
  ansible_again=$millis
  repeated $((runs * 3)) true groundwork --version

  for step in "${!times[@]}"; do
    echo "bench: $step:${times[$step]} ms" >&2
    # shellcheck disable=SC2086
    times[$step]=$(median ${times[$step]})
  done
  table "$(versions)" Groundwork Ansible 'Shell script' 'Groundwork, open cluster'
  headline_row first 'first installation on three bare hosts' "$(seconds "$ansible")" "$(seconds "${times[default script]}")"
  headline_row second 'second run, which changes nothing' "$(seconds "$ansible_again")" –
  headline_row status "\`status\`" – –
  row "\`--version\`" "$(seconds "$millis")" – – –
  row 'logging in to the three hosts, and nothing else' – – "$(seconds "$login")" –
  echo
  table '' Ratio Target
  row 'first installation, against the script' "$(fraction "${times[default first]}" "${times[default script]}") times as long" 'at most 1.3'
  row "second run, against Ansible's" "$(ratio "$ansible_again" "${times[default second]}") times as fast" 'at least 6'
  for step in 'first:first installation' 'second:second run' "status:\`status\`"; do
    row "${step#*:}, against the open cluster" "$(fraction "${times[default ${step%%:*}]}" "${times[none ${step%%:*}]}") times as long" 'at most 1.15'
  done
}

headline_round() {
  bare
  headline_sample first groundwork install -i "$inventory"
  for _ in 1 2 3; do
    headline_sample second unchanged_by_groundwork
    headline_sample status groundwork status -i "$inventory"
  done
}

# headline_sample STEP COMMAND…: adds a run to times.
headline_sample() {
  timed "${@:2}"
  times[$security $1]+=" $millis"
}

# headline_row STEP TITLE ANSIBLE SCRIPT
headline_row() { row "$2" "$(seconds "${times[default $1]}")" "$3" "$4" "$(seconds "${times[none $1]}")"; }

log_in() { on "$1" true; }

unchanged_by_groundwork() { groundwork install -i "$inventory" --output json && grep -q '"event":"summary".*"changed":0,' "$log"; }

unchanged_by_ansible() { playbook kafka.yml -e '{fresh: true}' && ! grep -qE 'changed=[1-9]' "$log"; }
