# shellcheck shell=bash
# The first installation of Kafka 3 with ZooKeeper, on three hosts whose name server does not answer.
# shellcheck disable=SC2154

zookeeper() {
  local inventory=$lab_directory/hosts-zookeeper.yaml ours
  bare
  # Fills the controller's caches, which stay between installations.
  timed groundwork install -i "$inventory"
  repeated "$runs" bare_without_names groundwork install -i "$inventory"
  ours=$millis
  repeated "$runs" bare_without_names "$here/by-hand" "$inventory"
  table "$(groundwork --version | head -n 1), Kafka $kafka_version with ZooKeeper" Groundwork 'Shell script' 'Ratio (target: at most 1.3)'
  row 'first installation, with a silent name server' "$(seconds "$ours")" "$(seconds "$millis")" "$(fraction "$ours" "$millis")"
}

bare_without_names() {
  bare
  on_all start_silent_name_server
}

# With the lab's empty resolv.conf, a host asks its own port 53. There, a socket takes the questions and never answers.
start_silent_name_server() { on "$1" 'sudo systemd-run --quiet --socket-property=ListenDatagram=127.0.0.1:53 sleep infinity'; }
