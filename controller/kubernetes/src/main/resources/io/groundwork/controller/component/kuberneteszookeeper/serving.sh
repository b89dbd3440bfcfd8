#!/bin/sh
# serving.sh [HOST]: succeeds if the member at this host serves clients. Default: the member of this pod.
host=${1:-127.0.0.1}
if command -v nc >/dev/null; then
  reply=$(echo srvr | nc -w 3 "$host" "$CLIENT_PORT")
else
  . /config/program.sh
  reply=$("$java" -cp "$home/lib/*" org.apache.zookeeper.client.FourLetterWordMain "$host" "$CLIENT_PORT" srvr)
fi
case $reply in
  *Mode:*) ;;
  *) exit 1 ;;
esac
