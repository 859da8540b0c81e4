# Alerting rules for the metrics from "fams-ops verify --format prometheus". Add this file to rule_files in prometheus.yml.
groups:
  - name: fams-ops
    rules:
      - alert: FamsOpsCannotLook
        expr: fams_ops_up == 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: 'fams-ops cannot reach any host in cluster {{ $labels.cluster }}'
          remedy: 'Run "fams-ops verify --fast -i ${inventory}" on the machine that collects the metrics to see why each SSH login fails.'
      - alert: FamsOpsDoesNotRun
        expr: time() - fams_ops_verify_last_run_timestamp_seconds > 600
        labels: { severity: warning }
        annotations:
          summary: 'Metrics for cluster {{ $labels.cluster }} have not been updated for {{ $value | humanizeDuration }}'
          remedy: 'Check "systemctl status fams-ops.timer" and "journalctl -u fams-ops", or the cron mail, on the machine that collects the metrics.'
      - alert: FamsOpsMetricsAreGone
        expr: absent(fams_ops_up{cluster="${cluster}"})
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: 'Prometheus has no fams-ops metrics for cluster ${cluster}'
          remedy: 'Check that ${metrics} exists and that node_exporter runs with --collector.textfile.directory set to its directory.'
      # One alert per root cause.
      - alert: FamsOpsCritical
        expr: fams_ops_cause_status == 2
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: 'Check {{ $labels.check }} is critical for {{ $labels.target }} in cluster {{ $labels.cluster }}'
          remedy: 'Run "fams-ops verify --fast -i ${inventory}" to see how to fix it. "fams-ops verify --explain {{ $labels.check }}" describes the check.'
      - alert: FamsOpsWarning
        expr: fams_ops_cause_status > 0 != 2
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: 'Check {{ $labels.check }} has a warning or unknown status for {{ $labels.target }} in cluster {{ $labels.cluster }}'
          remedy: 'Run "fams-ops verify --fast -i ${inventory}" to see how to fix it. "fams-ops verify --explain {{ $labels.check }}" describes the check.'
      # The metric has no sample while the metadata is unreadable, as when the last broker stops too. The last count then still applies.
      - alert: KafkaPartitionsOffline
        expr: >-
          kafka_controller_kafkacontroller_offlinepartitionscount > 0
          or (last_over_time(kafka_controller_kafkacontroller_offlinepartitionscount[1d]) > 0
          unless on (cluster) kafka_controller_kafkacontroller_offlinepartitionscount)
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: '{{ $value }} partitions in cluster {{ $labels.cluster }} have no leader and are unavailable to producers and consumers, as last seen by fams-ops verify'
          remedy: 'Start the stopped brokers with "fams-ops start kafka -i ${inventory}". Replace a lost host with "fams-ops replace HOST -i ${inventory}".'
      - alert: KafkaUnderReplicated
        expr: sum by (cluster) (kafka_topic_partition_under_replicated_partition) > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: '{{ $value }} partitions in cluster {{ $labels.cluster }} are under-replicated'
          remedy: 'A broker is down or lagging. Find it with "fams-ops status -i ${inventory}", then check "fams-ops logs kafka -i ${inventory}".'
      - alert: KafkaConsumerFallsBehind
        expr: >-
          sum by (cluster, consumergroup, topic) (kafka_consumergroup_lag) > 10000
          and sum by (cluster, consumergroup, topic) (deriv(kafka_consumergroup_lag[15m])) > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: 'Lag of consumer group {{ $labels.consumergroup }} on topic {{ $labels.topic }} is {{ $value }} records and growing'
          remedy: 'Check that the consumers are running. If they are, add consumers, up to one per partition.'
