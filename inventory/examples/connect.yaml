# Three machines with Kafka, and two workers of Kafka Connect with Debezium's connector for PostgreSQL.
# Put the .sha512 files next to the archives, or set sha512 for each archive.
cluster: lab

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
    heap: 1g
    plugins:
      debezium:
        archive: /srv/dist/debezium-connector-postgres-3.7.1.Final-plugin.tar.gz
    connectors:
      shop:
        class: io.debezium.connector.postgresql.PostgresConnector
        properties:
          database.hostname: db1.example.com
          database.dbname: shop
          database.user: shop
          database.password: change-me        # better: "${env:SHOP_PASSWORD}"
          plugin.name: pgoutput
          topic.prefix: shop
        topics: {shop.*: [create, write]}     # its ACLs

hosts:
  node1: {address: 10.77.0.11, roles: [kafka, kafka-controller], kafka: {id: 0}, kafka-controller: {id: 3000}}
  node2: {address: 10.77.0.12, roles: [kafka, kafka-controller], kafka: {id: 1}, kafka-controller: {id: 3001}}
  node3: {address: 10.77.0.13, roles: [kafka, kafka-controller], kafka: {id: 2}, kafka-controller: {id: 3002}}
  connect1: {address: 10.77.0.21, roles: [kafka-connect]}
  connect2: {address: 10.77.0.22, roles: [kafka-connect]}
