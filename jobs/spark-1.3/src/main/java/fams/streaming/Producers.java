package fams.streaming;

import java.util.Properties;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Creates Kafka 0.8.2.1 producers with acks=all. */
final class Producers {
  private Producers() {}

  static KafkaProducer<byte[], byte[]> create(String brokers, Properties overrides) {
    Properties properties = new Properties();
    // The 0.8.2.1 producer picks one bootstrap server and keeps retrying it, even if its host is down.
    properties.put("bootstrap.servers", BrokerList.reachable(brokers));
    properties.put("acks", "all");
    // Retry for a minute: a leader election takes about 10 s, and longer under load.
    properties.put("retries", "120");
    properties.put("retry.backoff.ms", "500");
    // A host that loses power causes no connection error, so by default the new leader would be found only after 5 minutes.
    properties.put("metadata.max.age.ms", "10000");
    // Keeps records in order across retries.
    properties.put("max.in.flight.requests.per.connection", "1");
    // Passing serializer instances instead would log warnings about unknown settings.
    properties.put("key.serializer", ByteArraySerializer.class.getName());
    properties.put("value.serializer", ByteArraySerializer.class.getName());
    properties.putAll(overrides);
    Object requestTimeoutMs = properties.remove("request.timeout.ms");
    KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(properties);
    if (requestTimeoutMs != null) RequestTimeout.install(producer, Long.parseLong(requestTimeoutMs.toString()));
    return producer;
  }
}
