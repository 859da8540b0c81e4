# Kafka 4 with two Connect workers. Debezium copies each change of a PostgreSQL table into the topic db.public.orders.
# docs/connect.md has the SQL that prepares the database.
#   ORDERS_DB_PASSWORD=... fams-ops provision -i inventory/connect.yaml
# yaml-language-server: $schema=schema.json
cluster: fams
streaming: false
kafka: { version: 4.4.0 }

# A plugin can read the keys on its host, so the workers stay off the controller hosts, which have the CA's key.
hosts:
  - { address: 192.168.1.1, roles: [controller, kafka] }
  - { address: 192.168.1.2, roles: [controller, kafka] }
  - { address: 192.168.1.3, roles: [controller, kafka] }
  - { address: 192.168.1.4, roles: [connect] }
  - { address: 192.168.1.5, roles: [connect] }

users:
  - { name: cdc, manage: ['db.*'] }
  - { name: reporting, read: ['db.*'] }

connect:
  plugins:
    - io.debezium:debezium-connector-postgres:3.7.1.Final
  connectors:
    - name: orders-db
      user: cdc
      secretsEnv: { database.password: ORDERS_DB_PASSWORD }
      config:
        connector.class: io.debezium.connector.postgresql.PostgresConnector
        database.hostname: 192.168.1.250
        database.dbname: shop
        database.user: debezium
        plugin.name: pgoutput
        table.include.list: public.orders
        slot.name: orders
        slot.max.retries: 60
        publication.name: orders
        publication.autocreate.mode: disabled
        topic.prefix: db
