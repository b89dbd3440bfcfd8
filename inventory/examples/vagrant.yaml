# The machines of vagrant/Vagrantfile, for an installation by hand after `vagrant up --no-provision`; see docs/guides/vagrant.md.
# The addresses are in the private network, because the first network card of every machine has 10.0.2.15.
cluster: vagrant

ssh:
  vagrant: vagrant   # the folder of the Vagrantfile, if Groundwork runs in the root of the source tree

components:
  jdk:
    archive: https://github.com/adoptium/temurin25-binaries/releases/download/jdk-25.0.5.1%2B2/OpenJDK25U-jdk_x64_linux_hotspot_25.0.5.1_2.tar.gz
    sha256: 760f91b22c3efc9bd1b64ff950598231be82928cc807e30691a0e7a2995a62c0
  kafka:
    version: 4.4.0
    archive: https://archive.apache.org/dist/kafka/4.4.0/kafka_2.13-4.4.0.tgz
    heap: 512m
  kafka-controller:
    heap: 256m
  security:
    encryption: none   # only this machine reaches the private network

hosts:
  node1:
    address: 192.168.56.11
    roles: [kafka, kafka-controller]
    kafka: {id: 0}
    kafka-controller: {id: 3000}
  node2:
    address: 192.168.56.12
    roles: [kafka, kafka-controller]
    kafka: {id: 1}
    kafka-controller: {id: 3001}
  node3:
    address: 192.168.56.13
    roles: [kafka, kafka-controller]
    kafka: {id: 2}
    kafka-controller: {id: 3002}
