- name: fams-ops-${cluster}-kraft
  rules:
    - alert: KafkaUnderMinIsr
      expr: kafka_server_under_min_isr_partitions{cluster="${cluster}"} > 0
      for: 2m
      labels: { severity: critical }
      annotations:
        summary: '{{ $value }} partitions led by {{ $labels.host }} in cluster ${cluster} are below min.insync.replicas and reject writes with acks=all'
        remedy: 'Find the stopped or lagging brokers with "fams-ops verify --fast -i ${inventory}".'
    - alert: KafkaMetadataLagHigh
      expr: kafka_metadata_lag_seconds{cluster="${cluster}"} > 30
      for: 5m
      labels: { severity: warning }
      annotations:
        summary: 'The metadata of {{ $labels.component }} on {{ $labels.host }} in cluster ${cluster} lags by {{ $value | humanizeDuration }}'
        remedy: 'Check the quorum and the clocks with "fams-ops verify -i ${inventory}", then check "fams-ops logs {{ $labels.component }} --limit {{ $labels.host }} -i ${inventory}".'
