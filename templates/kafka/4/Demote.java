// Demote.java CLIENT_CONFIG BROKER_ID: makes this broker the last replica of each partition whose marker is named on stdin; see demote.sh.
// Kafka's own tool cannot do that before the broker starts, because it refuses a replica list with a fenced broker.
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.utils.Utils;

public final class Demote {
  private static final Duration DEADLINE = Duration.ofDays(1);
  /** Longer than a broker's session, during which a crashed process still counts as the leader. */
  private static final Duration FENCING = Duration.ofSeconds(20);
  private static final Duration RETRY = Duration.ofSeconds(1);
  private static final String DONE = "This replica has lost a segment, and is no longer the preferred leader.\n";

  private final long began = System.nanoTime();
  private final Set<String> reported = new HashSet<>();
  private final Admin admin;
  private final int self;

  private Demote(Admin admin, int self) {
    this.admin = admin;
    this.self = self;
  }

  public static void main(String[] args) throws IOException, InterruptedException {
    Map<TopicPartition, List<Path>> markers =
        new BufferedReader(new InputStreamReader(System.in)).lines().map(Path::of).collect(Collectors.groupingBy(Demote::partitionOf));
    try (Admin admin = Admin.create(Utils.loadProps(args[0]))) {
      new Demote(admin, Integer.parseInt(args[1])).run(markers);
    }
  }

  private static TopicPartition partitionOf(Path marker) {
    String name = marker.getParent().getFileName().toString();
    int dash = name.lastIndexOf('-');
    return new TopicPartition(name.substring(0, dash), Integer.parseInt(name.substring(dash + 1)));
  }

  private void run(Map<TopicPartition, List<Path>> pending) throws IOException, InterruptedException {
    while (!pending.isEmpty() && !hasPassed(DEADLINE)) {
      for (TopicPartition partition : List.copyOf(pending.keySet())) {
        // Kafka deletes the replica of a partition that was deleted or moved.
        if (!Files.exists(pending.get(partition).get(0))) pending.remove(partition);
        else if (tryToDemote(partition)) for (Path marker : pending.remove(partition)) Files.writeString(marker, DONE);
      }
      if (!pending.isEmpty()) Thread.sleep(RETRY.toMillis());
    }
  }

  private boolean hasPassed(Duration time) {
    return System.nanoTime() - began > time.toNanos();
  }

  private boolean tryToDemote(TopicPartition partition) throws InterruptedException {
    try {
      // During a reassignment, the replica list has both the old and the new brokers.
      if (admin.listPartitionReassignments(Set.of(partition)).reassignments().get().isEmpty()) return demote(partition);
      say(partition, "will be demoted after its reassignment");
    } catch (ExecutionException failure) {
      say(partition, "could not be demoted yet: " + failure.getCause().getClass().getSimpleName());
    }
    return false;
  }

  private boolean demote(TopicPartition partition) throws ExecutionException, InterruptedException {
    List<TopicPartitionInfo> partitions =
        admin.describeTopics(Set.of(partition.topic())).allTopicNames().get().get(partition.topic()).partitions();
    // The topic was created again.
    if (partition.partition() >= partitions.size()) return true;
    TopicPartitionInfo state = partitions.get(partition.partition());
    List<Integer> replicas = state.replicas().stream().map(Node::id).toList();
    if (replicas.size() == 1 || !replicas.contains(self)) return true;
    int leader = state.leader() == null ? -1 : state.leader().id();
    if (leader == self && !hasPassed(FENCING)) return false;
    // With the leader first, two incomplete brokers that start together agree on the preferred leader, whichever writes last.
    List<Integer> order = replicas.stream().sorted(Comparator.comparing(id -> id == self ? 2 : id == leader ? 0 : 1)).toList();
    if (!order.equals(replicas)) {
      admin.alterPartitionReassignments(Map.of(partition, Optional.of(new NewPartitionReassignment(order)))).all().get();
      say(partition, "now has the replicas " + order);
    }
    if (leader == self) admin.electLeaders(ElectionType.PREFERRED, Set.of(partition)).partitions().get();
    return true;
  }

  private void say(TopicPartition partition, String text) {
    String line = partition + " has lost a segment on this broker, and " + text;
    if (reported.add(line)) System.out.println(Instant.now().truncatedTo(ChronoUnit.SECONDS) + " fams-ops: " + line);
  }
}
