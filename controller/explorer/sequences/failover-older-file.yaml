# A fail-over brings every installed topic, although the operator first tries it with a file that lacks one.
world: standby
steps:
  - {kind: mirror settings, edits: {kafka-connect/mirrors/east/topics: [books]}}
  - {kind: failover, run: failover east}
  - {kind: go back, edits: {kafka-connect/mirrors/east/topics: [books, loans]}}
  - {kind: failover, run: failover east}
