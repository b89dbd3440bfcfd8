# A lost host is to be removed while another one is cut off.
world: zookeeper
check: EXPLORER
steps:
  - {kind: add a broker, edits: {/hosts/node4: {address: <node4>, roles: [kafka], kafka: {id: 4}}}, run: install}
  - kind: lose a host
    fault: {type: LOSS, host: node4, second: {type: NETWORK, host: node1}}
    run: remove --host node4 --gone
    then: {/hosts/node4: null}
