# Faults of single hosts lose nothing, and leave a way to a verified cluster.
world: zookeeper
steps:
  - {kind: disk is unmounted, fault: {type: UNMOUNT, host: node2}, run: start}
  - {kind: disk is full, fault: {type: FULL_DISK, host: node3}, edits: {/hosts/node3/kafka/properties/queued.max.requests: 510}, run: install}
  - {kind: go back, edits: {/hosts/node3/kafka/properties: null}, run: install}
  - {kind: wipe a host, fault: {type: WIPE, host: node1}, run: install}
  - {kind: install, fault: {type: POWER, host: node2, event: 1}, run: install}
