- name: fams-ops-mirror
  rules:
    - alert: MirrorRolesWrong
      expr: fams_ops_check_status{check="mirror.roles"} == 2
      for: 1m
      labels: { severity: critical }
      annotations:
        summary: 'Cluster {{ $labels.cluster }} and its peer both accept writes, or a failover between them is unfinished'
        remedy: 'Run "fams-ops verify --only mirror -i ${inventory}" to see the roles and the remedy.'
    - alert: MirrorBehind
      expr: fams_ops_check_status{check=~"mirror.(lag|topics|records)"} == 1 or fams_ops_check_status{check=~"mirror.(lag|topics|records)"} == 2
      for: 5m
      labels: { severity: critical }
      annotations:
        summary: 'The standby in the pair of cluster {{ $labels.cluster }} is behind or incomplete for {{ $labels.target }}'
        remedy: 'Run "fams-ops verify --only mirror -i ${inventory}" to see what a failover would lose now.'
