package fams.broker;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.utils.Utils;

/**
 * Fence BASE PID: denies writes to the mirrored topics if the standby has taken over; see src/features/mirror/model/fence.ts. PID is the
 * start script, which waits for run/kafka.waits to be deleted and then becomes the broker.
 *
 * <p>Invariant: once the peer has shown a later epoch, the broker starts only after the controllers have committed the fence. A lost
 * standby must not keep the primary down, so without an answer the broker starts, and the question is repeated while it runs.
 */
public final class Fence {
  private static final String MIRROR_USER = "User:fams-ops-mirror";
  private static final String CLAIM_PREFIX = "fams-ops-took-over-";
  private static final String FENCE_PREFIX = "fams-ops-superseded-";
  private static final AclBindingFilter MIRROR_ACLS =
      new AclBindingFilter(ResourcePatternFilter.ANY, new AccessControlEntryFilter(MIRROR_USER, null, AclOperation.ANY, AclPermissionType.ALLOW));
  private static final Pattern EPOCH = Pattern.compile("\"epoch\":(\\d+)");
  private static final long NO_EPOCH = 0;

  private static final String API_TIMEOUT_MS = "15000";
  /** Leaves time for the other bootstrap servers if a host is powered off. */
  private static final String CONNECT_TIMEOUT_MS = "4000";
  private static final Duration ASK_AGAIN = Duration.ofSeconds(5);
  private static final Duration POLL = Duration.ofMillis(200);

  private final Path base;
  private final Path waits;
  private boolean isReleased;

  private Fence(Path base) {
    this.base = base;
    waits = base.resolve("run/kafka.waits");
  }

  public static void main(String[] args) throws IOException, InterruptedException {
    endWith(ProcessHandle.of(Long.parseLong(args[1])).orElseThrow());
    Fence fence = new Fence(Path.of(args[0]));
    long claimed = fence.awaitAnswer();
    if (fence.isSupersededBy(claimed)) fence.block(claimed);
    fence.release();
  }

  private static void endWith(ProcessHandle broker) {
    Thread watcher =
        new Thread(
            () -> {
              while (broker.isAlive()) Utils.sleep(POLL.toMillis());
              Runtime.getRuntime().halt(0);
            });
    watcher.setDaemon(true);
    watcher.start();
  }

  /** Reads both files for each attempt, because `provision` may change the role or the peer meanwhile. */
  private long awaitAnswer() throws IOException, InterruptedException {
    Path config = base.resolve("conf/mirror-peer.properties");
    while (Files.exists(config) && epochAsPrimary() != NO_EPOCH) {
      try (Admin peer = adminOf(Utils.loadProps(config.toString()))) {
        return claimIn(peer.describeAcls(MIRROR_ACLS).values().get());
      } catch (ExecutionException | KafkaException failure) {
        // Only a claim lets the mirror's user list the ACLs.
        if (failure.getCause() instanceof ClusterAuthorizationException) break;
        if (!isReleased) say("the standby cluster does not answer, so this broker starts as a primary: " + failure.getMessage());
      }
      release();
      Thread.sleep(ASK_AGAIN.toMillis());
    }
    return NO_EPOCH;
  }

  private void block(long claimed) throws IOException, InterruptedException {
    say("the standby cluster has taken over with epoch " + claimed + ", so writes to the mirrored topics are denied here");
    if (!isReleased) Files.writeString(waits, "the standby cluster has taken over, so it waits for the controllers to deny writes\n");
    Properties config = Utils.loadProps(base + "/conf/tools.properties");
    config.remove(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG);
    String controllers = Utils.loadProps(base + "/conf/server.properties").getProperty("controller.quorum.bootstrap.servers");
    config.put(AdminClientConfig.BOOTSTRAP_CONTROLLERS_CONFIG, controllers);
    // The broker could not serve without the controllers either.
    while (isSupersededBy(claimed) && !tryToBlock(config, claimed)) Thread.sleep(POLL.toMillis());
  }

  private static boolean tryToBlock(Properties config, long claimed) throws InterruptedException {
    try (Admin own = adminOf(config)) {
      Collection<AclBinding> acls = own.describeAcls(MIRROR_ACLS).values().get();
      // A controller lists no ACLs until it has loaded them.
      if (acls.isEmpty()) return false;
      List<AclBinding> fence = fenceFor(acls, claimed);
      if (!fence.isEmpty()) own.createAcls(fence).all().get();
      return true;
    } catch (ExecutionException | KafkaException failure) {
      say("could not deny writes yet: " + failure.getMessage());
      Thread.sleep(ASK_AGAIN.toMillis());
      return false;
    }
  }

  /** Empty if this cluster has taken over later, which a host that was down then has not recorded. */
  static List<AclBinding> fenceFor(Collection<AclBinding> own, long claimed) {
    if (claimIn(own) >= claimed) return List.of();
    var mark = new AclBinding(
        new ResourcePattern(ResourceType.TOPIC, FENCE_PREFIX + claimed, PatternType.LITERAL),
        new AccessControlEntry(MIRROR_USER, "*", AclOperation.DESCRIBE, AclPermissionType.ALLOW));
    var denial = new AccessControlEntry("User:*", "*", AclOperation.WRITE, AclPermissionType.DENY);
    Stream<AclBinding> denials =
        own.stream().filter(acl -> acl.entry().operation() == AclOperation.READ).map(acl -> new AclBinding(acl.pattern(), denial));
    return Stream.concat(Stream.of(mark), denials).toList();
  }

  static long claimIn(Collection<AclBinding> acls) {
    return acls.stream()
        .map(acl -> acl.pattern().name())
        .filter(name -> name.matches(CLAIM_PREFIX + "\\d+"))
        .mapToLong(name -> Long.parseLong(name.substring(CLAIM_PREFIX.length())))
        .max()
        .orElse(NO_EPOCH);
  }

  private boolean isSupersededBy(long claimed) throws IOException {
    long own = epochAsPrimary();
    return own != NO_EPOCH && claimed > own;
  }

  private long epochAsPrimary() throws IOException {
    String record = Files.readString(base.resolve("conf/mirror.json"));
    Matcher epoch = EPOCH.matcher(record);
    return record.contains("\"role\":\"primary\"") && epoch.find() ? Long.parseLong(epoch.group(1)) : NO_EPOCH;
  }

  private static Admin adminOf(Properties config) {
    config.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, API_TIMEOUT_MS);
    config.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, API_TIMEOUT_MS);
    config.put(AdminClientConfig.SOCKET_CONNECTION_SETUP_TIMEOUT_MS_CONFIG, CONNECT_TIMEOUT_MS);
    return Admin.create(config);
  }

  private void release() throws IOException {
    if (!isReleased) Files.deleteIfExists(waits);
    isReleased = true;
  }

  private static void say(String text) {
    System.out.println(Instant.now().truncatedTo(ChronoUnit.SECONDS) + " fams-ops: " + text);
  }
}
