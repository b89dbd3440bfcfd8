# The settings that version 1.3.0 added.
cluster: prod

ssh: {vagrant: /srv/machines}

components:
  jdk: {archive: /srv/dist/jdk-17.tar.gz}
  baseline:
    disks:
      - {uuid: 0b1c2d3e-5f60-4a7b-8c9d-0e1f2a3b4c5d, mount: /data/1}
      - {label: shared, mount: /data/2}
  kafka:
    version: 4.4.0
    archive: /srv/dist/kafka_2.13-4.4.0.tgz
    listeners:
      tokens: {port: 9097, login: oauth}
  kafka-connect:
    mirrors:
      lab: {from: {brokers: "10.77.1.11:9092"}, topics: [audit-*], exclude: [audit-old], renewal: 2}
  nfs:
    versions: [3, 4]
    exports: [{path: /data/2/share, clients: {10.77.0.0/24: [rw, sync]}}]
  security:
    encryption: required
    oauth: {issuer: https://login.example.com/prod, token_issuer: https://sts.example.com/prod/, audience: kafka}

hosts:
  node1: {address: 10.77.0.11, roles: [kafka, kafka-controller, kafka-connect, nfs], kafka: {id: 0}, kafka-controller: {id: 3000}}
