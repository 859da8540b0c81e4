package fams.connect;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.apache.kafka.connect.cli.ConnectDistributed;

/** Starts a Connect worker. Arguments: its config file, its REST certificate and key as PEM, and a private directory for derived files. */
public final class Worker {
  private static volatile CrashGuard crashGuard;
  private static volatile Rejections rejections;

  private Worker() {}

  static CrashGuard crashGuard() {
    return crashGuard;
  }

  static Rejections rejections() {
    return rejections;
  }

  public static void main(String[] args) throws Exception {
    Properties config = new Properties();
    try (InputStream in = Files.newInputStream(Path.of(args[0]))) {
      config.load(in);
    }
    Path run = Path.of(args[2]);
    // The working directory is the log directory.
    crashGuard = new CrashGuard(run.resolve("connect-starts.json"), ProcessExit.readLastCrash(Path.of("connect.out")), TaskActivity::now);
    ProcessExit.onOrderlyStop(crashGuard::onStop);
    rejections = new Rejections(run.resolve("connect-rejections.json"));
    SendTracker.watch(config.getProperty("offset.storage.topic"), Pattern.compile(config.getProperty("fams.unfinished.offset.regex")));
    LogEvents.watch(Pattern.compile(config.getProperty("fams.skip.warning.regex")));
    config.merge("producer.interceptor.classes", SendTracker.class.getName(), Worker::joinClasses);
    config.merge("consumer.interceptor.classes", CommitTracker.class.getName(), Worker::joinClasses);
    Secrets.watch(Path.of(config.getProperty("config.providers.secret.param.directory")));
    RestCertificate.install(Path.of(args[1]), run.resolve("connect-rest.pem"), config);
    List<Path> plugins = PluginSnapshot.take(parsePluginPath(config.getProperty("plugin.path", "")), run.resolve("connect-plugins"));
    if (!plugins.isEmpty()) config.setProperty("plugin.path", plugins.stream().map(Path::toString).collect(Collectors.joining(",")));
    config.putIfAbsent("plugin.discovery", haveManifests(plugins) ? "service_load" : "hybrid_warn");
    Path effective = run.resolve("connect.properties");
    try (OutputStream out = Files.newOutputStream(effective)) {
      config.store(out, "The config that the running worker was started with");
    }
    ConnectDistributed.main(new String[] {effective.toString()});
  }

  /** The inventory may set interceptors of its own. */
  private static Object joinClasses(Object configured, Object added) {
    return configured.toString().isBlank() ? added : configured + "," + added;
  }

  private static List<Path> parsePluginPath(String pluginPath) {
    return pluginPath.isEmpty() ? List.of() : Stream.of(pluginPath.split(",")).map(Path::of).toList();
  }

  /** Older plugins have no ServiceLoader manifest. Only a scan of all classes finds them, which delays each start by seconds. */
  private static boolean haveManifests(List<Path> plugins) throws IOException {
    for (Path plugin : plugins) {
      if (!hasManifest(plugin)) return false;
    }
    return true;
  }

  private static boolean hasManifest(Path plugin) throws IOException {
    // fams-ops lists here the classes of jars without a manifest that it has packed beside a connector with one.
    if (Files.exists(plugin.resolve("unlisted-classes"))) return false;
    List<Path> jars;
    try (Stream<Path> files = Files.walk(plugin)) {
      jars = files.filter(file -> file.toString().endsWith(".jar")).toList();
    }
    for (Path jar : jars) {
      try (ZipFile zip = new ZipFile(jar.toFile())) {
        if (zip.stream().anyMatch(entry -> entry.getName().matches("META-INF/services/org\\.apache\\.kafka\\.connect\\.(source|sink)\\..*"))) return true;
      }
    }
    return false;
  }
}
