# The settings for topics and quotas that version 1.1.0 introduced, in the spellings that it read.
cluster: lab

components:
  jdk: {archive: /srv/dist/jdk-17.tar.gz}
  kafka:
    version: 4.4.0
    archive: /srv/dist/kafka_2.13-4.4.0.tgz
    topics:
      orders: {partitions: 12, replicas: 3, min_in_sync: 2, retention: 7d}
      customers: {cleanup: "compact, delete", retention: forever, properties: {max.message.bytes: 2097152}}
      clicks: {retention: 1H30M, accept: [retention/90m]}
      audit: {retention: 31536000000ms}
      sessions: {retention: 1.5 hours}
  security:
    encryption: required
    default_quota: {write: 100mb/s, read: 64MiB}
    users:
      shop: {quota: {write: 1.5GB/s, read: none, request_percentage: 200, controller_mutation_rate: 0.5}}

hosts:
  node1: {address: 10.77.0.11, roles: [kafka, kafka-controller], kafka: {id: 0}, kafka-controller: {id: 3000}}
  node2: {address: 10.77.0.12, roles: [kafka, kafka-controller], kafka: {id: 1}, kafka-controller: {id: 3001}}
  node3: {address: 10.77.0.13, roles: [kafka, kafka-controller], kafka: {id: 2}, kafka-controller: {id: 3002}}
