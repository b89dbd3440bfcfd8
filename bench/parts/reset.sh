# shellcheck shell=bash
# reset --delete-data with 50 and with 500 partitions, beside systemctl and rm. Each runs once, from the same snapshot.
# shellcheck disable=SC2034,SC2154

reset() {
  local scale titles=() title="\`reset --delete-data\`, beside systemctl and rm" runs=1 check=(on_all has_no_data)
  local -A ours theirs memory
  lab_is_ours=yes
  lab down
  lab up 3
  read_lab
  timed groundwork install -i "$inventory"
  for scale in 1 10; do
    [ "$scale" = 1 ] || boot restore scale-1
    grow_partitions "$scale"
    boot snapshot "scale-$scale"
    by_groundwork "$title" reset -i "$inventory" --delete-data "$lab_name" --yes
    boot restore "scale-$scale"
    by_hand "$title" reset_by_hand
  done
  comparisons "$(groundwork --version | head -n 1), Kafka $kafka_version"
}

# boot COMMAND SNAPSHOT
boot() { lab "$@" && ports_answer 9095 "${addresses[@]}"; }

reset_by_hand() { on_all stop_broker && on_all remove_by_hand; }

stop_broker() { on "$1" 'sudo systemctl disable --now kafka'; }

remove_by_hand() {
  on "$1" "sudo sh -ec 'systemctl disable --now kafka-controller; userdel kafka
    rm -rf /opt/kafka /opt/jdk /etc/kafka* /var/lib/kafka* /var/log/kafka* /etc/systemd/system/kafka*; systemctl daemon-reload'"
}

has_no_data() { on "$1" 'sudo test ! -e /var/lib/kafka/meta.properties -a ! -e /opt/kafka/current'; }
