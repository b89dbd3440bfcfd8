# One machine with one Kafka broker and one controller.
cluster: dev

ssh:
  user: root
  key: ~/.ssh/id_ed25519

components:
  jdk:
    archive: /srv/dist/jdk-25.tar.gz
  kafka:
    version: 4.4.0
    archive: /srv/dist/kafka_2.13-4.4.0.tgz
    heap: 512m
  kafka-controller:
    heap: 128m

hosts:
  dev1: {address: 192.168.56.10, roles: [kafka, kafka-controller], kafka: {id: 0}, kafka-controller: {id: 3000}}
