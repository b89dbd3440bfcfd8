# shellcheck shell=bash
# Three brokers with two log directories each, and partitions of very different sizes on one of them.
# shellcheck disable=SC2154

disks() {
  local before
  bare 3
  sed -E 's|^(  kafka:)$|\1\n    log_dirs: [/data/1, /data/2]|' "$inventory" >"$lab_directory/disks.yaml"
  timed groundwork install -i "$lab_directory/disks.yaml"
  create_skewed_topics
  before=$(directory_sizes)
  timed groundwork rebalance -i "$lab_directory/disks.yaml" --by bytes --yes
  table "Kafka $kafka_version" 'MB in each log directory' 'largest above smallest'
  row before "$before" ''
  report_directories "after \`rebalance --by bytes\`" "$(directory_sizes)"
}

# Creates ten topics of four partitions on the first broker. Their sizes fall from 40 MB to 4 MB.
create_skewed_topics() {
  local rank
  for rank in {1..10}; do
    timed kafka_tool kafka-topics --create --topic "skewed$rank" --replica-assignment "$(printf '%s,%s,%s,%s' "${kafka_ids[0]}"{,,,})"
    seq -f '%0999g' $((40000 / rank)) | kafka_tool kafka-console-producer --topic "skewed$rank" >"$log"
  done
}

# Asks Kafka, not the tool that is measured, for the megabytes in each log directory. The class is that of kafka-log-dirs.sh.
directory_sizes() {
  kafka_class org.apache.kafka.tools.LogDirsCommand --describe |
    sed 's/"partitions":/\n&/g' |
    LC_ALL=C awk -F'"size":' '/^"partitions":/ { bytes = 0; for (i = 2; i <= NF; i++) bytes += $i; printf "%s%.1f", n++ ? " " : "", bytes / 1e6 }'
}

# report_directories TITLE SIZES: prints the row, and fails unless six directories are within 10 % of each other.
report_directories() {
  local spread
  spread=$(tr ' ' '\n' <<<"$2" | sort -n | LC_ALL=C awk 'NR == 1 { least = $1 } END { if (NR == 6 && least > 0) printf "%.0f", 100 * ($1 / least - 1) }')
  row "$1" "$2" "$spread %"
  [[ -n $spread && $spread -le 10 ]] || { echo "bench: the log directories are not within 10 % of each other: $2" >&2; exit 1; }
}
