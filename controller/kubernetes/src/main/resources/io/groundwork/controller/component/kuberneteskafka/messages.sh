#!/bin/sh
# messages.sh BROKERS: sends messages through each of the brokers 0, 1, ... from within the cluster, and reads them back.
set -eu
. /config/program.sh
brokers=$1 sent=$(($1 * 20)) topic=groundwork-inside-$$
export LOG_DIR=/tmp KAFKA_HEAP_OPTS=-Xmx128m

tool() {
  program=$1
  shift
  "$home/bin/$program" --bootstrap-server "$DOMAIN:$PORT" --topic "$topic" "$@" 2>>"/tmp/$topic"
}

finish() {
  result=$?
  tool kafka-topics.sh --delete --if-exists >/dev/null || true
  [ $result = 0 ] || tail -n 5 "/tmp/$topic" >&2
  rm -f "/tmp/$topic"
}
trap finish EXIT

# One partition on each broker; the keys spread the messages over all of them.
assignment=0 keys='' i=1
while [ $i -lt "$brokers" ]; do
  assignment=$assignment,$i
  i=$((i + 1))
done
while [ $i -lt $((brokers + sent)) ]; do
  keys="$keys$i:message
"
  i=$((i + 1))
done
tool kafka-topics.sh --create --replica-assignment "$assignment" --config min.insync.replicas=1 >/dev/null
printf %s "$keys" |
  tool kafka-console-producer.sh --property parse.key=true --property key.separator=: >/dev/null
# The time includes joining a group; the first one of a cluster waits for the topic of offsets.
used=$(tool kafka-console-consumer.sh --from-beginning --max-messages $sent --timeout-ms 120000 \
  --property print.partition=true --property print.value=false | grep ^Partition: | sort -u | wc -l)
[ "$used" = "$brokers" ] || {
  echo "messages came back from $used of $brokers brokers" >&2
  exit 1
}
echo "$sent messages sent through $brokers brokers and read back"
