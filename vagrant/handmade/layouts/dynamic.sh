# shellcheck shell=bash
# Kafka 4 with separate controllers and a dynamic quorum. Their listener is called CTRL and needs TLS. The voters are known by DNS names,
# and the certificate has only those. The brokers' files have a min.insync.replicas that the cluster's stored value overrides.
# shellcheck disable=SC2034,SC2154
kafka_version=4.4.0 kafka_home=/opt/apache-kafka
store_password=handmade-store-secret

# Runs on the lab's machine. All members share one key, whose certificate is also what they trust.
before_set_up() {
  local store=(-storepass "$store_password" -alias quorum)
  {
    keytool -genkeypair "${store[@]}" -keystore "$files/key.p12" -keyalg EC -dname CN=quorum -validity 800 \
      -ext san=dns:vote1.site.test,dns:vote2.site.test,dns:vote3.site.test
    keytool -exportcert "${store[@]}" -keystore "$files/key.p12" -rfc -file "$files/trusted.pem"
  } 2>"$files/keytool.log" || { cat "$files/keytool.log" >&2 && return 1; }
}

# service NAME FORMAT_OPTION…: its directories, files and unit. Its own properties come from the standard input.
service() {
  mkdir -p "/data/$1" "/var/log/$1"
  cat - >"/etc/apache-kafka/$1.properties"
  cat >>"/etc/apache-kafka/$1.properties" <<END
controller.quorum.bootstrap.servers=vote1.site.test:9093,vote2.site.test:9093,vote3.site.test:9093
controller.listener.names=CTRL
listener.security.protocol.map=CTRL:SSL,PLAINTEXT:PLAINTEXT
ssl.keystore.location=/etc/apache-kafka/key.p12
ssl.keystore.password=$store_password
ssl.truststore.type=PEM
ssl.truststore.location=/etc/apache-kafka/trusted.pem
log.dirs=/data/$1
END
  tool storage format -t aGFuZG1hZGUtY2x1c3Rlcg -c "/etc/apache-kafka/$1.properties" "${@:2}" >/dev/null
  chown -R kafka: /etc/apache-kafka "/data/$1" "/var/log/$1"
  cat >"/etc/systemd/system/apache-$1.service" <<END
[Unit]
After=network.target

[Service]
User=kafka
Environment=KAFKA_HEAP_OPTS=-Xmx384m LOG_DIR=/var/log/$1 KAFKA_OPTS=$quick
ExecStart=$kafka_home/bin/kafka-server-start.sh /etc/apache-kafka/$1.properties

[Install]
WantedBy=multi-user.target
END
}

set_up() {
  local voters=() i
  for i in 1 2 3; do
    echo "${addresses[i - 1]} vote$i.site.test" >>/etc/hosts
    voters+=("10$i@vote$i.site.test:9093:$(printf 'handmade-voter-%s' "$i" | base64 | tr -d =)")
  done
  useradd -r -s /usr/sbin/nologin kafka
  unpack kafka $kafka_home
  install -D -m 0640 -t /etc/apache-kafka "$files/key.p12" "$files/trusted.pem"
  printf '%s\n' process.roles=controller "node.id=10$n" listeners=CTRL://:9093 "advertised.listeners=CTRL://vote$n.site.test:9093" |
    service controller --initial-controllers "$(IFS=, && echo "${voters[*]}")"
  printf '%s\n' process.roles=broker "node.id=$n" "listeners=PLAINTEXT://$address:9092" min.insync.replicas=2 "$(broker)" | service broker
}

start() { enable apache-controller apache-broker; }
