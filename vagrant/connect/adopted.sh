# shellcheck shell=bash
# Three brokers of Kafka 2.8 that were set up by hand, and workers with a release of their own and an exactly-once source.
# node6 stays bare.
# shellcheck disable=SC2034,SC2154

steps=(adopt install address upgrade brokers gone)
workers=(node4 node5)

inventory() {
  local node
  sed -E '/^hosts:/,$d; s/^    topics:$/&\n      shop.public.orders: {partitions: 1, replicas: 3}/' "$directory/adopted.yaml"
  connect_settings
  printf '    %s\n' "version: $version" "archive: $archive"
  sed -n '/^hosts:/,$p' "$directory/adopted.yaml"
  [ -z "${bare:-}" ] || echo "  $bare: {address: $(address "$bare"), roles: [kafka], kafka: {id: 6}}"
  for node in "${workers[@]}"; do echo "  $node: {address: $(address "$node"), roles: [kafka-connect]}"; done
}

step_adopt() {
  local adopt
  lab up 3 --include postgresql
  "$vagrant/handmade/make" --name "$name" tutorial >"$directory/adopt"
  read -ra adopt < <(tail -n 1 "$directory/adopt")
  (cd "$directory" && "$vagrant/../groundwork" "${adopt[@]:1}")
  # Without their lines for listeners, the brokers get Groundwork's.
  sed -i -E '/^ +(advertised\.)?listeners:/d; s/^( +)transaction.state.log.min.isr:.*/&\n\1transaction.state.log.num.partitions: 3/' "$directory/adopted.yaml"
  grep -q '^  security:' "$directory/adopted.yaml" || sed -i 's/^components:/&\n  security: {encryption: none}/' "$directory/adopted.yaml"
  "$vagrant/../groundwork" install --yes -i "$directory/adopted.yaml"
  lab up 6
  start_rows
}

step_install() {
  want version=3.9.1 archive="$("$vagrant/tarballs/older" connect 3.9.1)" exactly_once=enabled
  groundwork install --yes
  workers_answer 3.9.1
  await_rows
  want exactly_once_since="$EPOCHSECONDS"
}

# The inventory lists a broker at the address of the bare host.
step_address() { bare=node6 refused connect-brokers install --yes --only kafka-connect; }

step_upgrade() {
  local before
  before=$(processes kafka node1 node2 node3)
  want version=4.4.0 archive="$("$vagrant/tarballs/older" worker 4.4.0)"
  groundwork install --yes
  workers_answer 4.4.0
  [ "$(processes kafka node1 node2 node3)" = "$before" ] || fail "a broker has restarted"
}

step_brokers() {
  local brokers before
  brokers=$(processes kafka node1 node2 node3)
  before=$(processes kafka-connect "${workers[@]}")
  groundwork restart --yes --only kafka
  [ "$(processes kafka node1 node2 node3 | grep -cvFx "$brokers")" -eq 3 ] || fail "not all brokers have restarted"
  [ "$(processes kafka-connect "${workers[@]}")" = "$before" ] || fail "a worker has restarted"
  sent_once "$exactly_once_since"
}

# The worker that reads the database loses its power.
step_gone() {
  local dead=node4 survivor=node5
  [ "$(sql 'select host(client_addr) from pg_stat_replication')" = "$(address node4)" ] || dead=node5 survivor=node4
  lab kill $dead
  groundwork remove --host $dead --gone --yes
  workers=("$survivor")
  sent_once "$exactly_once_since"
  groundwork verify
}
