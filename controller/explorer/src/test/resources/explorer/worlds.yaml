# The clusters from which a sequence starts. A world is a list of installs, and each install adds these parts to the inventory.
worlds:
  kafka-4: [[base, brokers, kraft]]
  kafka-4-tls: [[base, brokers, kraft, tls]]
  zookeeper: [[base, brokers, zookeeper]]
  zookeeper-tls: [[base, brokers, zookeeper, tls]]
  migration: [[base, brokers, zookeeper], [migrating]]
  migration-tls: [[base, brokers, zookeeper, tls], [migrating]]
  standby: [[base, brokers, kraft, standby]]
  standby-tls: [[base, brokers, kraft, tls, standby, sink-acls]]
  adopted-zookeeper: [[base, brokers, zookeeper, adopted, tutorial]]
  adopted-kraft: [[base, brokers, kraft, adopted, controllers]]
  behind: [[base, brokers, kraft, behind]]
  behind-tls: [[base, brokers, kraft, tls, behind]]

# The worlds that begin one release behind, and the steps with which each of their sequences ends.
behind: [behind, behind-tls]
future:
  - {kind: upgrade, edits: {kafka/version: <kafka-4-version>, kafka/archive: <kafka-4>}, run: install}
  - {kind: raise the features, edits: {kafka/features: <kafka-4-release>}, run: install}
  - {kind: boot all hosts, run: reboot --boot-timeout 2m}

# The layouts of vagrant/handmade that the first install takes over.
layouts:
  adopted-zookeeper: tutorial
  adopted-kraft: controllers

