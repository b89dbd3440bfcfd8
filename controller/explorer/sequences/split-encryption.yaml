# --only does not cut the brokers off from ZooKeeper.
world: zookeeper-tls
check: STUCK
steps:
  - {kind: encryption, edits: {security/encryption: none}, run: install --only zookeeper}
  - {kind: encryption, edits: {security/encryption: none}, run: install --only kafka}
