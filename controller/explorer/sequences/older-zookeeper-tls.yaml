# Groundwork reaches a ZooKeeper that has only TLS 1.2, and --only does not cut the brokers off from it.
world: zookeeper-tls
check: STUCK
steps:
  - {kind: ZooKeeper settings, edits: {zookeeper/version: 3.8.4, zookeeper/archive: "<zookeeper:3.8.4>"}, run: install}
  - {kind: encryption, edits: {security/encryption: none}, run: install --only zookeeper}
  - {kind: encryption, edits: {security/encryption: none}, run: install --only kafka}
