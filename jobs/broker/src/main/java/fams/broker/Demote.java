package fams.broker;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.apache.kafka.common.utils.Utils;

/**
 * Demote BASE: keeps this broker from leading the partitions whose markers are named on stdin; see demote.sh.
 *
 * <p>Invariant: unless the user accepts it, the broker starts only once each of those partitions has another leader, or no other replica
 * has the lost records. Without a leader, Kafka elects an eligible replica or the last known leader, wherever it is in the replica list.
 */
public final class Demote {
  /** For the demotions that go on beside the running broker. */
  private static final Duration DEADLINE = Duration.ofDays(1);
  /** Longer than a broker's session, during which a crashed process still counts as the leader. */
  private static final Duration FENCING = Duration.ofSeconds(20);
  private static final Duration RETRY = Duration.ofSeconds(1);
  private static final String API_TIMEOUT_MS = "5000";

  private final long began = System.nanoTime();
  private final Set<String> reported = new HashSet<>();
  private final Admin admin;
  private final Peers peers;
  private final Set<Integer> brokers;
  private final int self;

  private Demote(Admin admin, Peers peers, Set<Integer> brokers, int self) {
    this.admin = admin;
    this.peers = peers;
    this.brokers = brokers;
    this.self = self;
  }

  public static void main(String[] args) throws IOException, InterruptedException {
    Path base = Path.of(args[0]);
    List<LostSegment> lost = new BufferedReader(new InputStreamReader(System.in)).lines().map(Path::of).map(LostSegment::new).toList();
    Properties server = Utils.loadProps(base + "/conf/server.properties");
    Properties client = Utils.loadProps(base + "/conf/tools.properties");
    client.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, API_TIMEOUT_MS);
    client.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, API_TIMEOUT_MS);
    Map<Integer, String> endpoints =
        Utils.propsToStringMap(Utils.loadProps(base + "/conf/brokers.properties")).entrySet().stream()
            .collect(Collectors.toMap(entry -> Integer.valueOf(entry.getKey().substring("broker.".length())), Map.Entry::getValue));
    int self = Integer.parseInt(server.getProperty("node.id"));
    List<Path> logDirs = Arrays.stream(server.getProperty("log.dirs").split(",")).map(Path::of).toList();
    try (Admin admin = Admin.create(client);
        DefaultSslEngineFactory tls = new DefaultSslEngineFactory()) {
      tls.configure(new AdminClientConfig(client).values());
      Peers peers = new Peers(tls.sslContext(), endpoints);
      Demote demote = new Demote(admin, peers, endpoints.keySet(), self);
      Closeable answering = peers.answerFor(self, logDirs);
      try (answering) {
        while (demote.mustWait(lost) && !isLossAccepted(base.resolve("run"))) Thread.sleep(RETRY.toMillis());
      }
      Files.deleteIfExists(base.resolve("run/kafka.waits"));
      demote.finish(lost);
    }
  }

  private static boolean isLossAccepted(Path run) throws IOException {
    Path accepted = run.resolve("kafka.accepted");
    return Files.exists(accepted) && Files.mismatch(accepted, run.resolve("kafka.child")) < 0;
  }

  /** Visits every segment, so that a start with an accepted loss still demotes where it can. */
  private boolean mustWait(List<LostSegment> lost) throws IOException, InterruptedException {
    boolean hasMetadata = brokers.size() > 1 && isAnyBrokerUp();
    boolean waits = false;
    for (LostSegment segment : lost) {
      if (segment.isMissing()) waits |= hasMetadata ? mayLeadWithout(segment) : waits || mayPeerHave(segment, brokers);
    }
    return waits;
  }

  private boolean isAnyBrokerUp() throws InterruptedException {
    try {
      return !admin.describeCluster().nodes().get().isEmpty();
    } catch (ExecutionException none) {
      return false;
    }
  }

  private boolean mayLeadWithout(LostSegment lost) throws IOException, InterruptedException {
    try {
      Optional<TopicPartitionInfo> shared = describeIfShared(lost.partition());
      if (shared.isEmpty()) return false;
      TopicPartitionInfo state = shared.get();
      if (lost.awaitsDemotion()) demote(lost, state);
      // A crashed broker stays in the ISR, and the leader, until its session expires.
      boolean isDemoted = !lost.awaitsDemotion() && !idsOf(state.isr()).contains(self);
      if (isDemoted && peers.ask(leaderOf(state), lost) != Peers.Answer.UNKNOWN) return false;
      return mayPeerHave(lost, idsOf(state.replicas()));
    } catch (ExecutionException failure) {
      sayFailure(lost, failure);
      return true;
    }
  }

  private boolean mayPeerHave(LostSegment lost, Collection<Integer> replicas) {
    for (int broker : replicas) {
      Peers.Answer answer = broker == self ? Peers.Answer.LACKS_RECORDS : peers.ask(broker, lost);
      if (answer == Peers.Answer.LACKS_RECORDS) continue;
      String has = answer == Peers.Answer.UNKNOWN ? " does not answer and may have" : " has";
      say(lost, "needs another leader first: broker " + broker + has + " those records");
      return true;
    }
    return false;
  }

  private void finish(List<LostSegment> lost) throws IOException, InterruptedException {
    long released = System.nanoTime();
    while (lost.stream().anyMatch(LostSegment::awaitsDemotion) && System.nanoTime() - released < DEADLINE.toNanos()) {
      for (LostSegment segment : lost) if (segment.awaitsDemotion()) tryToDemote(segment);
      Thread.sleep(RETRY.toMillis());
    }
  }

  private void tryToDemote(LostSegment lost) throws IOException, InterruptedException {
    try {
      Optional<TopicPartitionInfo> shared = describeIfShared(lost.partition());
      if (shared.isPresent()) demote(lost, shared.get());
      else lost.recordDemotion();
    } catch (ExecutionException failure) {
      sayFailure(lost, failure);
    }
  }

  /** Empty unless the partition has a replica on this broker and on another one. */
  private Optional<TopicPartitionInfo> describeIfShared(TopicPartition partition) throws ExecutionException, InterruptedException {
    try {
      return admin.describeTopics(Set.of(partition.topic())).allTopicNames().get().get(partition.topic()).partitions().stream()
          .filter(state -> state.partition() == partition.partition())
          .filter(state -> state.replicas().size() > 1 && idsOf(state.replicas()).contains(self))
          .findFirst();
    } catch (ExecutionException failure) {
      if (failure.getCause() instanceof UnknownTopicOrPartitionException) return Optional.empty();
      throw failure;
    }
  }

  /** Makes this broker the last replica. Kafka's own tool refuses a replica list with a fenced broker. */
  private void demote(LostSegment lost, TopicPartitionInfo state) throws IOException, ExecutionException, InterruptedException {
    TopicPartition partition = lost.partition();
    // During a reassignment, the replica list has both the old and the new brokers.
    if (!admin.listPartitionReassignments(Set.of(partition)).reassignments().get().isEmpty()) {
      say(lost, "will be demoted after its reassignment");
      return;
    }
    int leader = leaderOf(state);
    if (leader < 0 || (leader == self && !hasPassed(FENCING))) return;
    List<Integer> replicas = idsOf(state.replicas());
    // With the leader first, two incomplete brokers that start together agree on the preferred leader, whichever writes last.
    List<Integer> order = replicas.stream().sorted(Comparator.comparing(id -> id == self ? 2 : id == leader ? 0 : 1)).toList();
    if (!order.equals(replicas)) {
      admin.alterPartitionReassignments(Map.of(partition, Optional.of(new NewPartitionReassignment(order)))).all().get();
      say(lost, "now has the replicas " + order);
    }
    if (leader == self) admin.electLeaders(ElectionType.PREFERRED, Set.of(partition)).partitions().get();
    lost.recordDemotion();
  }

  private boolean hasPassed(Duration time) {
    return System.nanoTime() - began > time.toNanos();
  }

  private static int leaderOf(TopicPartitionInfo state) {
    return state.leader() == null ? -1 : state.leader().id();
  }

  private static List<Integer> idsOf(List<Node> nodes) {
    return nodes.stream().map(Node::id).toList();
  }

  private void sayFailure(LostSegment lost, ExecutionException failure) {
    say(lost, "could not be demoted yet: " + failure.getCause().getClass().getSimpleName());
  }

  private void say(LostSegment lost, String text) {
    String line = lost.partition() + " has lost a segment on this broker, and " + text;
    if (reported.add(line)) System.out.println(Instant.now().truncatedTo(ChronoUnit.SECONDS) + " fams-ops: " + line);
  }
}
