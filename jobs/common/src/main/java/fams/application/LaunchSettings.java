package fams.application;

import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The settings of the cluster, which are always the current ones, and those of the version of the application that runs. */
final class LaunchSettings {
  private final Properties properties = new Properties();
  private final Path placementFile;

  LaunchSettings(Path clusterFile) throws IOException {
    placementFile = Paths.get(clusterFile.toString().replaceFirst("\\.properties$", ".placement.properties"));
    properties.putAll(load(clusterFile));
    properties.putAll(load(version().resolve("version.properties")));
  }

  static Properties load(Path file) throws IOException {
    Properties properties = new Properties();
    try (Reader reader = Files.newBufferedReader(file, StandardCharsets.UTF_8)) {
      properties.load(reader);
    }
    return properties;
  }

  /** Empty if the key is absent. */
  String get(String key) {
    return properties.getProperty(key, "");
  }

  /** The values of KEY.0, KEY.1 and so on. */
  List<String> list(String key) {
    List<String> values = new ArrayList<>();
    for (int i = 0; properties.containsKey(key + "." + i); i++) values.add(get(key + "." + i));
    return values;
  }

  /** The entries whose keys start with the prefix, without it. */
  Map<String, String> section(String prefix) {
    Map<String, String> entries = new TreeMap<>();
    for (String key : properties.stringPropertyNames()) if (key.startsWith(prefix)) entries.put(key.substring(prefix.length()), get(key));
    return entries;
  }

  /** One of the application's files in the supervisor's directory. */
  Path runFile(String suffix) {
    return Paths.get(get("run") + "." + suffix);
  }

  /** The directory of the running version; see templates/applications/application.before. */
  Path version() {
    return runFile("current");
  }

  Path code() {
    return version().resolve("code");
  }

  /** The jars of the inventory's `jars` and `packages`. */
  List<Path> libraries() throws IOException {
    List<Path> jars = new ArrayList<>(LocalFiles.jarsIn(code().resolve("fams-ops-jars")));
    jars.addAll(LocalFiles.jarsIn(version().resolve("packages")));
    return jars;
  }

  /** The arguments of templates/applications/driver.py that name the script or the module. */
  List<String> pythonEntry() {
    return get("module").isEmpty() ? Arrays.asList(code().resolve(get("main")).toString()) : Arrays.asList("-m", code().toString(), get("module"));
  }

  /** 0 unless the application is scheduled. */
  long everyMs() {
    return get("everyMs").isEmpty() ? 0 : Long.parseLong(get("everyMs"));
  }

  /** Whether the inventory gives the application `hosts`. */
  boolean hasInstances() {
    return placement().containsKey("instance");
  }

  /** Differs for each instance of an application that has several, because each has files of its own. */
  String stateName() {
    String instance = placement().getProperty("instance");
    return instance == null ? get("name") : get("name") + "." + instance;
  }

  /** That name, and the one that this host's files would have under `hosts`, so that a change between the two keys forgets no state. */
  List<String> stateNames() {
    String host = placement().getProperty("hostId");
    return host == null ? Arrays.asList(stateName()) : Arrays.asList(stateName(), get("name") + "." + host);
  }

  /** The data directories of Kafka's nodes on this host. */
  List<Path> kafkaDirectories() {
    Properties placement = placement();
    return placement.stringPropertyNames().stream().filter(key -> key.startsWith("kafkaDirectory.")).sorted().map(key -> Paths.get(placement.getProperty(key))).collect(Collectors.toList());
  }

  /** The settings that can change without a restart. */
  private Properties placement() {
    try {
      return Files.exists(placementFile) ? load(placementFile) : new Properties();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  boolean usesSpark() {
    return get("kind").equals("python") || get("kind").equals("spark-jar");
  }

  boolean runsOnCluster() {
    return get("master").startsWith("spark://");
  }
}
