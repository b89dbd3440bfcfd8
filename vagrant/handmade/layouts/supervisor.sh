# shellcheck shell=bash
# Debian's Supervisor restarts both services. On node1 each has a file, and a script that does not exec starts the broker. On node2 they
# share a file and a group with another program. On node3 runit has the broker. An init script without a header calls supervisorctl.
# Everything is in a closed home directory, with passwords that only their directories protect, and a backup among ZooKeeper's data.
# shellcheck disable=SC2034,SC2154
kafka_version=3.9.2 kafka_home=/srv/queue/kafka
packages=(supervisor runit python3{,-minimal,-pkg-resources} python3.11{,-minimal} libpython3.11-{minimal,stdlib})

# program NAME COMMAND
program() {
  printf '%s\n' "[program:$1]" "command=$2" user=ops autostart=true autorestart=true stopwaitsecs=60 redirect_stderr=true \
    "environment=KAFKA_HEAP_OPTS=\"-Xmx384m\",KAFKA_OPTS=\"$quick\"" ''
}

install_files() {
  local data=/srv/queue/data
  useradd -d /srv/queue -s /bin/bash ops
  unpack kafka $kafka_home
  mkdir -p $data/{kafka,zookeeper}
  echo "$n" >$data/zookeeper/myid
  { ensemble $data/zookeeper && echo admin.enableServer=false; } >$kafka_home/config/zookeeper.properties
  cat >$kafka_home/config/server.properties <<END
broker.id=$n
listeners=PLAINTEXT://$address:9092
log.dirs=$data/kafka
zookeeper.connect=$(all :2181)
$(broker)
END
  printf '#!/bin/sh\n%s\nexit 1\n' "$1" >/srv/queue/start-broker
  chmod 0755 /srv/queue/start-broker
  chown -R ops: /srv/queue
  install -d -m 0750 -o ops -g ops /srv/queue /etc/kafka
  install -d -m 0755 /etc/kafka/secrets
  install -d -m 0700 $data/zookeeper/backup
  echo password=handmade | tee /srv/queue/admin.properties /etc/kafka/secrets/jaas.conf >$data/zookeeper/backup/dump
}

set_up() {
  local conf=/etc/supervisor/conf.d package
  local broker="$kafka_home/bin/kafka-server-start.sh $kafka_home/config/server.properties"
  umask 022
  install_files "$broker"
  for package in "$files"/packages/*python*.deb; do dpkg -x "$package" /; done
  dpkg --force-depends -i "$files"/packages/supervisor_*.deb >&2
  # The package starts it, and it must not read half of the programs.
  systemctl stop supervisor
  program zookeeper "$kafka_home/bin/zookeeper-server-start.sh $kafka_home/config/zookeeper.properties" >$conf/zookeeper.conf
  case $n in
    1) program kafka /srv/queue/start-broker >$conf/kafka.conf ;;
    2)
      mv $conf/{zookeeper,queue}.conf
      { program kafka "$broker" && program report 'sleep infinity' && printf '[group:queue]\nprograms=zookeeper,kafka,report\n'; } >>$conf/queue.conf
      ;;
    3)
      dpkg -x "$files"/packages/runit_*.deb /opt/runit
      mkdir -p /etc/sv/broker
      printf '#!/bin/sh\nexec setpriv --reuid ops --regid ops --init-groups env KAFKA_HEAP_OPTS=-Xmx384m KAFKA_OPTS=%s %s\n' "$quick" "$broker" \
        >/etc/sv/broker/run
      chmod 0755 /etc/sv/broker/run
      printf '[Service]\nExecStart=/opt/runit/usr/bin/runsv /etc/sv/broker\n[Install]\nWantedBy=multi-user.target\n' >/etc/systemd/system/runit.service
      ;;
  esac
  # shellcheck disable=SC2016
  printf '#!/bin/sh\nexec supervisorctl "$1" kafka\n' >/etc/init.d/kafka
  chmod 0755 /etc/init.d/kafka
}

start() {
  enable supervisor
  [ "$n" != 3 ] || enable runit
}
