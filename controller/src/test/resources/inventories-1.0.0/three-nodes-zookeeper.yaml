cluster: lab

ssh:
  user: vagrant
  key: ~/.ssh/id_ed25519

components:
  jdk:
    archive: /srv/dist/jdk-17.tar.gz
  zookeeper:
    version: 3.9.7
    archive: https://archive.apache.org/dist/zookeeper/zookeeper-3.9.7/apache-zookeeper-3.9.7-bin.tar.gz
    heap: 256m
  kafka:
    version: 3.9.2
    archive: https://archive.apache.org/dist/kafka/3.9.2/kafka_2.13-3.9.2.tgz
    heap: 512m
    properties:
      num.partitions: 3

hosts:
  node1: {address: 10.77.0.11, roles: [zookeeper, kafka], zookeeper: {id: 1}, kafka: {id: 0}}
  node2: {address: 10.77.0.12, roles: [zookeeper, kafka], zookeeper: {id: 2}, kafka: {id: 1}}
  node3: {address: 10.77.0.13, roles: [zookeeper, kafka], zookeeper: {id: 3}, kafka: {id: 2}}
