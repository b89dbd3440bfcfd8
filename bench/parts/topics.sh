# shellcheck shell=bash
# plan for a cluster with 2,000 topics, which its inventory lists, beside plan for the same cluster without topics.
# shellcheck disable=SC2154

topics() {
  local many=$lab_directory/topics.yaml none memory created
  bare
  # The lab's small heap does not hold 2,000 replicas.
  sed -i -E '/^  kafka:$/,/^    heap:/s/^    heap: .*/    heap: 1g/' "$inventory"
  timed groundwork install -i "$inventory"
  plan_time "$inventory"
  none=$millis
  memory=$(plan_memory "$inventory")

  with_topics 2000 <"$inventory" >"$many"
  timed groundwork install -i "$many"
  created=$(seconds "$millis")
  require_topics 2000
  plan_time "$many"

  table "$(groundwork --version | head -n 1), Kafka $kafka_version" 'No topics' '2,000 topics' Target
  row 'plan without changes' "$(seconds "$none")" "$(seconds "$millis"), $(ratio "$millis" "$none") times as long" 'at most 2 times'
  row 'its memory on your machine' "$memory" "$(plan_memory "$many")" 'at most 512 MB'
  row 'install that creates them' – "$created" –
}

# with_topics N: copies an inventory, and adds N topics to Kafka's block.
with_topics() {
  awk -v count="$1" '{ print } /^  kafka:$/ {
    print "    topics:"
    for (i = 1; i <= count; i++) printf "      bench-%04d: {partitions: 1, replicas: 3, min_in_sync: 2, retention: 3d}\n", i
  }'
}

# Asks Kafka, not the tool that is measured, whether the topics exist as listed.
require_topics() {
  timed kafka_tool kafka-topics --describe
  [ "$(grep -cE '^Topic: bench-.*ReplicationFactor: 3.*retention.ms=259200000' "$log")" -eq "$1" ] ||
    { echo "bench: Kafka does not have $1 topics with three replicas and their retention" >&2; exit 1; }
}

# plan_time INVENTORY: sets millis. plan must find nothing to change.
plan_time() {
  timed groundwork plan -i "$1"
  repeated $((3 * runs)) true groundwork plan -i "$1"
}

# plan_memory INVENTORY: prints the peak resident memory of plan, with the launcher's own limits.
plan_memory() {
  with_usage "$root/groundwork" plan -i "$1"
  echo "$megabytes MB"
}
