# Three machines, each with a Kafka broker and a controller.
# Put Apache's .sha512 files next to the archives, or set sha512 for each archive.
cluster: lab

ssh:
  user: vagrant
  key: ~/.ssh/id_ed25519

components:
  jdk:
    archive: /srv/dist/jdk-25.tar.gz
  kafka:
    version: 4.4.0
    archive: https://archive.apache.org/dist/kafka/4.4.0/kafka_2.13-4.4.0.tgz
    heap: 512m
    properties:
      num.partitions: 3
  kafka-controller:
    heap: 256m
  security:
    users:
      admin: {administrator: true}
      # For standby.yaml.
      mirror: {topics: {orders: [read, describe_configs], audit-*: [read, describe_configs]}, groups: [orders-*]}

hosts:
  node1: {address: 10.77.0.11, roles: [kafka, kafka-controller], kafka: {id: 0}, kafka-controller: {id: 3000}}
  node2: {address: 10.77.0.12, roles: [kafka, kafka-controller], kafka: {id: 1}, kafka-controller: {id: 3001}}
  node3: {address: 10.77.0.13, roles: [kafka, kafka-controller], kafka: {id: 2}, kafka-controller: {id: 3002}}
