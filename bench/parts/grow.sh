# shellcheck shell=bash
# Two brokers join three hosts with Kafka 4, and get their share of 24 partitions.
# shellcheck disable=SC2154

grow() {
  local joined=() moved=() placed=()
  require_ansible
  grow_by_groundwork
  grow_by_ansible
  table "$(versions)" Groundwork Ansible
  row 'two brokers join' "${joined[@]}"
  row 'partitions move to them' "${moved[@]}"
  row 'replicas of each broker afterwards' "${placed[@]}"
  row 'lines of the inventory' "$(written "$inventory")" "$(written "$lab_directory/ansible.ini")"
  row 'lines of playbooks and templates' 0 "$(written "$here"/ansible/*.yml "$here"/ansible/templates/*)"
}

grow_by_groundwork() {
  bare 5
  grep -vE '^  node[45]:' "$inventory" >"$lab_directory/three.yaml"
  timed groundwork install -i "$lab_directory/three.yaml"
  create_topics
  timed groundwork install -i "$inventory"
  joined+=("$(time_and_lines)")
  timed groundwork rebalance -i "$inventory" --yes
  moved+=("$(time_and_lines)")
  count_replicas
}

grow_by_ansible() {
  bare 5
  timed install_by_ansible
  create_topics
  ansible_inventory 5
  timed join_by_ansible
  joined+=("$(time_and_lines)")
  timed playbook rebalance.yml
  moved+=("$(time_and_lines)")
  count_replicas
}

join_by_ansible() { playbook kafka.yml -e '{fresh: true}' --limit node4,node5 && brokers_answer 5; }

# Asks Kafka, not the tool that is measured, how many replicas each broker has in sync. All five must have some, and 72 together.
count_replicas() {
  local counts
  timed kafka_tool kafka-topics --describe --topic "'orders|payments'"
  mapfile -t counts < <(awk '$3 == "Partition:" && $9 == "Isr:" { gsub(",", "\n", $10); print $10 }' "$log" | sort | uniq -c | awk '{ print $1 }')
  [[ ${#counts[@]} -eq 5 && $(($(IFS=+ && echo "${counts[*]}"))) -eq 72 ]] ||
    { echo "bench: expected 72 replicas in sync on five brokers, but they have ${counts[*]}" >&2; exit 1; }
  placed+=("${counts[*]}")
}

# written FILE…: counts lines, without comments and empty ones.
written() { cat "$@" | grep -cvE '^\s*(#|$)'; }
