package fams.storage;

import java.io.IOException;
import java.net.URI;
import java.util.EnumSet;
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
  /** Must match src/applications/model/storage-properties.ts. */
  public static final String STORAGE_KEY = "fams.storage.url";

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
    return super.create(path, mode, overwrite, bufferSize, replication, blockSize, progress);
  }

  @Override
  public FSDataOutputStream create(Path path, FsPermission mode, EnumSet<CreateFlag> flags, int bufferSize, short replication,
      long blockSize, Progressable progress, ChecksumOpt checksum) throws IOException {
    SharedPaths.requireShared(pathToFile(path), getConf());
    return super.create(path, mode, flags, bufferSize, replication, blockSize, progress, checksum);
  }
}
