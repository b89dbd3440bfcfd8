# shellcheck shell=bash
# What a producer feels while an emptied broker copies more than 2 GB over lines of limited bandwidth.
# THROTTLES lists the rates to measure, in MB/s; 'none' is a rebuild without the option.
# shellcheck disable=SC2154

rebuild() {
  local line=48 produced=16 stored=1400 throttle
  new_lab 3
  timed groundwork install -i "$inventory"
  table "$(groundwork --version | head -n 1), Kafka $kafka_version" 'Quiet 99th percentile' 'During the copy' 'Ratio (target: at most 2)' \
    'Median during the copy' Copy "Against the throttle's time (target: at most 1.3)"
  for throttle in ${THROTTLES:-none 36}; do rebuild_beside_producer "$throttle"; done
}

# rebuild_beside_producer THROTTLE: prints a row.
rebuild_beside_producer() {
  local topic=orders-$1 option=() against=– results quiet median during copy_millis megabytes
  [ "$1" = none ] || option=(--throttle "$1MB/s")
  timed kafka_tool kafka-topics --create --topic "$topic" --partitions 6 --replication-factor 3
  timed clients store "$topic" "$stored"
  sync
  on_all limit_line
  exec {results}< <(client_program CopyLatency "$topic" "$produced")
  read -r -u "$results" quiet
  on 1 "sudo sh -c 'systemctl stop kafka && find /var/lib/kafka -mindepth 1 -delete'"
  timed groundwork rebuild --host "${names[1]}" -i "$inventory" --yes "${option[@]}"
  read -r -u "$results" median during copy_millis megabytes
  exec {results}<&-
  megabytes=$((megabytes + stored))
  # New messages use up the throttle, too.
  [ "$1" = none ] || against=$(fraction "$copy_millis" $((1000 * megabytes / ($1 - produced))))
  row "\`rebuild${option[*]:+ ${option[*]}}\`" "$((quiet / 1000)) ms" "$((during / 1000)) ms" "$(ratio "$during" "$quiet")" \
    "$((median / 1000)) ms" "$(ratio "$megabytes" 1000) GB in $(seconds "$copy_millis")" "$against"
  on_all free_line
  timed kafka_tool kafka-topics --delete --topic "$topic"
}

# on_line INDEX VERB [QDISC…]: runs 'tc qdisc' at both ends of a host's line.
on_line() {
  tc qdisc "$2" dev "vb-$lab_name-${names[$1]}" root "${@:3}"
  on "$1" "sudo tc qdisc $2 dev host0 root ${*:3}"
}

limit_line() { on_line "$1" add tbf rate "${line}mbps" burst 128kb latency 10ms; }

free_line() { on_line "$1" delete; }
