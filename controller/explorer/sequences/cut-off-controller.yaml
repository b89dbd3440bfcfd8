# A migration goes on after a host was cut off before its controller was formatted. A limited run adds no ZooKeeper member.
world: zookeeper
check: STUCK
steps:
  - {kind: add a ZooKeeper member, edits: {/hosts/node4: {address: <node4>, roles: [zookeeper], zookeeper: {id: 4}}}, run: install --limit node3}
  - kind: begin the migration
    edits:
      /hosts/node4: null
      kafka/metadata: migrating
      kafka-controller: {heap: 256m}
      /hosts/node1/roles: [zookeeper, kafka, kafka-controller]
      /hosts/node2/roles: [zookeeper, kafka, kafka-controller]
      /hosts/node3/roles: [zookeeper, kafka, kafka-controller]
      /hosts/node1/kafka-controller/id: 3000
      /hosts/node2/kafka-controller/id: 3001
      /hosts/node3/kafka-controller/id: 3002
    fault: {type: NETWORK, host: node3, event: 24}
    run: install
