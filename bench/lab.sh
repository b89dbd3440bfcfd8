# shellcheck shell=bash
# The lab that the parts measure on, and Ansible's view of it.
# shellcheck disable=SC2034,SC2154

lab_name=${LAB:-bench}
lab_directory=${GROUNDWORK_LABS:-/var/lib/groundwork-lab}/$lab_name
inventory=$lab_directory/hosts.yaml
lab_is_ours=no
ssh_client=(ssh -F /dev/null -i "$lab_directory/id_ed25519" -o IdentitiesOnly=yes -o LogLevel=ERROR
  -o UserKnownHostsFile="$lab_directory/known_hosts" -o StrictHostKeyChecking=yes)
export ANSIBLE_CONFIG=$here/ansible/ansible.cfg

lab() { "$root/vagrant/nspawn/lab" "$1" --name "$lab_name" "${@:2}" >/dev/null; }

lab_remove() { [ "$lab_is_ours" = no ] || lab down; }

# new_lab N: creates bare hosts. Only Ansible needs the Python on them. With security=default, their inventory has TLS and logins.
new_lab() {
  local options=(--include python3)
  [ "${security:-none}" = default ] || options+=(--open)
  lab_is_ours=yes
  lab down
  lab up "$1" "${options[@]}"
  read_lab
}

# bare [N]: the same for a comparison of tools, with three hosts by default.
bare() {
  new_lab "${1:-3}"
  # The lab's class-data archives fit only Groundwork's units. Without them, Kafka starts alike for all tools.
  rm -f "$lab_directory"/java/*-[0-9]*.env
}

# Reads names, addresses, ids, archives and properties from the lab's inventory.
read_lab() {
  mapfile -t names < <(sed -nE 's/^  (node[0-9]+): .*/\1/p' "$inventory")
  mapfile -t addresses < <(sed -nE 's/^  node[0-9]+: \{address: ([0-9.]+),.*/\1/p' "$inventory")
  mapfile -t kafka_ids < <(sed -nE 's/.* kafka: \{id: ([0-9]+)\}.*/\1/p' "$inventory")
  mapfile -t kafka_properties < <(sed -nE '/^    properties: /{s/.*\{(.*)\}/\1/; s/: /=/g; s/, /\n/g; p}' "$inventory")
  jdk_archive=$(sed -nE 's/^    archive: (.*jdk-.*)$/\1/p' "$inventory")
  jdk_version=$(sed -E 's/.*jdk-(.*)\.tar\.gz$/\1/' <<<"$jdk_archive")
  kafka_archive=$(sed -nE 's/^    archive: (.*\.tgz)$/\1/p' "$inventory")
  kafka_version=$(sed -E 's/.*-(.*)\.tgz$/\1/' <<<"$kafka_archive")
  zookeeper_archive=$(sed -nE 's/^    archive: (.*apache-zookeeper-.*)$/\1/p' "$inventory")
  cluster_id=YmVuY2htYXJrLWthZmthNA
  if grep -q 'encryption: none' "$inventory"; then tls=false; else tls=true; fi
}

# on INDEX COMMAND: runs the command on a host, with OpenSSH's client.
on() { "${ssh_client[@]}" "vagrant@${addresses[$1]}" "$2"; }

# on_all FUNCTION: calls it with the index of each host, all at once, and fails if one call fails.
on_all() {
  local i pid pids=()
  for i in "${!names[@]}"; do
    "$1" "$i" &
    pids+=($!)
  done
  for pid in "${pids[@]}"; do wait "$pid" || return 1; done
}

# brokers_answer N: returns when the first N brokers accept connections. A broker does so only after it has registered.
brokers_answer() { ports_answer 9092 "${addresses[@]:0:$1}"; }

# ports_answer PORT ADDRESS…: returns when all of them accept connections.
ports_answer() {
  local address limit=$((SECONDS + 300))
  for address in "${@:2}"; do
    until (exec 3<>"/dev/tcp/$address/$1") 2>/dev/null; do
      [ "$SECONDS" -lt "$limit" ] || { echo "bench: $address:$1 does not answer" >&2; return 1; }
      sleep 0.1
    done
  done
}

