# shellcheck shell=bash
# The part 'grow' of run: two brokers join three hosts with Kafka 4, and get their share of the partitions.
# shellcheck disable=SC2154

grow() {
  echo "Two more brokers for 3 hosts with Kafka 4, 24 partitions"
  grow_by_groundwork
  grow_by_ansible
  echo "  To write, without comments and empty lines"
  written "groundwork: inventory" "$lab_directory/hosts.yaml"
  written "ansible: inventory" "$lab_directory/kafka.ini"
  written "ansible: playbooks and templates of the week" "$here"/ansible/{kafka,rebalance,tools}.yml "$here"/ansible/templates/kraft.*
}

grow_by_groundwork() {
  bare 5
  grep -vE '^  node[45]:' "$lab_directory/hosts.yaml" >"$lab_directory/three.yaml"
  timed groundwork install -i "$lab_directory/three.yaml"
  create_topics
  counted "groundwork install" groundwork install -i "$lab_directory/hosts.yaml"
  counted "groundwork rebalance" groundwork rebalance -i "$lab_directory/hosts.yaml" --yes
  require_five_brokers
}

grow_by_ansible() {
  bare 5
  kafka_inventory 3
  timed playbook kafka.yml -e fresh=true
  create_topics
  kafka_inventory 5
  counted "ansible-playbook kafka.yml" playbook kafka.yml -e fresh=true --limit node4,node5
  counted "ansible-playbook rebalance.yml" playbook rebalance.yml
  require_five_brokers
}

playbook() { ansible-playbook -i "$lab_directory/kafka.ini" "$here/ansible/$1" "${@:2}"; }

# kafka_inventory N: writes Ansible's inventory for the first N hosts, with the Kafka and the properties of the lab's hosts.yaml.
kafka_inventory() {
  local i
  {
    for ((i = 0; i < $1; i++)); do echo "${names[i]} ansible_host=${addresses[i]} kafka_id=${kafka_ids[i]}"; done
    printf '%s\n' '[controllers]' 'node[1:3]' '[all:vars]' cluster_id=YmVuY2htYXJrLWthZmthNA
    grep -E '^(ansible|jdk)_' "$lab_directory/ansible.ini"
    sed -nE -e 's/^    version: /kafka_version=/p' -e 's/^    archive: (.*\.tgz)$/kafka_archive=\1/p' \
      -e '/^    properties: /{s//kafka_properties=/; s/([a-z.]+):/"\1":/gp}' "$lab_directory/hosts.yaml"
  } >"$lab_directory/kafka.ini"
}

# kafka_tool NAME ARGUMENTS…: runs one of Kafka's own tools on the first host.
kafka_tool() { on 0 "sudo JAVA_HOME=/opt/jdk/$jdk_version /opt/kafka/current/bin/$1.sh --bootstrap-server ${addresses[0]}:9092 ${*:2}"; }

# Creates two topics with 10 MB each, and records where their replicas are.
create_topics() {
  local topic
  for topic in orders payments; do
    timed kafka_tool kafka-topics --create --topic "$topic" --partitions 12 --replication-factor 3
    seq -f '%0999g' 10000 | kafka_tool kafka-console-producer --topic "$topic" >"$log"
  done
  replicas_in_sync >"$lab_directory/replicas.before"
}

# Prints 'BROKER TOPIC PARTITION' for every replica of the two topics that is in sync.
replicas_in_sync() {
  kafka_tool kafka-topics --describe --topic "'orders|payments'" </dev/null |
    awk '$3 == "Partition:" && $9 == "Isr:" { n = split($10, ids, ","); for (i = 1; i <= n; i++) print ids[i], $2, $4 }' | sort
}

# Asks Kafka, not the tool that is measured, whether all 72 replicas are in sync and all five brokers have some.
require_five_brokers() {
  local after=$lab_directory/replicas.after counts
  replicas_in_sync >"$after"
  mapfile -t counts < <(cut -d' ' -f1 "$after" | uniq -c | awk '{ print $1 }')
  echo "    replicas in sync per broker: ${counts[*]}; copied: $(comm -13 "$lab_directory/replicas.before" "$after" | wc -l)"
  [[ ${#counts[@]} -eq 5 && $(wc -l <"$after") -eq 72 ]] || { echo "bench: expected 72 replicas in sync on five brokers" >&2; return 1; }
}

# counted WHAT COMMAND…: prints the time of one command, its lines of output at 80 columns, and the load of the machine.
counted() {
  timed "${@:2}"
  printf '  %-44s %9s   1 command, %s lines (load %s)\n' "$1" "$(seconds "$millis")" \
    "$(LC_ALL=C.UTF-8 sed -E 's/ +$//; s/.{80}/&\n/g; s/\n$//' "$log" | wc -l)" "$(cut -d' ' -f1 /proc/loadavg)"
}

# written WHAT FILE…
written() { printf '    %-46s %5s lines\n' "$1" "$(cat "${@:2}" | grep -cvE '^\s*(#|$)')"; }
