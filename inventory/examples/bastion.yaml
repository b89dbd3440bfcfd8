# Machines in a private network behind a bastion: three controllers, three brokers.
# The bastion has its own login. ssh.address is the address for SSH connections from the bastion;
# address is used by other hosts and clients, and advertised by the brokers.
cluster: private

ssh:
  user: deploy
  key: ~/.ssh/private
  bastion:
    address: gate.example.net
    user: ops
    key: ~/.ssh/gate

components:
  jdk:
    archive: /srv/dist/jdk-25.tar.gz
  kafka:
    version: 4.4.0
    archive: /srv/dist/kafka_2.13-4.4.0.tgz
  kafka-controller:
    heap: 512m

hosts:
  controller1: {address: 10.8.1.1, roles: [kafka-controller], kafka-controller: {id: 3001}}
  controller2: {address: 10.8.1.2, roles: [kafka-controller], kafka-controller: {id: 3002}}
  controller3: {address: 10.8.1.3, roles: [kafka-controller], kafka-controller: {id: 3003}}
  broker1: {address: 10.8.2.1, roles: [kafka], kafka: {id: 1}, ssh: {address: 10.9.2.1}}
  broker2: {address: 10.8.2.2, roles: [kafka], kafka: {id: 2}, ssh: {address: 10.9.2.2}}
  broker3: {address: 10.8.2.3, roles: [kafka], kafka: {id: 3}, ssh: {address: 10.9.2.3}}
