package fams.storage;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.CreateFlag;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.LocalFileSystem;
import org.apache.hadoop.fs.Options.ChecksumOpt;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.permission.FsPermission;
import org.apache.hadoop.util.Progressable;

/** Hadoop's `file:` file system with the check of {@link SharedPaths}. Its working directory is that of `spark.storage`, if there is one. */
public final class GuardedLocalFileSystem extends LocalFileSystem {
  /** Must match src/features/applications/model/storage-properties.ts. */
  public static final String STORAGE_KEY = "fams.storage.url";
  private static final String SYNC_KEY = "fams.storage.sync";

  /** Adds the Spark properties that make this the file system of an application, with {@link DurableFiles}. */
  public static void enableSync(Map<String, String> properties) {
    properties.put("spark.hadoop.fs.file.impl", GuardedLocalFileSystem.class.getName());
    // The cache ignores the configuration, so it could return Hadoop's own class.
    properties.put("spark.hadoop.fs.file.impl.disable.cache", "true");
    properties.put("spark.hadoop." + SYNC_KEY, "true");
  }

  @Override
  public void initialize(URI name, Configuration conf) throws IOException {
    super.initialize(name, conf);
    String storage = conf.get(STORAGE_KEY, "");
    if (storage.startsWith("file:")) setWorkingDirectory(new Path(storage));
  }

  @Override
  public FSDataOutputStream create(
      Path path, FsPermission mode, boolean overwrite, int bufferSize, short replication, long blockSize, Progressable progress)
      throws IOException {
    SharedPaths.requireShared(pathToFile(path), getConf());
    return durable(path, super.create(path, mode, overwrite, bufferSize, replication, blockSize, progress));
  }

  @Override
  public FSDataOutputStream create(Path path, FsPermission mode, EnumSet<CreateFlag> flags, int bufferSize, short replication,
      long blockSize, Progressable progress, ChecksumOpt checksum) throws IOException {
    SharedPaths.requireShared(pathToFile(path), getConf());
    return durable(path, super.create(path, mode, flags, bufferSize, replication, blockSize, progress, checksum));
  }

  @Override
  public boolean mkdirs(Path path) throws IOException {
    List<File> missing = DurableFiles.missingDirectories(pathToFile(path));
    boolean exists = super.mkdirs(path);
    if (needsSync(path)) missing.forEach(DurableFiles::syncEntry);
    return exists;
  }

  /** A write in foreachBatch commits its files by renaming them. */
  @Override
  public boolean rename(Path source, Path target) throws IOException {
    boolean isRenamed = super.rename(source, target);
    if (isRenamed && needsSync(target)) DurableFiles.syncEntry(pathToFile(target));
    return isRenamed;
  }

  private FSDataOutputStream durable(Path path, FSDataOutputStream output) throws IOException {
    return needsSync(path) ? DurableFiles.syncedOnClose(output, pathToFile(path), pathToFile(getChecksumFile(path))) : output;
  }

  private boolean needsSync(Path path) throws IOException {
    return getConf().getBoolean(SYNC_KEY, false) && !DurableFiles.isScratch(pathToFile(path), System.getenv("SPARK_LOCAL_DIRS"));
  }
}
