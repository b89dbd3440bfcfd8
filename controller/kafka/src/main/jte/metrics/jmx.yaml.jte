@param io.groundwork.controller.component.metrics.JmxAgent agent
<%-- The agent has no limit of series, so the patterns for topics and users match only large values. Java writes 10,000,000 as 1.0E7. --%>
# Written by Groundwork; its next run undoes what is changed here.
# Metrics of ${agent.service()} for Prometheus. Only these are read: a cluster may have thousands of MBeans.
lowercaseOutputName: true
@if(agent.own().lowercaseLabels())
lowercaseOutputLabelNames: true
@endif
includeObjectNames:
  - "kafka.controller:type=KafkaController,*"
  - "kafka.log:type=LogCleaner,name=DeadThreadCount"
  - "kafka.log:type=LogCleanerManager,name=uncleanable-partitions-count,*"
  - "kafka.log:type=LogManager,name=OfflineLogDirectoryCount"
  - "kafka.network:type=RequestMetrics,name=TotalTimeMs,request=Produce"
  - "kafka.network:type=RequestMetrics,name=TotalTimeMs,request=FetchConsumer"
  - "kafka.server:type=BrokerTopicMetrics,name=BytesInPerSec,*"
  - "kafka.server:type=BrokerTopicMetrics,name=BytesOutPerSec,*"
  - "kafka.server:type=BrokerTopicMetrics,name=MessagesInPerSec,*"
  - "kafka.server:type=Fetch,user=*"
  - "kafka.server:type=KafkaRequestHandlerPool,name=RequestHandlerAvgIdlePercent"
  - "kafka.server:type=Produce,user=*"
  - "kafka.server:type=ReplicaManager,*"
  - "kafka.server:type=Request,user=*"
@for(String name : agent.own().objectNames())
${"  - " + name}
@endfor
rules:
  # Topics and users from 10,000 bytes or 10 messages a second, and users who are throttled.
  - pattern: '^kafka.server<type=BrokerTopicMetrics, name=(BytesIn|BytesOut)PerSec, topic=([\w.-]+)><>OneMinuteRate: (?:\d{5}|\d\.\d+E\d)'
    name: kafka_topic_$1_per_second
    labels: {topic: "$2"}
  - pattern: '^kafka.server<type=BrokerTopicMetrics, name=MessagesInPerSec, topic=([\w.-]+)><>OneMinuteRate: (?:\d{2}|\d\.\d+E\d)'
    name: kafka_topic_messagesin_per_second
    labels: {topic: "$1"}
@if(agent.own().rules().isEmpty())
<%-- An empty name drops a value. This spares the rest of each topic's values all further rules, which halves the time of a scrape. --%>
${"  - {pattern: ', topic=', name: ''}"}
@endif
  - pattern: '^kafka.server<type=(Produce|Fetch), user=([^,>]+)><>byte-rate: (?:\d{5}|\d\.\d+E\d)'
    name: kafka_user_$1_bytes_per_second
    labels: {user: "$2"}
  - pattern: '^kafka.server<type=(Produce|Fetch|Request), user=([^,>]+)><>throttle-time: [1-9]'
    name: kafka_user_throttle_milliseconds
    labels: {quota: "$1", user: "$2"}
  - pattern: '^kafka.network<type=RequestMetrics, name=TotalTimeMs, request=(Produce|FetchConsumer)><>99thPercentile'
    name: kafka_request_p99_milliseconds
    labels: {request: "$1"}
  - pattern: '^kafka.server<type=BrokerTopicMetrics, name=(BytesIn|BytesOut|MessagesIn)PerSec><>Count'
    name: kafka_$1_total
    type: COUNTER
  - pattern: '^kafka.server<type=KafkaRequestHandlerPool, name=RequestHandlerAvgIdlePercent><>OneMinuteRate'
    name: kafka_request_handlers_idle_ratio
  - pattern: '^kafka.log<type=LogCleanerManager, name=uncleanable-partitions-count, logDirectory="?([^">]*)"?><>Value'
    name: kafka_uncleanable_partitions
    labels: {directory: "$1"}
  - pattern: '^kafka.log<type=(LogCleaner|LogManager), name=(DeadThreadCount|OfflineLogDirectoryCount)><>Value'
    name: kafka_$1_$2
  - pattern: '^kafka.(?:controller|server)<type=(KafkaController|ReplicaManager), name=(\w+)><>Value'
    name: kafka_$1_$2
@for(String rule : agent.own().rules())
${"  - " + rule}
@endfor
