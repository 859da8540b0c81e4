- name: fams-ops-kraft
  rules:
    - alert: KafkaLogDirectoryOffline
      expr: fams_ops_check_status{check="kafka.log-dirs"} == 2
      for: 1m
      labels: { severity: critical }
      annotations:
        summary: 'A log directory of {{ $labels.target }} in cluster {{ $labels.cluster }} is offline, and so are the replicas in it'
        remedy: 'Find the directory with "fams-ops verify --only kafka.log-dirs -i ${inventory}". Repair its disk, then restart the broker.'
