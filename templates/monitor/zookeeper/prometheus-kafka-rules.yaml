- name: fams-ops-${cluster}-zookeeper
  rules:
    # The offset hides the time between the scrapes of two servers. The upper bound ignores the epoch in the high 32 bits of a zxid.
    - alert: ZooKeeperServerLagging
      expr: >-
        clamp(scalar(max(zookeeper_last_zxid{cluster="${cluster}"} offset 1m)) - zookeeper_last_zxid{cluster="${cluster}"},
        0, scalar(max(zookeeper_last_zxid{cluster="${cluster}"} offset 1m)) % 4294967296) > 0
      for: 5m
      labels: { severity: warning }
      annotations:
        summary: 'ZooKeeper on {{ $labels.host }} in cluster ${cluster} lacks {{ $value }} transactions that are more than a minute old'
        remedy: 'Check the ensemble with "fams-ops verify --fast -i ${inventory}", then check "fams-ops logs {{ $labels.component }} --limit {{ $labels.host }} -i ${inventory}".'
