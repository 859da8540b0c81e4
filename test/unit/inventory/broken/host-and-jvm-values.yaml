cluster: fams
hosts:
  - { address: 10.0.0.1, advertise: 'gateway:99999', rack: 'a b' }
  - 10.0.0.2
  - 10.0.0.3
kafka: { version: 4.4.0, jvmOptions: [-Xmx6g, -XX:+UseZGC -Dx=1] }
users:
  - { name: shop, write: [orders], quota: { produce: fast, consume: 5 } }
