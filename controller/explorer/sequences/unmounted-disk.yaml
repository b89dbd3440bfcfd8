# A broker with ZooKeeper, which formats any empty directory, does not start without its disk.
world: zookeeper
check: DATA
steps:
  - {kind: disk is unmounted, fault: {type: UNMOUNT, host: node3, event: 0}, run: restart}
