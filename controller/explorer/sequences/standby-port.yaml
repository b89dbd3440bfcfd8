# A mirror follows a change of the brokers' port, and a sink loses its last secret.
world: standby
steps:
  - {kind: connector settings, edits: {kafka-connect/connectors/sink/properties/api.key: key-10}, run: install}
  - {kind: client port, edits: {kafka/port: 9192, kafka-connect/connectors/sink/properties/api.key: null}, run: install}
  - {kind: restart, run: restart --only kafka}
