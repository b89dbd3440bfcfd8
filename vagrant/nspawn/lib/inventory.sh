# shellcheck shell=bash
# The lab's inventories, from the lab's tarballs: hosts.yaml with Kafka 4, and hosts-zookeeper.yaml with the last Kafka that can use
# ZooKeeper. Every host has a broker; three hosts have a controller beside it, or every host a ZooKeeper member.
# shellcheck disable=SC2154

tarballs=${GROUNDWORK_TARBALLS:-$(dirname "$here")/tarballs/target}
zookeeper='apache-zookeeper-*-bin.tar.gz' kafka_3='kafka_*-3.*.tgz' kafka_4='kafka_*-4.*.tgz'
jdk_17='jdk-17*.tar.gz' jdk_25='jdk-[2-9]*.tar.gz'

# Packs them with Maven where one is missing.
tarballs_ready() {
  local packer pattern missing=no jdks=("$jdk_25")
  packer=$(dirname "$here")/tarballs/pack
  ! compgen -G '/usr/lib/jvm/*-17-*/jmods' >/dev/null || jdks+=("$jdk_17")
  for pattern in "${jdks[@]}" "$zookeeper" "$kafka_3" "$kafka_4"; do
    [ -n "$(newest "$pattern")" ] || missing=yes
  done
  [ "$missing" = yes ] || return 0
  say "building the archives for the lab"
  "$packer" || die 3 "the archives could not be built" "See Maven's output above. To build them manually, run: $packer"
}

# newest PATTERN: the newest version among the tarballs of that name.
newest() {
  find "$tarballs" -maxdepth 1 -name "$1" -printf '%f\n' 2>/dev/null | sort -V | tail -n 1
}

# Prints the pattern of the JDK for Kafka 3 and ZooKeeper. Without Java 17, they run on the newest with a warning.
older_jdk() { if [ -n "$(newest "$jdk_17")" ]; then echo "$jdk_17"; else echo 'jdk-*.tar.gz'; fi; }

# tarball_version NAME: of a tarball of Kafka or ZooKeeper.
tarball_version() { sed -E 's/^[a-z_-]*(2\.1[23]-)?([0-9.]+[0-9]).*/\2/' <<<"$1"; }

inventory_write() {
  local in_pods=''
  known_hosts_write
  ! has_kubernetes || in_pods=_in_pods
  inventory "kafka_components$in_pods" "kafka_roles$in_pods" >"$state/hosts.yaml.new"
  inventory "zookeeper_components$in_pods" "zookeeper_roles$in_pods" >"$state/hosts-zookeeper.yaml"
  mv "$state/hosts.yaml.new" "$state/hosts.yaml"
}

# inventory COMPONENTS ROLES: the two functions that write what differs.
inventory() {
  local node
  inventory_head
  echo 'components:'
  "$1"
  [ "${setting[open]}" = no ] || echo '  security: {encryption: none}'
  echo 'hosts:'
  for node in "${nodes[@]}"; do
    printf '  %s: {address: %s' "$node" "$(node_address "$node")"
    # A virtual machine is too slow for a broker.
    is_vm "$node" || "$2" "$node"
    ! repository_wanted || baseline "$node"
    echo '}'
  done
}

# baseline NODE: the lab's repository; and where firewalld runs, this machine as a client.
baseline() {
  printf ', baseline: {repositories: [{name: lab, url: "file:///srv/repo", key: %s}]' "$(repository_key "$1")"
  ! is_stock "$1" || printf ', firewall: open, clients: [%s]' "$(host_address 1)"
  printf '}'
}

# The properties are for small hosts; and a broker that restarts waits 5 s instead of 9 until its former session has expired.
kafka_components() {
  component jdk 'jdk-*.tar.gz'
  component kafka "$kafka_4" 512m
  printf '    properties: {%s}\n' \
    'num.io.threads: 4, offsets.topic.num.partitions: 3, broker.heartbeat.interval.ms: 1000, broker.session.timeout.ms: 5000'
  printf '  kafka-controller:\n    heap: 256m\n'
}

# kafka_roles NODE
kafka_roles() {
  local i=$((${1#node} - 1))
  if has_controller "$1"; then
    printf ', roles: [kafka, kafka-controller], kafka: {id: %d}, kafka-controller: {id: %d}' "$i" $((3000 + i))
  else
    printf ', roles: [kafka], kafka: {id: %d}' "$i"
  fi
}

# has_controller NODE: whether it is one of the first three containers, or the first one where there are fewer than three.
has_controller() {
  local node containers=()
  for node in "${nodes[@]}"; do is_vm "$node" || containers+=("$node"); done
  if [ ${#containers[@]} -lt 3 ]; then containers=("${containers[0]}"); fi
  [[ " ${containers[*]:0:3} " == *" $1 "* ]]
}

# As above; and a broker that ended without a word is missed after 9 s instead of 18.
zookeeper_components() {
  component jdk "$(older_jdk)"
  component zookeeper "$zookeeper" 256m
  component kafka "$kafka_3" 512m
  printf '    properties: {%s}\n' 'num.io.threads: 4, offsets.topic.num.partitions: 3, zookeeper.session.timeout.ms: 9000'
}

# zookeeper_roles NODE
zookeeper_roles() {
  printf ', roles: [zookeeper, kafka], zookeeper: {id: %d}, kafka: {id: %d}' "${1#node}" $((${1#node} - 1))
}

# From the keys that were made for the nodes: nothing is taken on trust from the network.
known_hosts_write() {
  local node key names
  for node in "${nodes[@]}"; do
    key=$(cut -d' ' -f1,2 "$(node_dir "$node")/host_key.pub")
    names=$(node_address "$node")
    [ "${setting[ssh-port]}" = 22 ] || names="[$names]:${setting[ssh-port]}"
    printf '%s %s\n' "$names" "$key"
  done >"$state/known_hosts"
}

inventory_head() {
  printf 'cluster: %s\nssh:\n  user: %s\n' "$name" "$(login_user)"
  [ "${setting[ssh-port]}" = 22 ] || printf '  port: %s\n' "${setting[ssh-port]}"
  printf '  key: %s\n  host_keys: strict\n  known_hosts: %s\n' "$state/id_ed25519" "$state/known_hosts"
  # shellcheck disable=SC2016 # the inventory's own ${file:…}
  [ "${setting[sudo-password]}" = no ] || printf 'sudo: {password: "${file:%s}"}\n' "$state/sudo-password"
}

# component NAME PATTERN [HEAP]: the newest tarball of that name, with its digest.
component() {
  local file
  file=$(newest "$2")
  [ -n "$file" ] || die 3 "no $1 archive in $tarballs" "Build the archives with: $(dirname "$here")/tarballs/pack"
  printf '  %s:\n' "$1"
  [ "$1" = jdk ] || printf '    version: %s\n' "$(tarball_version "$file")"
  printf '    archive: %s\n    sha512: %s\n' "$tarballs/$file" "$(cut -d' ' -f1 "$tarballs/$file.sha512")"
  [ -z "${3:-}" ] || printf '    heap: %s\n' "$3"
}
