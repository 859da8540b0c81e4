# The first standby of east.yaml. A failover changes neither file.
#   fams-ops provision -i inventory/west.yaml
#   fams-ops failover -i inventory/west.yaml --plan
# yaml-language-server: $schema=schema.json
cluster: west
streaming: false
kafka: { version: 4.4.0 }

hosts:
  - { address: 192.168.2.1, roles: [controller, kafka] }
  - { address: 192.168.2.2, roles: [controller, kafka, connect] }
  - { address: 192.168.2.3, roles: [controller, kafka, connect] }

# For "fams-ops firewall": the applications, and the workers of east.
clients: [10.20.0.0/16, 192.168.1.2, 192.168.1.3]

# The copies get their partitions and configs from the primary.
mirror: { from: east.yaml, topics: ['orders*'] }

# The same users as on the primary.
users:
  - { name: shop, read: ['orders*'], write: ['orders*'], transactions: ['shop-*'] }
