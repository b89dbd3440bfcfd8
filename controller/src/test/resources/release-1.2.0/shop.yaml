cluster: shop
ssh:
  user: vagrant
  key: /var/lib/groundwork-lab/gwjob/id_ed25519
  host_keys: strict
  known_hosts: /var/lib/groundwork-lab/gwjob/known_hosts
components:
  jdk:
    archive: /srv/dist/jdk-17.0.15.tar.gz
    sha512: a0d87d7af570a7f28ac8261e35bb10b9111406638a8870bd0b41ab276ae6fb53469aada5d1ae638a68b7b6727311bf497dd5d94cb6fba944fd3334f3f66a0562
  security:
    encryption: required
    authority: authority
    users: {orders: {topics: {rows: [read, write]}}}
  kafka-connect:
    version: 4.3.1
    archive: /var/lib/groundwork-lab/gwjob/kafka_2.13-4.3.1.tgz
    heap: 256m
    jvm_options: [-XX:TieredStopAtLevel=1]
    properties: {plugin.discovery: service_load}
    connectors:
      sink:
        class: FileStreamSink
        topics: {rows: [read]}
        properties: {topics: rows, file: /var/lib/kafka-connect/rows, api.key: hunter2}
  kafka:
    jvm_options: [-XX:TieredStopAtLevel=1]
    topics: {rows: {partitions: 1}}
    version: 4.4.0
    archive: /srv/dist/kafka_2.13-4.4.0.tgz
    sha512: 692301567ec1bf3b754636820eda19bb9e8e682eb1b28e663236616a1a091183ae749a86deb474b0c1805c20068f3b145bf2b505809ebc6f1f7e82e41d687a6d
    heap: 512m
    properties: {num.io.threads: 4, offsets.topic.num.partitions: 3, broker.heartbeat.interval.ms: 1000, broker.session.timeout.ms: 5000}
  kafka-controller:
    heap: 256m
hosts:
  node1: {address: 10.77.0.11, roles: [kafka, kafka-controller, kafka-connect], kafka: {id: 0}, kafka-controller: {id: 3000}}
