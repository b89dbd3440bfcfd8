# A migrated cluster keeps its messages through the upgrade to Kafka 4 and a new system.
world: migration
steps:
  - {kind: leave the migration, edits: {kafka/metadata: kraft}, run: install}
  - kind: upgrade to Kafka 4
    edits: {kafka/version: <kafka-4-version>, kafka/archive: <kafka-4>, kafka/metadata: null, kafka/properties/zookeeper.session.timeout.ms: null,
      zookeeper: null, /hosts/node1/zookeeper: null, /hosts/node2/zookeeper: null, /hosts/node3/zookeeper: null,
      /hosts/node1/roles: [kafka, kafka-controller], /hosts/node2/roles: [kafka, kafka-controller], /hosts/node3/roles: [kafka, kafka-controller]}
    run: install
  - {kind: reinstall, run: reinstall --with <reimage> --boot-timeout 3m --limit node2}
