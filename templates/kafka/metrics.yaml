# Configuration of the Prometheus JMX exporter. Written by fams-ops; edits are overwritten.
# Only node-wide MBeans are read, so the cost of a scrape does not grow with topics, partitions or clients.
# Brokers and controllers of all Kafka versions share this list; a node skips the MBeans that it lacks.
includeObjectNames:
  - 'kafka.server:type=BrokerTopicMetrics,name=MessagesInPerSec'
  - 'kafka.server:type=BrokerTopicMetrics,name=BytesInPerSec'
  - 'kafka.server:type=BrokerTopicMetrics,name=BytesOutPerSec'
  - 'kafka.server:type=BrokerTopicMetrics,name=FailedProduceRequestsPerSec'
  - 'kafka.server:type=BrokerTopicMetrics,name=FailedFetchRequestsPerSec'
  - 'kafka.server:type=ReplicaManager,name=PartitionCount'
  - 'kafka.server:type=ReplicaManager,name=LeaderCount'
  - 'kafka.server:type=ReplicaManager,name=UnderReplicatedPartitions'
  - 'kafka.server:type=ReplicaManager,name=UnderMinIsrPartitionCount'
  - 'kafka.server:type=ReplicaManager,name=IsrShrinksPerSec'
  - 'kafka.server:type=ReplicaManager,name=IsrExpandsPerSec'
  - 'kafka.server:type=KafkaRequestHandlerPool,name=RequestHandlerAvgIdlePercent'
  - 'kafka.network:type=RequestChannel,name=RequestQueueSize'
  - 'kafka.network:type=RequestMetrics,name=TotalTimeMs,request=Produce'
  - 'kafka.network:type=RequestMetrics,name=TotalTimeMs,request=FetchConsumer'
  - 'kafka.network:type=RequestMetrics,name=TotalTimeMs,request=FetchFollower'
  - 'kafka.controller:type=KafkaController,name=ActiveControllerCount'
  - 'kafka.controller:type=KafkaController,name=OfflinePartitionsCount'
  - 'kafka.controller:type=KafkaController,name=LastAppliedRecordLagMs'
  - 'kafka.server:type=broker-metadata-metrics'
  - 'kafka.server:type=raft-metrics'
