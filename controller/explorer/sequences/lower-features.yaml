# Features that Kafka would not go back to are refused before the other edits are applied.
world: kafka-4
check: STUCK
steps:
  - kind: many edits
    edits: {/hosts/node4: {address: <node4>, roles: [kafka], kafka: {id: 4}}, kafka/features: "4.2", kafka/port: 9192}
    run: install
