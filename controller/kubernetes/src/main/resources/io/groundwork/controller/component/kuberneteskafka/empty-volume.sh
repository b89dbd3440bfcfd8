
# A broker that starts empty must not become a leader: the other brokers would truncate their replicas to match.
if [ -f /config/complete ] && [ ! -f "$data/meta.properties" ]; then
  . /config/program.sh
  partitions=$(LOG_DIR=/tmp KAFKA_HEAP_OPTS=-Xmx128m "$home/bin/kafka-topics.sh" \
    --bootstrap-server "$DOMAIN:$PORT" --describe 2>/tmp/describe.log) ||
    fail "the volume of $POD is empty, but the cluster has data, and no other broker answers: restore the volume"
  tab=$(printf '\t')
  listed="([0-9]+,)*${POD##*-}(,|$tab|\$)"
  needed=''
  # The cluster counts on it as an in-sync replica, or as the next leader of a partition that has none.
  for topic in $(echo "$partitions" | grep -E "${tab}Isr: $listed|${tab}Leader: (none|-1)$tab.*Elr: $listed" |
    sed "s/^.*Topic: \([^$tab]*\).*/\1/" | sort -u); do
    grep -qsxF -e "$topic" /data/lose || needed="$needed $topic"
  done
  [ -z "$needed" ] ||
    fail "the volume of $POD is empty, but the cluster counts on its data of$needed: restore the volume;" \
      "to give these topics up, write one on each line of the file 'lose' in the volume"
  rm -f /data/lose
fi
