#!/bin/sh
# Starts the broker of this pod. With Kafka 4, the first pods are controllers, too.
set -eu
data=/data/kafka
. /config/volume.sh
. /config/program.sh
[ -d "$home/libs" ] || fail "the image does not contain Kafka: set KAFKA_HOME in it, or use the official one"

id=${POD##*-}
config=/tmp/server.properties
controllers=/config/controllers.properties
listeners=INTERNAL://:$PORT,EXTERNAL://:9094
case $NODE_ADDRESS in *:*) NODE_ADDRESS="[$NODE_ADDRESS]" ;; esac

is_controller() { [ -f $controllers ] && grep -q "[=,]$id@" $controllers; }

# Controllers without data could elect a leader among themselves, and all topics would be lost.
check_other_controllers() {
  others=$(sed -n 's/^controller.quorum.voters=//p' $controllers | tr ',' '\n' | sed "/^$id@/d; s/^[0-9]*@//" | tr '\n' ',')
  [ -n "$others" ] &&
    "$java" -Xmx64m -cp "$home/libs/*" org.apache.kafka.tools.MetadataQuorumCommand \
      --bootstrap-controller "${others%,}" describe --status ||
    fail "the volume of $POD is empty, but the cluster has data, and no other controllers have it: restore the volume"
}

if is_controller; then listeners=$listeners,CONTROLLER://:9093; fi
{
  cat /config/server.properties
  echo "listeners=$listeners"
  echo "advertised.listeners=INTERNAL://$POD.$DOMAIN:$PORT,EXTERNAL://$NODE_ADDRESS:$((FIRST_NODE_PORT + id))"
  if [ -f $controllers ]; then
    cat $controllers
    echo "node.id=$id"
    if is_controller; then echo process.roles=broker,controller; else echo process.roles=broker; fi
  else
    echo "broker.id=$id"
  fi
} >$config

if [ -f $controllers ] && [ ! -f $data/meta.properties ]; then
  if is_controller && [ -f /config/complete ]; then check_other_controllers; fi
  "$java" -Xmx128m -cp "$home/libs/*" kafka.tools.StorageTool format --cluster-id "$(cat /config/cluster-id)" --config $config
fi

if [ -f /config/log4j2.yaml ]; then
  log=-Dlog4j2.configurationFile=/config/log4j2.yaml
else
  log=-Dlog4j.configuration=file:/config/log4j.properties
fi
exec "$java" "-Xms$HEAP" "-Xmx$HEAP" -XX:+UseG1GC -XX:MaxGCPauseMillis=20 -XX:InitiatingHeapOccupancyPercent=35 \
  -XX:+ExplicitGCInvokesConcurrent -XX:+ExitOnOutOfMemoryError -Djava.awt.headless=true "$log" \
  -cp "$home/libs/*" kafka.Kafka $config
