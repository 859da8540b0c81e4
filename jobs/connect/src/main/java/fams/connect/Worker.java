package fams.connect;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.apache.kafka.connect.cli.ConnectDistributed;

/** Starts a Connect worker. Arguments: its config file, its REST certificate and key as PEM, and a private directory for derived files. */
public final class Worker {
  private Worker() {}

  public static void main(String[] args) throws Exception {
    Properties config = new Properties();
    try (InputStream in = Files.newInputStream(Path.of(args[0]))) {
      config.load(in);
    }
    Path run = Path.of(args[2]);
    Secrets.watch(Path.of(config.getProperty("config.providers.secret.param.directory")));
    RestCertificate.install(Path.of(args[1]), run.resolve("connect-rest.pem"), config);
    config.putIfAbsent("plugin.discovery", haveManifests(config.getProperty("plugin.path", "")) ? "service_load" : "hybrid_warn");
    Path effective = run.resolve("connect.properties");
    try (OutputStream out = Files.newOutputStream(effective)) {
      config.store(out, "The config that the running worker was started with");
    }
    ConnectDistributed.main(new String[] {effective.toString()});
  }

  /** Older plugins have no ServiceLoader manifest. Only a scan of all classes finds them, which delays each start by seconds. */
  private static boolean haveManifests(String pluginPath) throws IOException {
    for (String plugin : pluginPath.isEmpty() ? new String[0] : pluginPath.split(",")) {
      if (!hasManifest(Path.of(plugin))) return false;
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
