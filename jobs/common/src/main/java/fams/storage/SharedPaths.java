package fams.storage;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.hadoop.conf.Configuration;
import org.apache.spark.SparkEnv;

/**
 * Spark commits output on the driver, and silently leaves out the files that it does not find there. So before an executor on another host
 * creates a file, it proves that the directory is shared: it puts a marker there, which the driver must see.
 */
final class SharedPaths {
  interface DriverView {
    /** @param problem what to report if the driver does not see the marker */
    boolean sees(Path marker, String problem) throws IOException;
  }

  private static final int MAX_REMEMBERED = 10_000;
  private static final SharedPaths OF_EXECUTOR = new SharedPaths();
  /** The proven directories, each with its device, because another file system can be mounted below one. */
  private final Map<Path, Object> shared = new ConcurrentHashMap<>();

  /** @throws IOException if this is an executor, and the file would stay on its host */
  static void requireShared(File file, Configuration conf) throws IOException {
    SparkEnv env = SparkEnv.get();
    if (env == null || env.executorId().contains("driver")) return;
    String host = System.getenv("SPARK_LOCAL_IP");
    if (env.conf().get("spark.driver.host", "").equals(host)) return;
    Path path = file.toPath().toAbsolutePath().normalize();
    if (scratchDirectories(conf).stream().noneMatch(path::startsWith)) OF_EXECUTOR.require(path, host, Driver.view(conf));
  }

  /** Spark, RocksDB and S3A keep temporary files there. */
  private static List<Path> scratchDirectories(Configuration conf) {
    List<Path> directories = new ArrayList<>();
    directories.add(Paths.get("").toAbsolutePath());
    for (String list : new String[] {System.getenv("SPARK_LOCAL_DIRS"), System.getProperty("java.io.tmpdir"), conf.get("hadoop.tmp.dir")})
      if (list != null) for (String directory : list.split(",")) directories.add(Paths.get(directory));
    return directories;
  }

  void require(Path file, String host, DriverView driver) throws IOException {
    Path directory = file.getParent();
    while (!Files.isDirectory(directory)) directory = directory.getParent();
    directory = directory.toRealPath();
    Object device = Files.getAttribute(directory, "unix:dev");
    for (Path above = directory; above != null; above = above.getParent()) if (device.equals(shared.get(above))) return;
    String problem = "an executor on " + host + " cannot write to " + outputOf(file)
        + ": that is its local disk, which the driver does not see, so the output would be lost. Set spark.storage in the inventory to a shared"
        + " directory or an S3 bucket, and write there; relative paths resolve in it";
    Path marker = directory.resolve(".fams-ops-check-" + UUID.randomUUID());
    try {
      Files.createFile(marker);
    } catch (IOException e) {
      throw new IOException("an executor on " + host + " cannot write to " + outputOf(file)
          + ". Output needs a directory that is shared and writable on all Spark hosts, such as that of spark.storage", e);
    }
    try {
      if (!driver.sees(marker, problem)) throw new IOException(problem);
    } finally {
      Files.deleteIfExists(marker);
    }
    if (shared.size() >= MAX_REMEMBERED) shared.clear();
    shared.put(directory, device);
  }

  /** Leaves out the directories of the task attempt. */
  private static String outputOf(Path file) {
    return file.getParent().toString().replaceFirst("/(_temporary|\\.spark-staging-).*", "");
  }
}
