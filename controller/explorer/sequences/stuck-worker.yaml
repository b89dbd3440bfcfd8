# With two brokers away, start must end within minutes. In some runs, the worker cannot rejoin its group.
world: standby
steps:
  - kind: file is damaged
    fault: {type: DAMAGE, host: node2, second: {type: NETWORK, host: node3}}
    run: start
