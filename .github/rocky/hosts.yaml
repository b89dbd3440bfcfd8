cluster: trial
ssh: {user: root, key: key, known_hosts: known_hosts}
components:
  jdk: {package: java-17-openjdk-headless}
  kafka: {version: 4.4.0, archive: kafka_2.13-4.4.0.tgz, heap: 512m, log_dirs: [/data/kafka]}
  kafka-controller: {heap: 256m, data_dir: /data/kafka-controller}
  security: {encryption: none}
hosts:
  node1: {address: 10.77.0.11, roles: [kafka, kafka-controller], kafka: {id: 0}, kafka-controller: {id: 3000}}
  node2: {address: 10.77.0.12, roles: [kafka, kafka-controller], kafka: {id: 1}, kafka-controller: {id: 3001}}
  node3: {address: 10.77.0.13, roles: [kafka, kafka-controller], kafka: {id: 2}, kafka-controller: {id: 3002}}
