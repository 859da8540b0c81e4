- name: fams-ops-connect
  rules:
    - alert: ConnectWorkerDown
      expr: fams_ops_check_status{check="connect.workers"} > 0
      for: 5m
      labels: { severity: warning }
      annotations:
        summary: 'Connect worker {{ $labels.target }} in cluster {{ $labels.cluster }} is not a member of its group'
        remedy: 'Check "fams-ops status -i ${inventory}" and "fams-ops logs connect -i ${inventory}".'
    # A task that is restarted after each failure alternates between a warning and critical, so neither general alert would fire.
    - alert: ConnectorNotProgressing
      expr: fams_ops_check_status{check="connect.tasks"} == 1 or fams_ops_check_status{check="connect.tasks"} == 2
      for: 5m
      labels: { severity: critical }
      annotations:
        summary: 'The tasks of {{ $labels.target }} in cluster {{ $labels.cluster }} fail, wait or fall behind'
        remedy: 'Run "fams-ops connectors -i ${inventory}" to see the cause. The workers keep restarting failed tasks.'
    - alert: ConnectorSkipsRecords
      expr: fams_ops_check_status{check="connect.records"} == 1
      for: 1m
      labels: { severity: critical }
      annotations:
        summary: 'Records of {{ $labels.target }} in cluster {{ $labels.cluster }} have not reached their destination'
        remedy: 'Run "fams-ops connectors -i ${inventory}" to see how many, and how to keep such records.'
