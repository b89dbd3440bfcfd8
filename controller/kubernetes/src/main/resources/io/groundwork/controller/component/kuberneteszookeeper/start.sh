#!/bin/sh
# Starts the member of this pod. The first pod, zookeeper-0, is member 1.
set -eu
data=/data/zookeeper
. /config/volume.sh
. /config/program.sh
[ -d "$home/lib" ] || fail "the image does not contain ZooKeeper: set ZOOKEEPER_HOME in it, or use the official one"

id=$((${POD##*-} + 1))
members=/config/members.cfg
[ "$id" -le "$(sed -n 's/^# Members: //p' $members)" ] || fail "$POD is no member: their number cannot be changed"
if [ ! -f "$data/myid" ]; then
  # Members without data could elect a leader among themselves, and all data would be lost.
  if [ -f /config/complete ]; then
    served=''
    for other in $(sed -n "/^server\.$id=/d; s/^server\.[0-9]*=\([^:]*\):.*/\1/p" $members); do
      sh /config/serving.sh "$other" && served=$other
    done
    [ -n "$served" ] ||
      fail "the volume of $POD is empty, but the ensemble has data, and no other member serves it: restore the volume"
  fi
  echo "$id" >"$data/myid"
fi
[ "$(cat "$data/myid")" = "$id" ] || fail "the volume has the data of member $(cat "$data/myid"), but this is member $id"

cat /config/zoo.cfg $members >/tmp/zoo.cfg
if [ -f /config/logback.xml ]; then
  log=-Dlogback.configurationFile=/config/logback.xml
else
  log=-Dlog4j.configuration=file:/config/log4j.properties
fi
exec "$java" "-Xms$HEAP" "-Xmx$HEAP" -XX:+ExitOnOutOfMemoryError -Djava.awt.headless=true "$log" \
  -cp "$home/lib/*" org.apache.zookeeper.server.quorum.QuorumPeerMain /tmp/zoo.cfg
