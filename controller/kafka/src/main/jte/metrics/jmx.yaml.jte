@param io.groundwork.controller.component.metrics.JmxAgent agent
# Written by Groundwork; its next run undoes what is changed here.
# Metrics of ${agent.service()} for Prometheus. Only these are read: a cluster may have thousands of MBeans.
lowercaseOutputName: true
includeObjectNames:
  - "kafka.controller:type=KafkaController,*"
  - "kafka.log:type=LogCleaner,name=DeadThreadCount"
  - "kafka.log:type=LogCleanerManager,name=uncleanable-partitions-count,*"
  - "kafka.log:type=LogManager,name=OfflineLogDirectoryCount"
  - "kafka.network:type=RequestMetrics,name=TotalTimeMs,request=Produce"
  - "kafka.network:type=RequestMetrics,name=TotalTimeMs,request=FetchConsumer"
  - "kafka.server:type=BrokerTopicMetrics,name=BytesInPerSec"
  - "kafka.server:type=BrokerTopicMetrics,name=BytesOutPerSec"
  - "kafka.server:type=BrokerTopicMetrics,name=MessagesInPerSec"
  - "kafka.server:type=KafkaRequestHandlerPool,name=RequestHandlerAvgIdlePercent"
  - "kafka.server:type=ReplicaManager,*"
rules:
  - pattern: 'kafka.network<type=RequestMetrics, name=TotalTimeMs, request=(\w+)><>99thPercentile'
    name: kafka_request_p99_milliseconds
    labels: {request: "$1"}
  - pattern: 'kafka.server<type=BrokerTopicMetrics, name=(\w+)PerSec><>Count'
    name: kafka_$1_total
    type: COUNTER
  - pattern: 'kafka.server<type=KafkaRequestHandlerPool, name=RequestHandlerAvgIdlePercent><>OneMinuteRate'
    name: kafka_request_handlers_idle_ratio
  - pattern: 'kafka.log<type=LogCleanerManager, name=uncleanable-partitions-count, logDirectory="?([^">]*)"?><>Value'
    name: kafka_uncleanable_partitions
    labels: {directory: "$1"}
  - pattern: 'kafka.(controller|log|server)<type=(\w+), name=(\w+)><>Value'
    name: kafka_$2_$3
