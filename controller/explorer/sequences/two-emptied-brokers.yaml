# Neither rebuild may wait for the other broker.
world: kafka-4
steps:
- kind: data is emptied
  fault: {type: EMPTY, host: node2, second: {type: EMPTY, host: node3}}
  run: rebuild --host node2
