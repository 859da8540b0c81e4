cluster: fams
hosts: [10.0.0.1]
kafka: { bundle: "http://mirror.example/kafka_2.10-0.8.2.2.tgz" }
spark: { bundle: "HTTPS://mirror.example/spark.tgz", sha256: null }
