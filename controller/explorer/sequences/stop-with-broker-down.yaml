# The whole cluster stops although one broker is down already.
world: kafka-4
steps:
  - {kind: stop, run: stop --limit node2}
  - {kind: stop, run: stop}
  - {kind: start, run: start}
