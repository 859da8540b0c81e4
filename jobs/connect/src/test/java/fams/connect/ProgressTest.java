package fams.connect;

import static org.junit.Assert.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.metrics.JmxReporter;
import org.apache.kafka.common.metrics.KafkaMetricsContext;
import org.apache.kafka.common.metrics.Measurable;
import org.apache.kafka.common.metrics.MetricConfig;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.utils.Time;
import org.junit.Test;

/** The lag that is read from the consumers' MBeans. */
public class ProgressTest {
  @Test
  public void countsEachPartitionOnce() {
    try (Metrics metrics = new Metrics(new MetricConfig(), List.of(new JmxReporter()), Time.SYSTEM, new KafkaMetricsContext("kafka.consumer"))) {
      for (String spelling : Set.of("db.public.orders", "db_public_orders")) {
        addLag(metrics, "first", spelling, 0, 1);
        addLag(metrics, "first", spelling, 1, 20);
        addLag(metrics, "second", spelling, 0, 7);
      }
      addLag(metrics, "first", "page_views", 0, 300);
      assertEquals(Map.of("first", 321L, "second", 7L), Progress.readLags());
    }
  }

  private static void addLag(Metrics metrics, String client, String topic, int partition, long lag) {
    Map<String, String> tags = Map.of("client-id", client, "topic", topic, "partition", String.valueOf(partition));
    Measurable value = (config, now) -> lag;
    metrics.addMetric(metrics.metricName("records-lag", "consumer-fetch-manager-metrics", tags), value);
  }
}
