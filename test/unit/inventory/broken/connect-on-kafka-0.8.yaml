cluster: fams
hosts: [192.168.1.1]
connect:
  connectors:
    - { name: one, config: { connector.class: Source } }
