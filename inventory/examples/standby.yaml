# A standby for the cluster of three-nodes.yaml: three brokers, and two workers that mirror its orders and audit topics.
# 'groundwork failover lab -i standby.yaml' makes it the cluster that clients use.
cluster: standby

ssh:
  user: vagrant
  key: ~/.ssh/id_ed25519

components:
  jdk:
    archive: /srv/dist/jdk-25.tar.gz
  kafka:
    version: 4.4.0
    archive: https://archive.apache.org/dist/kafka/4.4.0/kafka_2.13-4.4.0.tgz
  kafka-connect:
    mirrors:
      lab:
        from: {inventory: three-nodes.yaml, user: mirror}
        topics: [orders, audit-*]
        groups: [orders-*]
        max_lag: 1m

hosts:
  standby1: {address: 10.78.0.11, roles: [kafka, kafka-controller, kafka-connect], kafka: {id: 0}, kafka-controller: {id: 3000}}
  standby2: {address: 10.78.0.12, roles: [kafka, kafka-controller, kafka-connect], kafka: {id: 1}, kafka-controller: {id: 3001}}
  standby3: {address: 10.78.0.13, roles: [kafka, kafka-controller], kafka: {id: 2}, kafka-controller: {id: 3002}}
