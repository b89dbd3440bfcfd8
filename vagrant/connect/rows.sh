# shellcheck shell=bash
# A table on node1 that gets ten rows a second, and two connectors of Debezium that copy it into another table.
# shellcheck disable=SC2154

source_plugin=$("$vagrant/tarballs/artifact" io.debezium:debezium-connector-postgres:3.7.1.Final:tar.gz:plugin)
sink_plugin=$("$vagrant/tarballs/artifact" io.debezium:debezium-connector-jdbc:3.6.0.Final:tar.gz:plugin)
provider_plugin=$("$vagrant/tarballs/artifact" io.strimzi:kafka-env-var-config-provider:1.1.0)

sql() { lab enter node1 runuser -u postgres -- psql -qAt -v ON_ERROR_STOP=1 -c "$1"; }

start_rows() {
  local node
  lab enter node1 bash -eu <<'END'
cd /etc/postgresql/*/main
# The slot of a dead worker is free again when its sender has given up.
printf '%s\n' wal_level=logical "listen_addresses='*'" wal_sender_timeout=15s fsync=off >>postgresql.conf
echo 'host postgres all samenet scram-sha-256' >>pg_hba.conf
systemctl restart 'postgresql@*'
echo 'insert into orders default values \watch 0.1' >/srv/rows.sql
printf '%s\n' '[Service]' User=postgres 'ExecStart=psql -q -o /dev/null -f /srv/rows.sql' Restart=always RestartSec=3 \
  '[Install]' WantedBy=multi-user.target >/etc/systemd/system/rows.service
END
  sql "create table orders (id serial primary key, inserted bigint default extract(epoch from now()));
    create table copies (id int, inserted bigint, kafka_offset bigint, arrived bigint default extract(epoch from now()));
    create publication shop for table orders;
    create role first login replication password 'secret-of-first';
    create role second login replication password 'secret-of-second';
    create role copier login password 'secret-of-copier';
    grant all on orders, copies to public"
  lab enter node1 systemctl -q enable --now rows
  for node in "${workers[@]}"; do
    printf '%s\n' '[Service]' Environment=COPIER=secret-of-copier |
      lab enter "$node" install -D -m 0644 /dev/stdin /etc/systemd/system/kafka-connect.service.d/copier.conf
  done
  want heap=384m reader=first renewal=1 exactly_once=disabled
}

# Prints the block of the workers. The sink gets its password from a configuration provider in a plug-in.
connect_settings() {
  cat <<END
  kafka-connect:
    heap: $heap
    jvm_options: [-XX:TieredStopAtLevel=1]
    properties:
      plugin.discovery: service_load
      exactly.once.source.support: $exactly_once
      config.providers: variable
      config.providers.variable.class: io.strimzi.kafka.EnvVarConfigProvider
    plugins:
      postgres: {archive: $source_plugin}
      jdbc: {archive: $sink_plugin}
      variables: {archive: $provider_plugin}
    connectors:
      shop:
        class: io.debezium.connector.postgresql.PostgresConnector
        renewal: $renewal
        topics: {shop.*: [create, write]}
        properties:
          database.hostname: $(address node1)
          database.dbname: postgres
          database.user: $reader
          database.password: secret-of-$reader
          plugin.name: pgoutput
          publication.name: shop
          table.include.list: public.orders
          slot.retry.delay.ms: 2000
          slot.max.retries: 30
          status.update.interval.ms: 3000
          topic.prefix: shop
          transforms: row
          transforms.row.type: io.debezium.transforms.ExtractNewRecordState
      copy:
        class: io.debezium.connector.jdbc.JdbcSinkConnector
        renewal: $renewal
        topics: {shop.*: [read]}
        properties:
          topics: shop.public.orders
          connection.url: jdbc:postgresql://$(address node1)/postgres
          connection.username: copier
          connection.password: "\$\${variable:COPIER}"
          collection.name.format: copies
          consumer.override.isolation.level: read_committed
          consumer.override.session.timeout.ms: 10000
          transforms: offset
          transforms.offset.type: org.apache.kafka.connect.transforms.InsertField\$Value
          transforms.offset.offset.field: kafka_offset
END
}

# Waits until all rows that exist now have been copied.
await_rows() {
  local newest missing limit=$((SECONDS + 120))
  newest=$(sql 'select max(id) from orders')
  while :; do
    missing=$(sql "select count(*) from (select id from orders where id <= $newest except select id from copies) as missing")
    [ "$missing" -gt 0 ] || return 0
    [ "$SECONDS" -lt "$limit" ] || fail "$missing of $newest rows have not arrived"
    sleep 1
  done
}

# slowest_row SINCE: the seconds from its insertion to its first copy.
slowest_row() { sql "select min(arrived - inserted) from copies where inserted >= $1 group by id order by 1 desc limit 1"; }

# sent_once SINCE: no row may be in Kafka twice. The sink may repeat a message, so only different offsets count.
sent_once() {
  local repeated
  await_rows
  repeated=$(sql "select id from copies where inserted >= $1 group by id having count(distinct kafka_offset) <> 1" | wc -l)
  [ "$repeated" -eq 0 ] || fail "$repeated rows are in Kafka more than once"
}
