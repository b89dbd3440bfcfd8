# status does not call these faults healthy while clients fail, and the advice repairs them.
world: kafka-4
check: HEALTH
steps:
- kind: host is cloned
  fault: {type: CLONE, host: node3, second: {type: STOP, host: node2}}
  run: install
- kind: share group reads
  fault: {type: SHARE_GROUP, host: node1, second: {type: CRASH, host: node2}}
  run: remove --topic archive
- kind: file is damaged
  fault: {type: DAMAGE, host: node2}
  run: start --limit node1
- kind: connections are rejected
  fault: {type: REJECT, host: node1, second: {type: MTU, host: node2}}
  run: plan
- kind: broker is frozen
  fault: {type: FREEZE, host: node3}
  run: restart --only kafka --limit node3