# kafka_tool NAME ARGUMENTS…: runs one of Kafka's own tools on the first host.
kafka_tool() { on 0 "sudo JAVA_HOME=/opt/jdk/$jdk_version /opt/kafka/current/bin/$1.sh --bootstrap-server ${addresses[0]}:9092 ${*:2}"; }

# kafka_class CLASS ARGUMENTS…: the same for a tool whose script the lab's tarball lacks.
kafka_class() {
  on 0 "sudo JAVA_HOME=/opt/jdk/$jdk_version KAFKA_HEAP_OPTS=-Xmx2g /opt/kafka/current/bin/kafka-run-class.sh $1 --bootstrap-server ${addresses[0]}:9092 ${*:2}"
}

# Creates the topics orders and payments, each with 12 partitions, three replicas and 10 MB of messages.
create_topics() {
  local topic
  for topic in orders payments; do
    timed kafka_tool kafka-topics --create --topic "$topic" --partitions 12 --replication-factor 3
    seq -f '%0999g' 10000 | kafka_tool kafka-console-producer --topic "$topic" >"$log"
  done
}

require_ansible() {
  command -v ansible-playbook >/dev/null || { apt-get -q update && apt-get -qy --no-install-recommends install ansible-core; } >&2
}

# Names the versions that are compared.
versions() { echo "$(groundwork --version | head -n 1), Kafka $kafka_version, ansible-core $(ansible --version </dev/null 2>&1 | sed -nE '1s/.*core (.*)\].*/\1/p')"; }

# ansible_inventory N: writes Ansible's inventory for the first N hosts, with the settings of the lab's inventory.
ansible_inventory() {
  local i
  read_lab
  {
    for ((i = 0; i < $1; i++)); do echo "${names[i]} ansible_host=${addresses[i]} kafka_id=${kafka_ids[i]}"; done
    printf '%s\n' '[controllers]' 'node[1:3]' '[all:vars]' ansible_user=vagrant "ansible_ssh_private_key_file=$lab_directory/id_ed25519" \
      "ansible_ssh_common_args=-o UserKnownHostsFile=$lab_directory/known_hosts -o StrictHostKeyChecking=yes -o IdentitiesOnly=yes" \
      "cluster_id=$cluster_id" "jdk_archive=$jdk_archive" "jdk_version=$jdk_version" "kafka_archive=$kafka_archive" \
      "kafka_version=$kafka_version" "tls=$tls" "key_folder=$lab_directory/keys" "kafka_properties=${kafka_properties[*]}"
  } >"$lab_directory/ansible.ini"
}

playbook() { ansible-playbook -i "$lab_directory/ansible.ini" "$here/ansible/$1" "${@:2}"; }

# Installs on the first three hosts at once, and returns when the brokers accept connections.
install_by_ansible() { ansible_inventory 3 && playbook kafka.yml -e '{fresh: true}' && brokers_answer 3; }

# clients METHOD ARGUMENTS…
clients() { client_program Clients "$@"; }

# client_program CLASS ARGUMENTS…: runs a class of this folder on this machine, with the client library of the lab's Kafka.
client_program() {
  local jars=$lab_directory/clients
  if [ ! -d "$jars" ]; then
    mkdir "$jars"
    tar -xzf "$kafka_archive" -C "$jars" --strip-components 2 --wildcards '*/libs/kafka-clients-*' '*/libs/slf4j-api-*'
    javac -nowarn -cp "$jars/*" -d "$jars" "$here"/*.java
  fi
  java -Xmx512m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp "$jars:$jars/*" "$1" "$(IFS=,; echo "${addresses[*]/%/:9092}")" "${@:2}" \
    2> >(grep -v '^SLF4J' >&2)
}

# start_writing TOPIC RATE: starts a producer of RATE messages per second, and returns when it writes.
start_writing() {
  : >"$lab_directory/written"
  exec {writer_input}> >(clients write "$@" >"$lab_directory/written")
  writer=$!
  until [ -s "$lab_directory/written" ]; do
    kill -0 "$writer"
    sleep 0.1
  done
}

# stop_writing: sets written to the number of messages. Fails unless Kafka has accepted and kept all of them.
stop_writing() {
  exec {writer_input}>&-
  wait "$writer"
  written=$(tail -n 1 "$lab_directory/written")
}
