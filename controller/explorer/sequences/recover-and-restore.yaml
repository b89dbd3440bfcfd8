# Neither a recovery nor an old backup brings back an ACL that was taken away.
world: kafka-4-tls
steps:
  - {kind: back up, run: backup -o <backup>}
  - {kind: many edits, edits: {security/users/shop/topics: {orders: [read]}}, run: install}
  - {kind: remove a topic, run: remove --topic archive, then: {kafka/topics/archive: null}}
  - {kind: quorum is lost, fault: {type: LOST_QUORUM, host: node1, second: {type: EMPTY, host: node3}}, run: recover}
  - {kind: restore, run: restore <backup> --definitions}
