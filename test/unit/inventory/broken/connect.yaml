cluster: fams
kafka: { version: 4.4.0 }
hosts:
  - { address: 192.168.1.1, roles: [controller, kafka, connect] }
users:
  - { name: cdc, manage: ['db.*'], read: [orders] }
connect:
  plugins:
    - https://example.com/plugin.zip
    - example:connector:LATEST
  connectors:
    - { name: one, user: cdd, config: { connector.class: Source, topic.prefix: db } }
    - { name: one, user: cdc, config: { connector.class: Source, topic.prefix: shop } }
    - { name: sink, user: cdc, config: { connector.class: Sink, topics: 'orders,payments' } }
    - { name: secret, user: cdc, config: { connector.class: Source, database.password: hunter2 } }
    - { name: login, user: cdc, config: { connector.class: Source, producer.override.security.protocol: PLAINTEXT } }
    - { name: empty, config: {} }
