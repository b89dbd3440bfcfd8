# shellcheck shell=bash
# A cluster with TLS that Groundwork installs. The workers run from the broker's tarball, one of them on its host.
# shellcheck disable=SC2034,SC2154

steps=(hosts install renewal login unencrypted upgrade)
workers=(node1 node2)

inventory() {
  sed '/^  kafka:/,$d' "$directory/hosts.yaml"
  connect_settings
  cat <<END
  kafka:
    version: $version
    archive: $archive
    heap: 256m
    properties: {offsets.topic.num.partitions: 1, group.initial.rebalance.delay.ms: 0}
    topics: {shop.public.orders: {partitions: 1}}
    unprotected: [shop.public.orders, __consumer_offsets, groundwork-connect-configs, groundwork-connect-offsets, groundwork-connect-status]
  kafka-controller: {heap: 256m}
  security: {encryption: $encryption, authority: $directory/authority}
hosts:
  node1: {address: $(address node1), roles: [kafka, kafka-controller, kafka-connect], kafka: {id: 0}, kafka-controller: {id: 3000}}
  node2: {address: $(address node2), roles: [kafka-connect]}
END
}

step_hosts() {
  lab up 2 --include postgresql
  start_rows
}

step_install() {
  want encryption=required version=4.3.1 archive="$("$vagrant/tarballs/older" connect 4.3.1)"
  groundwork install --yes
}

# The connectors get new passwords for Kafka, and no worker restarts.
step_renewal() {
  local before login secrets=/etc/kafka-connect/secrets/shop.properties
  before=$(processes kafka-connect "${workers[@]}")
  login=$(lab enter node2 grep ^producer $secrets)
  want renewal=$((renewal + 1))
  groundwork install --yes
  [ "$(lab enter node2 grep ^producer $secrets)" != "$login" ] || fail "the password is the same"
  [ "$(processes kafka-connect "${workers[@]}")" = "$before" ] || fail "a worker has restarted"
}

# During the restarts, the source has its former user and its new password.
step_login() {
  want reader=second heap=400m
  groundwork install --yes
  await_rows
  sql 'select usename from pg_stat_replication' | grep -x second
}

step_unencrypted() {
  want encryption=both
  groundwork install --yes --go-back
  want encryption=none
  groundwork install --yes --go-back
  workers_answer "$version"
}

step_upgrade() {
  want version=4.4.0 archive="$("$vagrant/tarballs/older" worker 4.4.0)"
  groundwork install --yes
  workers_answer 4.4.0
  groundwork plan
}
