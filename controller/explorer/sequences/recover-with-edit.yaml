# The quorum is lost while the inventory has metrics that are not installed yet.
world: zookeeper
check: EXPLORER
steps:
  - kind: quorum is lost
    edits: {metrics: {jmx_agent: {file: "<artifact:io.prometheus.jmx:jmx_prometheus_javaagent:1.0.1>"}}}
    fault: {type: LOST_QUORUM, host: node3}
    run: recover
