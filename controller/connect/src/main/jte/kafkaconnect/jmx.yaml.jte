@param io.groundwork.controller.component.metrics.JmxAgent agent
# Written by Groundwork; its next run undoes what is changed here.
# Metrics of ${agent.service()} for Prometheus. Only these are read: each task has hundreds of MBeans.
lowercaseOutputName: true
@if(agent.own().lowercaseLabels())
lowercaseOutputLabelNames: true
@endif
includeObjectNames:
  - "kafka.connect:type=connect-worker-metrics,*"
  - "kafka.connect:type=connect-worker-rebalance-metrics"
  - "kafka.connect:type=connector-metrics,*"
  - "kafka.connect:type=source-task-metrics,*"
  - "kafka.connect:type=sink-task-metrics,*"
  - "kafka.connect:type=task-error-metrics,*"
  - "kafka.connect.mirror:type=MirrorSourceConnector,*"
  - "kafka.consumer:type=consumer-metrics,*"
@for(String name : agent.own().objectNames())
${"  - " + name}
@endfor
rules:
  - pattern: 'kafka.connect<type=connect-worker-metrics><>(connector|task)-count'
    name: kafka_connect_worker_$1s
  - pattern: 'kafka.connect<type=connect-worker-metrics, connector="?([^">]+)"?><>connector-(running|paused|failed|unassigned)-task-count'
    name: kafka_connect_tasks
    labels: {connector: "$1", state: "$2"}
  - pattern: 'kafka.connect<type=connect-worker-rebalance-metrics><>rebalancing'
    name: kafka_connect_rebalancing
  - pattern: 'kafka.connect<type=connector-metrics, connector="?([^">]+)"?><>status: (\w+)'
    name: kafka_connect_connector
    value: 1
    labels: {connector: "$1", state: "$2"}
  - pattern: 'kafka.connect<type=(source|sink)-task-metrics, connector="?([^",]+)"?, task=(\d+)><>(source-record-write|sink-record-send)-total'
    name: kafka_connect_records_total
    type: COUNTER
    labels: {direction: "$1", connector: "$2", task: "$3"}
  - pattern: 'kafka.connect<type=task-error-metrics, connector="?([^",]+)"?, task=(\d+)><>total-records-skipped'
    name: kafka_connect_skipped_records_total
    type: COUNTER
    labels: {connector: "$1", task: "$2"}
  - pattern: 'kafka.connect.mirror<type=MirrorSourceConnector, source=([\w-]+), target=_here, topic=([\w.-]+), partition=(\d+)><>replication-latency-ms-max'
    name: kafka_mirror_latency_milliseconds
    labels: {mirror: "$1", topic: "$2", partition: "$3"}
  - pattern: 'kafka.consumer<type=consumer-metrics, client-id="?([\w-]+)->_here\|mirror-[\w-]+-messages-(\d+)\|replication-consumer"?><>response-rate'
    name: kafka_mirror_source_responses_per_second
    labels: {mirror: "$1", task: "$2"}
@for(String rule : agent.own().rules())
${"  - " + rule}
@endfor
