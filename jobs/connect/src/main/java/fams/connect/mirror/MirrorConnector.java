package fams.connect.mirror;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.mirror.MirrorSourceConnector;

/**
 * MirrorMaker 2's source connector with a fixed list of partitions. The original lists them on the primary, so it has no tasks if it
 * starts during an outage, and it assigns partitions that the standby lacks.
 */
public final class MirrorConnector extends MirrorSourceConnector {
  static final String ASSIGNED_PARTITIONS = "task.assigned.partitions";

  private Map<String, String> config;

  @Override
  public void start(Map<String, String> props) {
    config = props;
  }

  @Override
  public void stop() {}

  @Override
  public Class<? extends Task> taskClass() {
    return MirrorTask.class;
  }

  @Override
  public List<Map<String, String>> taskConfigs(int maxTasks) {
    List<String> partitions = MirroredTopic.parseAll(config).values().stream()
        .flatMap(topic -> IntStream.range(0, topic.partitions()).mapToObj(partition -> topic.name() + "-" + partition))
        .toList();
    int tasks = Math.min(maxTasks, partitions.size());
    List<Map<String, String>> configs = new ArrayList<>();
    for (int task = 0; task < tasks; task++) {
      List<String> assigned = IntStream.iterate(task, i -> i < partitions.size(), i -> i + tasks).mapToObj(partitions::get).toList();
      Map<String, String> taskConfig = new HashMap<>(config);
      taskConfig.put(ASSIGNED_PARTITIONS, String.join(",", assigned));
      taskConfig.put("task.index", String.valueOf(task));
      configs.add(taskConfig);
    }
    return configs;
  }
}
