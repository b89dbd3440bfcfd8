# shellcheck shell=bash
# What the layouts share. It runs on a host, where n is the host's number and addresses has those of all three.
# A layout sets kafka_version and kafka_home, and defines set_up and start.
# shellcheck disable=SC2034,SC2154

files=/srv/handmade
address=${addresses[n - 1]}
# The quick compiler only, as for the lab's other services.
quick=-XX:TieredStopAtLevel=1

# unpack NAME DIRECTORY
unpack() {
  mkdir -p "$2"
  tar -xzf "$files/$1.tgz" -C "$2" --strip-components=1
}

install_java() {
  unpack jdk /usr/lib/jvm/java-17
  ln -s /usr/lib/jvm/java-17/bin/java /usr/bin/java
}

# all SUFFIX: the three addresses, each with the suffix, separated by commas.
all() { echo "${addresses[0]}$1,${addresses[1]}$1,${addresses[2]}$1"; }

# ensemble DATA_DIRECTORY: the lines that every member of ZooKeeper has.
ensemble() {
  printf '%s\n' "dataDir=$1" clientPort=2181 initLimit=10 syncLimit=5
  for i in 1 2 3; do echo "server.$i=${addresses[i - 1]}:2888:3888"; done
}

# broker [REPLICAS]: the lines that every broker has, with this many replicas for the internal topics.
broker() {
  printf '%s\n' num.network.threads=3 num.io.threads=4 log.retention.hours=72 offsets.topic.num.partitions=3 \
    "offsets.topic.replication.factor=${1:-3}" "transaction.state.log.replication.factor=${1:-3}" \
    transaction.state.log.min.isr=1 group.initial.rebalance.delay.ms=0
}

# Waits up to two minutes for a port of this host.
await_port() {
  timeout 120 bash -c "until : </dev/tcp/$address/$1; do sleep 0.3; done" 2>/dev/null ||
    { echo "node$n: nothing listens on port $1. See its journal and the logs of the layout." >&2 && return 1; }
}

await_broker() { await_port 9092; }

# tool NAME ARGUMENTS…
tool() { KAFKA_JVM_PERFORMANCE_OPTS="$quick -XX:+UseSerialGC" "$kafka_home/bin/kafka-$1.sh" "${@:2}"; }

# Creates the topic 'orders' with 100 messages, which the group 'billing' has read.
fill() {
  local client=$files/client.properties try
  # A broker opens its port before the others know it.
  for try in 1 2 3 4 5 last; do
    ! tool topics --bootstrap-server "$address:9092" --command-config "$client" --create --topic orders \
      --partitions 3 --replication-factor 3 --config retention.ms=1209600000 --config min.insync.replicas=2 >&2 || break
    [ "$try" != last ] || return 1
  done
  seq 100 | tool console-producer "$(broker_option)" "$address:9092" --producer.config "$client" --topic orders \
    --request-required-acks all >/dev/null
  # Kafka 4 prints a notice among the messages.
  [ "$(tool console-consumer --bootstrap-server "$address:9092" --consumer.config "$client" --topic orders --group billing \
    --from-beginning --max-messages 100 --timeout-ms 60000 | grep -c '^[0-9]')" -eq 100 ]
}

broker_option() { if [[ $kafka_version == 2.4.* ]]; then echo --broker-list; else echo --bootstrap-server; fi; }

# enable UNIT…: starts them in this order, now and at boot.
enable() {
  systemctl daemon-reload
  for unit; do systemctl -q enable --now "$unit"; done
}
