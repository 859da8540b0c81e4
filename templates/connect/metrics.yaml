# Configuration of the Prometheus JMX exporter. Written by fams-ops; edits are overwritten.
includeObjectNames:
  - 'kafka.connect:type=connect-worker-metrics'
  - 'kafka.connect:type=connect-worker-metrics,*'
  - 'kafka.connect:type=source-task-metrics,*'
  - 'kafka.connect:type=sink-task-metrics,*'
  - 'kafka.connect:type=task-error-metrics,*'
rules:
  - pattern: 'kafka.connect<type=connect-worker-metrics><>task-count:'
    name: kafka_connect_tasks
    type: GAUGE
    help: Tasks that are assigned to this worker.
  - pattern: 'kafka.connect<type=connect-worker-metrics, connector="?([^">]+)"?><>connector-failed-task-count:'
    name: kafka_connect_failed_tasks
    labels: { connector: $1 }
    type: GAUGE
    help: Failed tasks of the connector on this worker.
  - pattern: 'kafka.connect<type=source-task-metrics, connector="?([^",]+)"?, task=(\d+)><>source-record-write-total:'
    name: kafka_connect_records_total
    labels: { connector: $1, task: $2 }
    type: COUNTER
    help: Records that the task has copied since it started.
  - pattern: 'kafka.connect<type=sink-task-metrics, connector="?([^",]+)"?, task=(\d+)><>sink-record-send-total:'
    name: kafka_connect_records_total
    labels: { connector: $1, task: $2 }
    type: COUNTER
    help: Records that the task has copied since it started.
  - pattern: 'kafka.connect<type=task-error-metrics, connector="?([^",]+)"?, task=(\d+)><>total-records-skipped:'
    name: kafka_connect_skipped_records_total
    labels: { connector: $1, task: $2 }
    type: COUNTER
    help: Records that a converter or transformation has rejected since the task started, including dead-lettered ones.
  - pattern: 'kafka.connect<type=task-error-metrics, connector="?([^",]+)"?, task=(\d+)><>deadletterqueue-produce-requests:'
    name: kafka_connect_dead_letters_total
    labels: { connector: $1, task: $2 }
    type: COUNTER
    help: Records that the task has sent to its dead letter topic since it started.
