# The first primary of a pair. west.yaml is its standby, and docs/failover.md has the procedures.
#   fams-ops provision -i inventory/east.yaml
# yaml-language-server: $schema=schema.json
cluster: east
streaming: false
kafka: { version: 4.4.0 }

# The workers run the mirror after a failover, when this cluster is the standby.
hosts:
  - { address: 192.168.1.1, roles: [controller, kafka] }
  - { address: 192.168.1.2, roles: [controller, kafka, connect] }
  - { address: 192.168.1.3, roles: [controller, kafka, connect] }

# For "fams-ops firewall": the applications, and the workers of west.
clients: [10.20.0.0/16, 192.168.2.2, 192.168.2.3]

topics:
  - { name: orders, partitions: 6 }

users:
  - { name: shop, read: ['orders*'], write: ['orders*'], transactions: ['shop-*'] }
