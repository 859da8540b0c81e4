package fams.connect.mirror;

import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/** What a task asks the two clusters. Without an answer, a method throws ConnectException, so that the task fails and is restarted. */
interface Clusters {
  /** Null if the standby does not respond. */
  Standby standby(Set<TopicPartition> partitions) throws InterruptedException;

  /** By topic name. A topic that does not exist, or that the mirror may not describe, has no entry. */
  Map<String, String> primaryIds(Set<String> topics);

  /** Like {@link #primaryIds}, but read only once the standby has responded to every record that the task has sent. */
  Map<String, String> standbyIds(Set<String> topics);

  /** On the primary. */
  Map<TopicPartition, Long> logStarts(Set<TopicPartition> partitions);
}
