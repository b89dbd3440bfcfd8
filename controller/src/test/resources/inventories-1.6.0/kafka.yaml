# Settings of Kafka and its accounts that version 1.6.0 added.
cluster: prod

components:
  jdk: {package: openjdk-17-jre-headless}
  security:
    encryption: both
    anonymous: {topics: {alerts-*: [read]}, groups: [alerts-*], transactions: [alerts], cluster: [describe]}
    users: {monitor: {cluster: [describe]}}
  kafka:
    version: 4.4.0
    archive: /srv/dist/kafka_2.13-4.4.0.tgz
    bind: all
    properties: {offsets.retention.minutes: 1440}
    accept: [offsets.retention.minutes/1440]

hosts:
  node1: {address: 10.77.0.11, roles: [kafka, kafka-controller], kafka: {id: 0}, kafka-controller: {id: 3000}}
