# A removal from a stopped cluster is refused before it records the edited inventory as installed.
world: kafka-4
steps:
  - kind: add a controller
    edits: {/hosts/node4: {address: <node4>, roles: [kafka-controller], kafka-controller: {id: 3003}}}
    run: install
  - {kind: stop, edits: {kafka-controller/logging: {keep: 2}}, run: stop}
  - {kind: remove a host, run: remove --host node4, then: {/hosts/node4: null}}
