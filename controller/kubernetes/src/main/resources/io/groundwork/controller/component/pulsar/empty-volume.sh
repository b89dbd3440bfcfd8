#!/bin/sh
# Fails if this member of Pulsar's ZooKeeper has no data, unless the others serve without it.
# Members without data could elect a leader among themselves, and Pulsar would lose all topics.
for file in "${dataDir:-/pulsar/data/zookeeper}"/version-2/snapshot.*; do
  [ ! -f "$file" ] || exit 0
done
for pod in $(echo "${ZOOKEEPER_SERVERS-}" | tr , ' '); do
  # nc may close the connection as soon as its input ends.
  case $({ echo srvr && sleep 1; } | nc -w 3 "$pod.$(hostname -d)" "${clientPort:-2181}") in
    *'Mode: leader'* | *'Mode: follower'*) exit 0 ;;
  esac
done
echo "the volume of this pod is empty, but the ensemble has data, and no other member serves it: restore the volume." \
  "To start without the data, delete the ConfigMap pulsar-complete." >&2
exit 1
