cluster: fams
hosts:
  - { address: 10.0.0.1, advertise: kafka1.example.com }
  - 10.0.0.2
  - 10.0.0.3
tls: { certificate: kafka.crt, key: kafka.key, ca: ca.crt }
users:
  - { name: shop, manage: ['shop-*'], quota: { produce: 5MB } }
