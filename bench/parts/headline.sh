# shellcheck shell=bash
# The headline figures: the first installation of Kafka 4 on three hosts, a second run, and status; then the part 'zookeeper'.
# shellcheck disable=SC2154

headline() {
  local script ansible ansible_again ours ours_again status login
  require_ansible
  bare
  repeated $((runs * 3)) true on_all log_in
  login=$millis
  # Fills the controller's caches, which stay between installations: the agent's runtime, the probe, and the digests of the tarballs.
  timed groundwork install -i "$inventory"

  repeated "$runs" bare groundwork install -i "$inventory"
  ours=$millis
  repeated $((runs * 3)) true unchanged_by_groundwork
  ours_again=$millis
  repeated $((runs * 3)) true groundwork status -i "$inventory"
  status=$millis

  repeated "$runs" bare "$here/by-hand"
  script=$millis

  repeated 1 bare install_by_ansible
  ansible=$millis
  repeated "$runs" true unchanged_by_ansible
  ansible_again=$millis

  repeated $((runs * 3)) true groundwork --version
  table "$(versions)" Groundwork Ansible 'Shell script'
  row 'first installation on three bare hosts' "$(seconds "$ours")" "$(seconds "$ansible")" "$(seconds "$script")"
  row 'second run, which changes nothing' "$(seconds "$ours_again")" "$(seconds "$ansible_again")" –
  row "\`status\`" "$(seconds "$status")" – –
  row "\`--version\`" "$(seconds "$millis")" – –
  row 'logging in to the three hosts, and nothing else' – – "$(seconds "$login")"
  echo
  table '' Ratio Target
  row 'first installation, against the script' "$(fraction "$ours" "$script") times as long" 'at most 1.3'
  row "second run, against Ansible's" "$(ratio "$ansible_again" "$ours_again") times as fast" 'at least 12'
  echo
  zookeeper
}

log_in() { on "$1" true; }

unchanged_by_groundwork() { groundwork install -i "$inventory" --output json && grep -q '"event":"summary".*"changed":0,' "$log"; }

unchanged_by_ansible() { playbook kafka.yml -e '{fresh: true}' && ! grep -qE 'changed=[1-9]' "$log"; }
