cluster: vagrant

ssh:
  user: vagrant
  host_keys: accept-new
  known_hosts: vagrant/.vagrant/known_hosts

components:
  jdk:
    archive: /srv/dist/jdk-17.tar.gz
  kafka:
    version: 4.4.0
    archive: https://archive.apache.org/dist/kafka/4.4.0/kafka_2.13-4.4.0.tgz
    heap: 512m
  kafka-controller:
    heap: 256m

hosts:
  node1:
    address: 192.168.56.11
    ssh: {key: vagrant/.vagrant/machines/node1/virtualbox/private_key}
    roles: [kafka, kafka-controller]
    kafka: {id: 0}
    kafka-controller: {id: 3000}
  node2:
    address: 192.168.56.12
    ssh: {key: vagrant/.vagrant/machines/node2/virtualbox/private_key}
    roles: [kafka, kafka-controller]
    kafka: {id: 1}
    kafka-controller: {id: 3001}
  node3:
    address: 192.168.56.13
    ssh: {key: vagrant/.vagrant/machines/node3/virtualbox/private_key}
    roles: [kafka, kafka-controller]
    kafka: {id: 2}
    kafka-controller: {id: 3002}
