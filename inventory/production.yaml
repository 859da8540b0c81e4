# A production cluster: Kafka 4 on three hosts with 32 GB of memory each. docs/production.md explains each setting.
# On each host, the user fams must own the directory /data.
#   fams-ops check -i inventory/production.yaml
#   fams-ops provision -i inventory/production.yaml
# yaml-language-server: $schema=schema.json
cluster: production
streaming: false

hosts:
  - { address: 192.168.1.1, rack: a, roles: [controller, kafka] }
  - { address: 192.168.1.2, rack: b, roles: [controller, kafka] }
  - { address: 192.168.1.3, rack: c, roles: [controller, kafka] }

kafka:
  version: 4.4.0
  heap: 6g
  config: { log.dirs: /data/kafka }
controller:
  heap: 1g
  dataDir: /data/controller

# The networks of the applications, Prometheus and the machine that runs fams-ops, for "fams-ops firewall".
clients: [10.20.0.0/16]
metrics: true
# To present your own certificate to clients:
# tls: { certificate: pki/kafka.crt, key: pki/kafka.key, ca: pki/company-ca.crt }

topics:
  - { name: orders, partitions: 12, config: { retention.ms: 7d } }
  - { name: customers, partitions: 6, config: { cleanup.policy: compact } }

users:
  - { name: shop, write: [orders, customers], quota: { produce: 20MB } }
  - { name: billing, read: [orders, customers], quota: { consume: 50MB } }
