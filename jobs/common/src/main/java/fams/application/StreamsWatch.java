package fams.application;

import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.nio.file.StandardCopyOption;
import java.util.Collections;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerDelegate;
import javax.management.MBeanServerFactory;
import javax.management.MBeanServerNotification;
import javax.management.ObjectName;

/**
 * Notices that a program's Kafka Streams client has shut down. After an exception, Streams closes itself without one that we could see, and
 * the JVM then either exits with 0 or stays up without working. A client has an MBean for as long as it is open.
 * That also describes its topology, whose stores are reported.
 */
final class StreamsWatch {
  /** Beside FAMS_OPS_TRACEBACK, with the field `streams` of the state file. */
  static final String FILE = "fams-ops-streams";
  private static final Pattern STORES = Pattern.compile("\\(stores: \\[([^\\]]*)\\]\\)");
  private static final long POLL_MS = 500;
  private static final long SERVER_POLL_MS = 100;

  private StreamsWatch() {}

  /** @param graceMs the time that the program has to exit by itself, or to create another client */
  static void start(File report, long graceMs, Runnable onShutdown) {
    Thread thread = new Thread(() -> {
      try {
        // Creating the server would initialize java.util.logging before the program has chosen its LogManager.
        while (MBeanServerFactory.findMBeanServer(null).isEmpty()) Thread.sleep(SERVER_POLL_MS);
        listen(report, graceMs, onShutdown);
      } catch (InterruptedException | JMException e) {
        e.printStackTrace();
      }
    }, "fams-ops-jmx");
    thread.setDaemon(true);
    thread.start();
  }

  private static void listen(File report, long graceMs, Runnable onShutdown) throws JMException {
    MBeanServer server = ManagementFactory.getPlatformMBeanServer();
    ObjectName clients = new ObjectName("kafka.streams:type=stream-metrics,*");
    Thread thread = new Thread(() -> watch(server, clients, report, graceMs, onShutdown), "fams-ops-streams");
    // It keeps the JVM from exiting with 0 once the stream threads have died.
    thread.setDaemon(false);
    AtomicBoolean isStarted = new AtomicBoolean();
    server.addNotificationListener(MBeanServerDelegate.DELEGATE_NAME, (notification, handback) -> {
      if (clients.apply(((MBeanServerNotification) notification).getMBeanName()) && !isStarted.getAndSet(true)) thread.start();
    }, null, null);
    if (!server.queryNames(clients, null).isEmpty() && !isStarted.getAndSet(true)) thread.start();
  }

  private static void watch(MBeanServer server, ObjectName clients, File report, long graceMs, Runnable onShutdown) {
    try {
      Set<ObjectName> reported = Collections.emptySet();
      for (long closedMs = 0; closedMs <= graceMs; Thread.sleep(POLL_MS)) {
        Set<ObjectName> open = server.queryNames(clients, null);
        closedMs = open.isEmpty() ? closedMs + POLL_MS : 0;
        if (!open.equals(reported) && describe(server, open, report)) reported = open;
      }
      onShutdown.run();
    } catch (InterruptedException e) {
      // This thread is never interrupted.
    }
  }

  /** @return false while a client lacks an attribute, because it registers them one by one */
  private static boolean describe(MBeanServer server, Set<ObjectName> clients, File report) {
    try {
      StringJoiner all = new StringJoiner(",", "[", "]");
      for (ObjectName client : clients) {
        // Kafka 4 has further MBeans of this type, with more keys and other attributes.
        if (client.getKeyPropertyList().size() > 2) continue;
        Object id = server.getAttribute(client, "application-id");
        all.add("{\"id\":" + quoted(String.valueOf(id)) + ",\"stores\":" + storesIn(String.valueOf(server.getAttribute(client, "topology-description"))) + "}");
      }
      Path part = Files.write(Paths.get(report + ".part"), all.toString().getBytes(StandardCharsets.UTF_8));
      Files.move(part, report.toPath(), StandardCopyOption.ATOMIC_MOVE);
      return true;
    } catch (JMException | IOException | RuntimeException e) {
      return false;
    }
  }

  /** @return a JSON array */
  static String storesIn(String topology) {
    Set<String> stores = new TreeSet<>();
    for (Matcher list = STORES.matcher(topology); list.find(); )
      for (String store : list.group(1).split(", ")) if (!store.isEmpty()) stores.add(quoted(store));
    return stores.toString();
  }

  /** These names are parts of topic names, which have no other characters. */
  private static String quoted(String name) {
    return '"' + name.replaceAll("[^\\w.-]", "_") + '"';
  }
}
