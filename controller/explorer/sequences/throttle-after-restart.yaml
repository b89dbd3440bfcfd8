# A move without data ends before the broker that has just restarted shows its throttle.
world: kafka-4
steps:
- kind: replicas
  edits: {kafka/properties/num.network.threads: 2, kafka/topics/orders/replicas: 2, kafka/topics/orders/min_in_sync: 1}
  run: install
