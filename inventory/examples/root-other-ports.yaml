# Root login with a key, and non-default ports and directories. The third machine has another SSH port
# and an additional disk. Unknown host keys are added, changed host keys are refused.
cluster: rack7

ssh:
  user: root
  key: ~/.ssh/rack7.pem
  host_keys: accept-new
  known_hosts: ~/.ssh/known_hosts.rack7

components:
  jdk:
    archive: /srv/dist/jdk-25.tar.gz
  kafka:
    version: 4.4.0
    archive: /srv/dist/kafka_2.13-4.4.0.tgz
    heap: 4g
    log_dirs: [/data/kafka/1, /data/kafka/2]
  kafka-controller:
    heap: 1g
    data_dir: /data/kafka-controller
  security:
    scram_port: 19094
    certificate_port: 19095
    controller_port: 19096

hosts:
  r7n1: {address: 172.20.7.1, roles: [kafka, kafka-controller], kafka: {id: 30}, kafka-controller: {id: 130}}
  r7n2: {address: 172.20.7.2, roles: [kafka, kafka-controller], kafka: {id: 10}, kafka-controller: {id: 110}}
  r7n3:
    address: 172.20.7.3
    roles: [kafka, kafka-controller]
    ssh: {port: 2222}
    kafka-controller: {id: 120}
    kafka:
      id: 20
      log_dirs: [/data/kafka/1, /data/kafka/2, /data/kafka/3]   # lists replace the default: name all three
