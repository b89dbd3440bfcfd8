# shellcheck shell=bash
# A property changes, and three brokers with 24 partitions restart one after the other.
# shellcheck disable=SC2154

change() {
  local ours theirs
  require_ansible
  bare
  timed groundwork install -i "$inventory"
  prepare_change
  timed groundwork install -i "$inventory"
  ours=$(time_and_lines)
  require_changed_property

  bare
  timed install_by_ansible
  prepare_change
  ansible_inventory 3
  timed playbook kafka.yml
  theirs=$(time_and_lines)
  require_changed_property

  table "$(versions)" Groundwork Ansible
  row 'a changed property, with a rolling restart of three brokers' "$ours" "$theirs"
}

prepare_change() {
  create_topics
  sed -i 's/num.io.threads: 4/num.io.threads: 5/' "$inventory"
}

# Asks Kafka, not the tool that is measured, whether the last broker runs with the new value.
require_changed_property() {
  timed kafka_tool kafka-configs --describe --all --entity-type brokers --entity-name "${kafka_ids[-1]}"
  grep -q '^ *num.io.threads=5 ' "$log" || { echo "bench: the broker does not run with num.io.threads=5" >&2; exit 1; }
}
