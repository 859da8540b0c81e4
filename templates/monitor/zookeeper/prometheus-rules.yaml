- name: fams-ops-zookeeper
  rules:
    - alert: ZooKeeperMemberIsOff
      expr: zk_up == 0
      for: 5m
      labels: { severity: warning }
      annotations:
        summary: 'ZooKeeper server {{ $labels.zk_host }} in cluster {{ $labels.cluster }} is not responding'
        remedy: 'Start it with "fams-ops start zookeeper -i ${inventory}". Check "fams-ops logs zookeeper -i ${inventory}" to see why it stopped.'
