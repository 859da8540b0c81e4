package fams.application;

import fams.streaming.SchedulerErrors;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Paths;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.spark.SparkContext;
import org.apache.spark.SparkContext$;
import scala.Option;

/** The parts of the {@link Launcher} that are specific to Spark 4 and Kafka 4. */
final class Generation {
  private final LaunchSettings settings;
  final ApplicationGroup group;
  final Places places;

  Generation(LaunchSettings settings) throws IOException {
    this.settings = settings;
    group = new ApplicationGroup(settings.get("name"), LaunchSettings.load(Paths.get(System.getenv("FAMS_OPS_KAFKA_PROPERTIES"))), settings.get("advertised"));
    String location = settings.get("checkpoint");
    HadoopStorage.Client bucket = location.startsWith("/") ? null : HadoopStorage.clientFor(location, storageProperties(settings));
    places = new Places(location, settings.version().resolve("code").toString(), settings.get("workingDirectory"), bucket);
  }

  Assignment assignment() {
    return group;
  }

  Storage storageAt(String location) {
    return places.storageAt(location);
  }

  Workload sparkWorkload(Launcher launcher) throws IOException {
    return Queries.create(launcher);
  }

  void onRemovedByMaster(Consumer<String> action) {
    if (settings.runsOnCluster()) new SchedulerErrors(action);
  }

  /** Loads no class of Spark before the application has configured it. */
  String webUrl() {
    if (!JobWatch.hasContext()) return null;
    Option<SparkContext> context = SparkContext$.MODULE$.getActive();
    return context.isDefined() && context.get().uiWebUrl().isDefined() ? context.get().uiWebUrl().get() : null;
  }

  /** The settings apply only to the storage's bucket, so that the application can use others with other credentials. */
  static Map<String, String> storageProperties(LaunchSettings settings) {
    Map<String, String> properties = new TreeMap<>();
    if (settings.get("s3Jars").isEmpty()) return properties;
    String prefix = "spark.hadoop.fs.s3a.bucket." + URI.create(settings.get("checkpoint")).getAuthority() + ".";
    settings.section("s3.").forEach((key, value) -> properties.put(prefix + key, value));
    properties.put(prefix + "access.key", System.getenv("FAMS_OPS_S3_ACCESS_KEY"));
    properties.put(prefix + "secret.key", System.getenv("FAMS_OPS_S3_SECRET_KEY"));
    return properties;
  }

  static void addProperties(Map<String, String> conf) {
    SparkProgram.prepend(conf, "spark.sql.streaming.streamingQueryListeners", QueryListener.class.getName());
    conf.put("spark.sql.streaming.checkpointFileManagerClass", DurableCheckpointFiles.class.getName());
  }
}
