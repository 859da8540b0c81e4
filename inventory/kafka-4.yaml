# Kafka 4 in KRaft mode on three hosts, with TLS, SASL/SCRAM and ACLs, and without Spark.
#   fams-ops provision -i inventory/kafka-4.yaml
#   fams-ops client-config -i inventory/kafka-4.yaml --user shop
# Reference for all keys: docs/reference/inventory.md
# yaml-language-server: $schema=schema.json
cluster: fams
hosts:
  - { address: 192.168.1.1, roles: [controller, kafka] }
  - { address: 192.168.1.2, roles: [controller, kafka] }
  - { address: 192.168.1.3, roles: [controller, kafka] }
kafka:
  version: 4.4.0
topics:
  - { name: orders, partitions: 6 }
users:
  - { name: shop, write: [orders] }
  - { name: billing, read: [orders] }
