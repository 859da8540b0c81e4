cluster: fams
hosts: [192.168.1.1]
kafka: { ports: { secure: 9093 } }
controller: { heap: 256m }
access: open
users: [{ name: shop }]
