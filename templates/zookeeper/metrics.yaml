# Configuration of the Prometheus JMX exporter. Written by fams-ops; edits are overwritten.
# The MBeans of client connections are left out, so the cost of a scrape does not grow with the number of clients.
includeObjectNames:
  - 'org.apache.ZooKeeperService:name0=StandaloneServer_port*'
  - 'org.apache.ZooKeeperService:name0=StandaloneServer_port*,name1=InMemoryDataTree'
  - 'org.apache.ZooKeeperService:name0=*,name1=*,name2=Leader'
  - 'org.apache.ZooKeeperService:name0=*,name1=*,name2=Follower'
  - 'org.apache.ZooKeeperService:name0=*,name1=*,name2=*,name3=InMemoryDataTree'
rules:
  - pattern: '<>AvgRequestLatency:'
    name: zookeeper_request_latency_avg_seconds
    type: GAUGE
    help: Average request latency since the last leader election.
    valueFactor: 0.001
    cache: true
  - pattern: '<>MaxRequestLatency:'
    name: zookeeper_request_latency_max_seconds
    type: GAUGE
    help: Highest request latency since the last leader election.
    valueFactor: 0.001
    cache: true
  - pattern: '<>OutstandingRequests:'
    name: zookeeper_outstanding_requests
    type: GAUGE
    help: Requests that are queued or in progress.
    cache: true
  - pattern: '<>NumAliveConnections:'
    name: zookeeper_connections
    type: GAUGE
    help: Open client connections.
    cache: true
  - pattern: '<>PacketsReceived:'
    name: zookeeper_packets_received_total
    type: COUNTER
    help: Packets received from clients.
    cache: true
  - pattern: '<>NodeCount:'
    name: zookeeper_znodes
    type: GAUGE
    help: Znodes in the data tree.
    cache: true
  - pattern: '<>WatchCount:'
    name: zookeeper_watches
    type: GAUGE
    help: Watches set by clients.
    cache: true
  # The zxid is a hexadecimal string, which Java parses as a number only with an exponent. A rule that reads the value cannot be cached.
  - pattern: '<>LastZxid: (0x[0-9a-f]+)'
    name: zookeeper_last_zxid
    type: GAUGE
    help: Id of the last transaction that this server applied.
    value: '$1p0'
