# An unprivileged login user whose sudo asks for a password. This file contains no secrets. First run:
#   read -rs SUDO_PASSWORD && export SUDO_PASSWORD       (the same for KEY_PASSPHRASE)
# One machine has a different password, in a file next to this one that only you can read.
cluster: office

ssh:
  user: ops
  key: ~/.ssh/id_ed25519
  passphrase: "${env:KEY_PASSPHRASE}"

sudo:
  password: "${env:SUDO_PASSWORD}"

components:
  jdk:
    archive: /srv/dist/jdk-25.tar.gz
  kafka:
    version: 4.4.0
    archive: /srv/dist/kafka_2.13-4.4.0.tgz
  kafka-controller:
    heap: 512m

hosts:
  kafka1:
    address: 192.168.20.11
    roles: [kafka, kafka-controller]
    kafka: {id: 1}
    kafka-controller: {id: 3001}
  kafka2:
    address: 192.168.20.12
    roles: [kafka, kafka-controller]
    kafka: {id: 2}
    kafka-controller: {id: 3002}
  kafka3:
    address: 192.168.20.13
    roles: [kafka, kafka-controller]
    kafka: {id: 3}
    kafka-controller: {id: 3003}
    sudo: {password: "${file:kafka3.password}"}
