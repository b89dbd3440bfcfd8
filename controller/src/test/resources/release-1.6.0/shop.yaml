cluster: shop
ssh:
  user: vagrant
  key: /var/lib/groundwork-lab/shop/id_ed25519
  host_keys: strict
  known_hosts: /var/lib/groundwork-lab/shop/known_hosts
components:
  jdk:
    archive: /var/tmp/shop/dist/jdk-17.0.21.1.tar.gz
  security:
    encryption: required
    mechanisms: [SCRAM-SHA-512, SCRAM-SHA-256, PLAIN]
    authority: authority
    users: {billing: {password: given-password, topics: {rows: [read]}}, orders: {topics: {rows: [read, write]}, cluster: [describe]}}
  kafka:
    jvm_options: [-XX:TieredStopAtLevel=1]
    topics: {rows: {partitions: 1}}
    version: 4.4.0
    archive: /var/tmp/shop/dist/kafka_2.13-4.4.0.tgz
    heap: 512m
    bind: all
    logging: {levels: {kafka.log: warn}, size: 20m, keep: 3, gc: true}
    properties: {num.io.threads: 4, offsets.topic.num.partitions: 3, broker.heartbeat.interval.ms: 1000, broker.session.timeout.ms: 5000}
  kafka-controller:
    heap: 256m
hosts:
  node1: {address: 10.77.0.11, roles: [kafka, kafka-controller], kafka: {id: 0}, kafka-controller: {id: 3000}}
