# Alerting rules for the exporters in prometheus-scrape.yaml. Add this file to rule_files in prometheus.yml.
groups:
  - name: fams-ops-${cluster}-nodes
    rules:
      - alert: KafkaExporterDown
        expr: up{job="fams-ops-${cluster}"} == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: 'Prometheus cannot scrape {{ $labels.component }} on {{ $labels.host }} in cluster ${cluster}'
          remedy: 'Check the service with "fams-ops status -i ${inventory}". If it is running, run "fams-ops provision -i ${inventory}" and check that the firewall lets Prometheus reach {{ $labels.instance }}.'
      - alert: KafkaBrokerUnderReplicated
        expr: kafka_server_under_replicated_partitions{cluster="${cluster}"} > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: '{{ $value }} partitions led by {{ $labels.host }} in cluster ${cluster} are under-replicated'
          remedy: 'A follower is down or lagging. Find it with "fams-ops verify --fast -i ${inventory}".'
      # If no controller is running, the metric has no series to sum.
      - alert: KafkaNoActiveController
        expr: >-
          sum by (cluster) (kafka_controller_active{cluster="${cluster}"}) < 1
          or absent(kafka_controller_active{cluster="${cluster}"})
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: 'No node in cluster ${cluster} reports an active controller, which is needed to elect partition leaders'
          remedy: 'Check the metadata quorum with "fams-ops verify --fast -i ${inventory}".'
      # A standby controller may report an outdated count.
      - alert: KafkaOfflinePartitions
        expr: >-
          max by (cluster) (kafka_controller_offline_partitions{cluster="${cluster}"}
          and kafka_controller_active{cluster="${cluster}"} == 1) > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: '{{ $value }} partitions in cluster ${cluster} have no leader and are unavailable to producers and consumers, according to the active controller'
          remedy: 'Find the stopped brokers or offline log directories with "fams-ops verify --fast -i ${inventory}".'
      - alert: KafkaProduceLatencyHigh
        expr: >-
          (kafka_network_request_duration_seconds{cluster="${cluster}", request="Produce", quantile="0.99"}
          and ignoring (quantile) rate(kafka_network_requests_total{cluster="${cluster}", request="Produce"}[5m]) > 0) > 1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: 'The 99th percentile of produce latency on {{ $labels.host }} in cluster ${cluster} is {{ $value | humanizeDuration }}'
          remedy: 'Check the disks and the network of this broker and its followers, and the GC time on the dashboard.'
      - alert: KafkaRequestHandlersBusy
        expr: kafka_server_request_handler_idle_ratio{cluster="${cluster}", component="kafka"} < 0.2
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: 'The request handler threads on {{ $labels.host }} in cluster ${cluster} are idle only {{ $value | humanizePercentage }} of the time'
          remedy: 'Check the disks of this broker. Raise num.io.threads under kafka.config, or add a broker and run "fams-ops rebalance -i ${inventory}".'
      - alert: KafkaHeapNearlyFull
        expr: >-
          min_over_time(jvm_memory_used_bytes{job="fams-ops-${cluster}", area="heap"}[10m])
          / jvm_memory_max_bytes{job="fams-ops-${cluster}", area="heap"} > 0.85
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: 'The heap of {{ $labels.component }} on {{ $labels.host }} in cluster ${cluster} stays {{ $value | humanizePercentage }} full despite garbage collection'
          remedy: 'Raise {{ $labels.component }}.heap in the inventory, then run "fams-ops provision -i ${inventory}".'
      - alert: KafkaGcTimeHigh
        expr: >-
          sum without (gc) (rate(jvm_gc_collection_seconds_sum{job="fams-ops-${cluster}", gc!~".* Cycles"}[5m])) > 0.1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: 'Garbage collection pauses {{ $labels.component }} on {{ $labels.host }} in cluster ${cluster} for {{ $value | humanizePercentage }} of the time'
          remedy: 'Check that the host does not swap. Raise {{ $labels.component }}.heap in the inventory, then run "fams-ops provision -i ${inventory}".'
