package fams.connect;

import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MalformedObjectNameException;
import javax.management.ObjectName;

/** Copies the state, the record counts and the consumer lag of each task from the worker's metrics into its {@link TaskActivity}. */
final class Progress {
  private static final MBeanServer METRICS = ManagementFactory.getPlatformMBeanServer();
  private static final String DELIVERED = "sink-record-send-total";

  private Progress() {}

  /** Excludes a sample, which would add the counters of the previous run to the new one. */
  static synchronized void onStart(TaskActivity.Id id, boolean isSink) {
    TaskActivity.of(id).onStart(isSink);
  }

  static synchronized void sample() {
    Map<TaskActivity.Id, ObjectName> states = beansOf("connector-task-metrics");
    Map<TaskActivity.Id, ObjectName> sources = beansOf("source-task-metrics");
    Map<TaskActivity.Id, ObjectName> sinks = beansOf("sink-task-metrics");
    Map<TaskActivity.Id, ObjectName> errors = beansOf("task-error-metrics");
    Map<String, Long> lags = readLags();
    TaskActivity.ALL.forEach((id, activity) -> {
      Long total = sinks.containsKey(id) ? count(sinks.get(id), DELIVERED) : count(sources.get(id), "source-record-write-total");
      activity.onSample(read(states.get(id), "status"), total, lags.get("connector-consumer-" + id.connector() + "-" + id.task()));
      if (total != null) countRejections(id, activity, errors.get(id));
      if (activity.isStarting() && hasStarted(id)) activity.onStarted();
      // A task that retries a batch polls as well, with its partitions paused.
      if (!activity.run().hasOldBatch() || activity.isRetrying() || !isIn(id, "pollConsumer").anyMatch(is -> is)) return;
      Long delivered = count(sinks.get(id), DELIVERED);
      if (delivered != null) activity.run().onIdle(delivered);
    });
  }

  /** The records that a sink's plugin has got since the task's start; null while the task has no metrics. */
  static Supplier<Long> deliveredBy(TaskActivity.Id id) {
    AtomicReference<ObjectName> bean = new AtomicReference<>();
    return () -> count(bean.updateAndGet(known -> known == null ? beansOf("sink-task-metrics").get(id) : known), DELIVERED);
  }

  /** The metrics say "running" from the moment a task is created. */
  private static boolean hasStarted(TaskActivity.Id id) {
    return isIn(id, "doStart").anyMatch(is -> !is);
  }

  /** For each thread of the task, whether it is in this method. */
  private static Stream<Boolean> isIn(TaskActivity.Id id, String method) {
    return Thread.getAllStackTraces().entrySet().stream()
        .filter(one -> one.getKey().getName().equals("task-thread-" + id.connector() + "-" + id.task()))
        .map(one -> Arrays.stream(one.getValue()).anyMatch(frame -> frame.getMethodName().equals(method)));
  }

  /** A record that the plugin itself rejects is not among the errors or the skipped records. It is only logged or dead-lettered. */
  private static void countRejections(TaskActivity.Id id, TaskActivity activity, ObjectName bean) {
    // The counters are read in the reverse order of their increments, so that a record in progress is not counted twice.
    Long failures = count(bean, "deadletterqueue-produce-failures");
    Long requests = count(bean, "deadletterqueue-produce-requests");
    Long logged = count(bean, "total-errors-logged");
    Long errors = count(bean, "total-record-errors");
    Long skipped = count(bean, "total-records-skipped");
    if (failures == null || requests == null || logged == null || errors == null || skipped == null) return;
    Rejections.Count more = activity.run().onRejected(skipped + Math.max(0, Math.max(requests, logged) - errors), failures);
    activity.onRejected(more.dropped() + more.deadLettered());
    Worker.rejections().add(id.connector(), more);
  }

  private static Map<TaskActivity.Id, ObjectName> beansOf(String type) {
    Map<TaskActivity.Id, ObjectName> beans = new HashMap<>();
    for (ObjectName name : query("kafka.connect:type=" + type + ",*"))
      beans.put(new TaskActivity.Id(property(name, "connector"), Integer.parseInt(property(name, "task"))), name);
    return beans;
  }

  /** By client id. */
  static Map<String, Long> readLags() {
    Map<String, Long> lags = new HashMap<>();
    Set<List<String>> counted = new HashSet<>();
    for (ObjectName name : query("kafka.consumer:type=consumer-fetch-manager-metrics,topic=*,partition=*,*")) {
      Long lag = count(name, "records-lag");
      String client = property(name, "client-id");
      // A topic with dots has a second, deprecated bean with underscores. Kafka refuses two topics whose names differ only in these.
      List<String> partition = List.of(client, property(name, "topic").replace('.', '_'), property(name, "partition"));
      if (lag != null && counted.add(partition)) lags.merge(client, lag, Long::sum);
    }
    return lags;
  }

  private static Iterable<ObjectName> query(String pattern) {
    try {
      return METRICS.queryNames(new ObjectName(pattern), null);
    } catch (MalformedObjectNameException e) {
      throw new IllegalArgumentException(pattern, e);
    }
  }

  private static Long count(ObjectName name, String attribute) {
    return read(name, attribute) instanceof Number value && !Double.isNaN(value.doubleValue()) ? value.longValue() : null;
  }

  /** Null if the task does not run here, or has just stopped. */
  private static Object read(ObjectName name, String attribute) {
    try {
      return name == null ? null : METRICS.getAttribute(name, attribute);
    } catch (JMException e) {
      return null;
    }
  }

  private static String property(ObjectName name, String key) {
    String value = name.getKeyProperty(key);
    return value.startsWith("\"") ? ObjectName.unquote(value) : value;
  }
}
