cluster: fams
hosts:
  - { address: 10.0.0.1, advertise: gateway, rack: a, kafka: { config: { broker.rack: b } } }
  - { address: 10.0.0.2, advertise: gateway, rack: b }
  - { address: 10.0.0.3, rack: c, roles: [controller, kafka, producer] }
kafka: { version: 4.4.0 }
tls: { certificate: kafka.crt }
streaming: false