# Edits, written as in steps.yaml.
parts:
  base:
    /cluster: prod
    /ssh: {user: vagrant, key: <lab>/id_ed25519, known_hosts: <lab>/known_hosts}
    jdk: {archive: <jdk>}
    security: {encryption: none}
    kafka:
      version: <kafka-4-version>
      archive: <kafka-4>
      heap: 384m
      properties:
        num.io.threads: 4
        offsets.topic.num.partitions: 3
        transaction.state.log.num.partitions: 1
        auto.create.topics.enable: false
        log.retention.check.interval.ms: 5000
  brokers:
    # The load writes to orders. archive has only messages that are two days old.
    kafka/topics:
      orders: {partitions: 3, replicas: 3, min_in_sync: 2, retention: 7d}
      archive: {partitions: 3, replicas: 3, min_in_sync: 2, retention: 7d}
    /hosts:
      node1: {address: <node1>, kafka: {id: 0}}
      node2: {address: <node2>, kafka: {id: 1}}
      node3: {address: <node3>, kafka: {id: 2}}
  kraft:
    kafka/properties/broker.heartbeat.interval.ms: 1000
    kafka/properties/broker.session.timeout.ms: 5000
    kafka-controller: {heap: 256m}
    /hosts/node1/roles: [kafka, kafka-controller]
    /hosts/node2/roles: [kafka, kafka-controller]
    /hosts/node3/roles: [kafka, kafka-controller]
    /hosts/node1/kafka-controller/id: 3000
    /hosts/node2/kafka-controller/id: 3001
    /hosts/node3/kafka-controller/id: 3002
  zookeeper:
    kafka/version: <kafka-3-version>
    kafka/archive: <kafka-3>
    kafka/metadata: zookeeper
    kafka/properties/zookeeper.session.timeout.ms: 9000
    zookeeper: {version: <zookeeper-version>, archive: <zookeeper>, heap: 256m}
    /hosts/node1/roles: [zookeeper, kafka]
    /hosts/node2/roles: [zookeeper, kafka]
    /hosts/node3/roles: [zookeeper, kafka]
    /hosts/node1/zookeeper/id: 1
    /hosts/node2/zookeeper/id: 2
    /hosts/node3/zookeeper/id: 3
  # The fourth host can leave at once, or lose one of its roles.
  behind:
    kafka/version: 4.3.1
    kafka/archive: "<kafka:4.3.1>"
    /hosts/node4: {address: <node4>, roles: [kafka, kafka-controller], kafka: {id: 4}, kafka-controller: {id: 3003}}
  migrating:
    kafka/metadata: migrating
    kafka-controller: {heap: 256m}
    /hosts/node1/roles: [zookeeper, kafka, kafka-controller]
    /hosts/node2/roles: [zookeeper, kafka, kafka-controller]
    /hosts/node3/roles: [zookeeper, kafka, kafka-controller]
    /hosts/node1/kafka-controller/id: 3000
    /hosts/node2/kafka-controller/id: 3001
    /hosts/node3/kafka-controller/id: 3002
  tls:
    security:
      encryption: required
      authority: authority
      users:
        # The load and the checks log in as explorer, so no step edits this user.
        explorer: {administrator: true, password: password-of-the-explorer}
        shop: {topics: {orders: [read, write]}, groups: [shop-*]}
        audit: {login: certificate, administrator: true}
  standby:
    /hosts/node1/roles: [kafka, kafka-controller, kafka-connect]
    kafka-connect:
      version: 4.3.1
      archive: <connect:4.3.1>
      heap: 384m
      jvm_options: ["-XX:TieredStopAtLevel=1"]
      properties: {plugin.discovery: service_load}
      mirrors:
        east: {from: {inventory: source.yaml}, topics: [books, loans], max_lag: 30m}
      connectors:
        sink:
          class: FileStreamSink
          properties:
            topics: orders
            file: /var/lib/kafka-connect/orders
            key.converter: org.apache.kafka.connect.storage.StringConverter
            value.converter: org.apache.kafka.connect.storage.StringConverter
  sink-acls:
    kafka-connect/connectors/sink/topics: {orders: [read]}
  adopted:
    kafka/adopted: true
    kafka/version: <kafka-3-version>
    kafka/archive: <kafka-3>
    /hosts/node1/kafka/id: 1
    /hosts/node2/kafka/id: 2
    /hosts/node3/kafka/id: 3
  tutorial:
    kafka/chroot: /
    kafka/log_dirs: [/home/kafka/logs]
    zookeeper: {adopted: true, version: 3.8.4, archive: <kafka-3>, heap: 256m, data_dir: /home/kafka/zookeeper}
  # The login is a property and not the layout's JAAS file, which a wiped host would lack.
  controllers:
    kafka/metadata: kraft
    kafka/log_dirs: [/var/lib/kafka/data]
    kafka/properties/listeners: "PLAINTEXT://{address}:9092"
    kafka/properties/controller.listener.names: QUORUM
    kafka/properties/listener.security.protocol.map: "QUORUM:SASL_PLAINTEXT,PLAINTEXT:PLAINTEXT"
    kafka/properties/sasl.enabled.mechanisms: PLAIN
    kafka/properties/sasl.mechanism.controller.protocol: PLAIN
    kafka/properties/listener.name.quorum.plain.sasl.jaas.config: >-
      org.apache.kafka.common.security.plain.PlainLoginModule required username="member" password="handmade-member-secret";
    kafka-controller/data_dir: /var/lib/controller/data
    kafka-controller/properties:
      listeners: "QUORUM://:9093"
      controller.listener.names: QUORUM
      listener.security.protocol.map: "QUORUM:SASL_PLAINTEXT,PLAINTEXT:PLAINTEXT"
      sasl.enabled.mechanisms: PLAIN
      sasl.mechanism.controller.protocol: PLAIN
      listener.name.quorum.plain.sasl.jaas.config: >-
        org.apache.kafka.common.security.plain.PlainLoginModule required username="member" password="handmade-member-secret"
        user_member="handmade-member-secret";
    /hosts/node1/kafka-controller/id: 9991
    /hosts/node2/kafka-controller/id: 9992
    /hosts/node3/kafka-controller/id: 9993
  # The cluster that a standby copies. No step changes it.
  source:
    /cluster: east
    kafka/topics: {books: {partitions: 3}, loans: {partitions: 3}}
    kafka-controller: {heap: 256m}
    /hosts:
      node5: {address: <node5>, roles: [kafka, kafka-controller], kafka: {id: 0}, kafka-controller: {id: 3000}}
