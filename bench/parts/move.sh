# shellcheck shell=bash
# A topic of more than 2 GB gets a third replica while a producer writes 2 MB/s to it.
# shellcheck disable=SC2154

move() {
  local throttle=50 megabytes=2100 moved
  new_lab 3
  timed groundwork install -i "$inventory"
  timed kafka_tool kafka-topics --create --topic large --replica-assignment "${kafka_ids[0]}:${kafka_ids[1]}"
  timed clients store large "$megabytes"
  sed 's/^  kafka:$/&\n    topics: {large: {replicas: 3}}/' "$inventory" >"$lab_directory/moved.yaml"
  start_writing large 2000
  timed groundwork install -i "$lab_directory/moved.yaml" --throttle "${throttle}MB/s"
  moved=$millis
  grep 'left to copy' "$log" >&2
  grep -q 'left to copy, about' "$log" || { echo "bench: install has not shown the time left" >&2; exit 1; }
  stop_writing
  timed kafka_tool kafka-topics --describe --topic large
  grep -qE 'Isr: [0-9]+,[0-9]+,[0-9]+' "$log" || { echo "bench: Kafka does not have three replicas in sync" >&2; exit 1; }
  table "$(groundwork --version | head -n 1), Kafka $kafka_version" Time "Against the bytes at $throttle MB/s" 'Messages written meanwhile'
  row 'install copies a partition of 2.1 GB' "$(seconds "$moved")" "$(ratio "$moved" $((1000 * megabytes / throttle))) times as long" "$written, all kept"
}
