# The commands for a connector leave the mirror alone, and the standby takes over from a source that is gone.
world: standby
steps:
  - {kind: connector commands, run: restart --connector sink}
  - {kind: connector commands, edits: {kafka-connect/connectors/sink: null}, run: remove --connector sink}
  - {kind: lose the source, fault: {type: POWER, host: node5}, run: failover east --gone}
