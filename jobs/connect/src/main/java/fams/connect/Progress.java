package fams.connect;

import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.Map;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/** Copies the record count and the consumer lag of each task from the worker's metrics into its {@link TaskActivity}. */
final class Progress {
  private static final MBeanServer METRICS = ManagementFactory.getPlatformMBeanServer();

  private Progress() {}

  static synchronized void sample() throws JMException {
    Map<TaskActivity.Id, Long> totals = new HashMap<>();
    readTotals("source-task-metrics", "source-record-write-total", totals);
    readTotals("sink-task-metrics", "sink-record-send-total", totals);
    Map<String, Long> lags = readLags();
    for (TaskActivity.Id id : totals.keySet()) TaskActivity.of(id.connector(), id.task());
    TaskActivity.ALL.forEach((id, activity) -> activity.onSample(totals.get(id), lags.get("connector-consumer-" + id.connector() + "-" + id.task())));
  }

  private static void readTotals(String type, String attribute, Map<TaskActivity.Id, Long> totals) throws JMException {
    for (ObjectName name : METRICS.queryNames(new ObjectName("kafka.connect:type=" + type + ",*"), null)) {
      Long total = read(name, attribute);
      if (total != null) totals.put(new TaskActivity.Id(property(name, "connector"), Integer.parseInt(property(name, "task"))), total);
    }
  }

  /** By client id. */
  private static Map<String, Long> readLags() throws JMException {
    Map<String, Long> lags = new HashMap<>();
    for (ObjectName name : METRICS.queryNames(new ObjectName("kafka.consumer:type=consumer-fetch-manager-metrics,partition=*,*"), null)) {
      Long lag = read(name, "records-lag");
      if (lag != null) lags.merge(property(name, "client-id"), lag, Long::sum);
    }
    return lags;
  }

  /** Null if the metric has no value, or its task has just stopped. */
  private static Long read(ObjectName name, String attribute) {
    try {
      return METRICS.getAttribute(name, attribute) instanceof Number value && !Double.isNaN(value.doubleValue()) ? value.longValue() : null;
    } catch (JMException e) {
      return null;
    }
  }

  private static String property(ObjectName name, String key) {
    String value = name.getKeyProperty(key);
    return value.startsWith("\"") ? ObjectName.unquote(value) : value;
  }
}
