# With two brokers away, the worker cannot rejoin its group, and its tasks keep retrying.
world: standby
steps:
  - kind: file is damaged
    fault: {type: DAMAGE, host: node2, second: {type: NETWORK, host: node3}}
    run: start