rules:
  - pattern: 'kafka.server<type=BrokerTopicMetrics, name=MessagesInPerSec><>Count:'
    name: kafka_server_records_in_total
    type: COUNTER
    help: Records written by producers.
    cache: true
  - pattern: 'kafka.server<type=BrokerTopicMetrics, name=BytesInPerSec><>Count:'
    name: kafka_server_bytes_in_total
    type: COUNTER
    help: Bytes written by producers.
    cache: true
  - pattern: 'kafka.server<type=BrokerTopicMetrics, name=BytesOutPerSec><>Count:'
    name: kafka_server_bytes_out_total
    type: COUNTER
    help: Bytes read by consumers, and on Kafka 0.8 also by followers.
    cache: true
  - pattern: 'kafka.server<type=BrokerTopicMetrics, name=FailedProduceRequestsPerSec><>Count:'
    name: kafka_server_failed_produce_requests_total
    type: COUNTER
    help: Produce requests that failed.
    cache: true
  - pattern: 'kafka.server<type=BrokerTopicMetrics, name=FailedFetchRequestsPerSec><>Count:'
    name: kafka_server_failed_fetch_requests_total
    type: COUNTER
    help: Fetch requests that failed.
    cache: true
  - pattern: 'kafka.server<type=ReplicaManager, name=PartitionCount><>Value:'
    name: kafka_server_replicas
    type: GAUGE
    help: Replicas on this broker.
    cache: true
  - pattern: 'kafka.server<type=ReplicaManager, name=LeaderCount><>Value:'
    name: kafka_server_leaders
    type: GAUGE
    help: Partitions that this broker leads.
    cache: true
  - pattern: 'kafka.server<type=ReplicaManager, name=UnderReplicatedPartitions><>Value:'
    name: kafka_server_under_replicated_partitions
    type: GAUGE
    help: Partitions led by this broker whose ISR lacks a replica.
    cache: true
  - pattern: 'kafka.server<type=ReplicaManager, name=UnderMinIsrPartitionCount><>Value:'
    name: kafka_server_under_min_isr_partitions
    type: GAUGE
    help: Partitions led by this broker whose ISR is below min.insync.replicas.
    cache: true
  - pattern: 'kafka.server<type=ReplicaManager, name=IsrShrinksPerSec><>Count:'
    name: kafka_server_isr_shrinks_total
    type: COUNTER
    help: ISR shrinks of partitions led by this broker.
    cache: true
  - pattern: 'kafka.server<type=ReplicaManager, name=IsrExpandsPerSec><>Count:'
    name: kafka_server_isr_expands_total
    type: COUNTER
    help: ISR expansions of partitions led by this broker.
    cache: true
  - pattern: 'kafka.server<type=KafkaRequestHandlerPool, name=RequestHandlerAvgIdlePercent><>OneMinuteRate:'
    name: kafka_server_request_handler_idle_ratio
    type: GAUGE
    help: Idle share of the request handler threads over the last minute.
    cache: true
  - pattern: 'kafka.network<type=RequestChannel, name=RequestQueueSize><>Value:'
    name: kafka_network_queued_requests
    type: GAUGE
    help: Requests that wait for a request handler thread.
    cache: true
  - pattern: 'kafka.network<type=RequestMetrics, name=TotalTimeMs, request=(\w+)><>Count:'
    name: kafka_network_requests_total
    type: COUNTER
    help: Completed requests.
    labels: { request: '$1' }
    cache: true
  - pattern: 'kafka.network<type=RequestMetrics, name=TotalTimeMs, request=(\w+)><>50thPercentile:'
    name: kafka_network_request_duration_seconds
    type: GAUGE
    help: Total time of recent requests.
    labels: { request: '$1', quantile: '0.5' }
    valueFactor: 0.001
    cache: true
  - pattern: 'kafka.network<type=RequestMetrics, name=TotalTimeMs, request=(\w+)><>99thPercentile:'
    name: kafka_network_request_duration_seconds
    type: GAUGE
    help: Total time of recent requests.
    labels: { request: '$1', quantile: '0.99' }
    valueFactor: 0.001
    cache: true
  - pattern: 'kafka.controller<type=KafkaController, name=ActiveControllerCount><>Value:'
    name: kafka_controller_active
    type: GAUGE
    help: 1 on the active controller, otherwise 0.
    cache: true
  - pattern: 'kafka.controller<type=KafkaController, name=OfflinePartitionsCount><>Value:'
    name: kafka_controller_offline_partitions
    type: GAUGE
    help: Partitions without a leader.
    cache: true
  - pattern: 'kafka.controller<type=KafkaController, name=LastAppliedRecordLagMs><>Value:'
    name: kafka_metadata_lag_seconds
    type: GAUGE
    help: Age of the last metadata record that this node applied.
    valueFactor: 0.001
    cache: true
  - pattern: 'kafka.server<type=broker-metadata-metrics><>last-applied-record-lag-ms:'
    name: kafka_metadata_lag_seconds
    type: GAUGE
    help: Age of the last metadata record that this node applied.
    valueFactor: 0.001
    cache: true
  - pattern: 'kafka.server<type=raft-metrics><>high-watermark:'
    name: kafka_raft_high_watermark
    type: GAUGE
    help: High watermark of the metadata log.
    cache: true
  - pattern: 'kafka.server<type=raft-metrics><>log-end-offset:'
    name: kafka_raft_log_end_offset
    type: GAUGE
    help: End offset of the metadata log on this node.
    cache: true
  - pattern: 'kafka.server<type=raft-metrics><>current-epoch:'
    name: kafka_raft_epoch
    type: GAUGE
    help: Epoch of the metadata quorum, which each election increases.
    cache: true
