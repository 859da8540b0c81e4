package fams.streaming;

import fams.storage.GuardedLocalFileSystem;
import java.io.OutputStream;
import java.math.BigInteger;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.hadoop.conf.Configuration;

/** The parts of {@link SubmittedProgram} that are specific to Spark 1.3.1. */
final class DriverHooks {
  /** The master gives up after ten failures or never. In the second case it launches about twenty executors per second. */
  private static final int MAX_FAILED_LAUNCHES = 50;
  private static final String HADOOP_RESOURCE = "fams-files.xml";
  private static final AtomicInteger FAILED_LAUNCHES = new AtomicInteger();

  private DriverHooks() {}

  static void watchLog(RunRecord record) {
    SparkLogWatcher.onKilled(reason -> record.put("killed", reason));
    SparkLogWatcher.onFailedLaunch(executorId -> countFailedLaunch());
    SparkLogWatcher.onUiStarted(url -> record.put("pages", url));
  }

  /**
   * @param runDirectory must be on the class path
   * @param arguments this host's address, then the arguments of SparkSubmit
   * @return the arguments of SparkSubmit
   */
  static String[] prepare(Path runDirectory, String[] arguments) throws Exception {
    serveFiles(runDirectory, arguments[0], homeOf(arguments));
    // Otherwise executors inherit the worker's locale, which may be ASCII only.
    String locale = System.getenv("LC_ALL");
    if (locale != null) System.setProperty("spark.executorEnv.LC_ALL", locale);
    return Arrays.copyOfRange(arguments, 1, arguments.length);
  }

  /** Where relative paths resolve: in `spark.storage`, or else in the working directory. */
  private static String homeOf(String[] arguments) {
    String prefix = "spark.hadoop." + GuardedLocalFileSystem.STORAGE_KEY + "=file:";
    return Arrays.stream(arguments).filter(argument -> argument.startsWith(prefix)).map(argument -> argument.substring(prefix.length()))
        .findFirst().orElse(Paths.get("").toAbsolutePath().toString());
  }

  /** Does nothing: {@link #watchLog} records the UI's URL. */
  static void afterRegistration(RunRecord record) {}

  /**
   * Makes paths without a scheme refer to this host's files, also on executors. A default resource applies to every Hadoop Configuration
   * created later, including the one that restores a streaming checkpoint.
   */
  private static void serveFiles(Path runDirectory, String address, String home) throws Exception {
    byte[] secret = new byte[32];
    new SecureRandom().nextBytes(secret);
    String token = new BigInteger(1, secret).toString(16);
    DriverFileServer server = new DriverFileServer(InetAddress.getByName(address), token);
    Configuration conf = new Configuration(false);
    DriverFileSystem.configure(conf, address, server.port(), token, home);
    try (OutputStream out = Files.newOutputStream(runDirectory.resolve(HADOOP_RESOURCE))) {
      conf.writeXml(out);
    }
    Configuration.addDefaultResource(HADOOP_RESOURCE);
  }

  private static void countFailedLaunch() {
    if (SubmittedProgram.hasExecutor() || FAILED_LAUNCHES.incrementAndGet() != MAX_FAILED_LAUNCHES) return;
    String reason = MAX_FAILED_LAUNCHES + " executors exited right after launch; see their output in the worker UIs";
    // The calling thread holds a log4j lock, which would deadlock shutdown hooks that log.
    new Thread(() -> SubmittedProgram.terminate(reason), "terminate").start();
  }
}
