package fams.storage;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.EnumSet;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.CreateFlag;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.Options.ChecksumOpt;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.permission.FsPermission;
import org.apache.hadoop.util.Progressable;

/** As {@link GuardedLocalFileSystem}, for Hadoop's FileContext API, with which a streaming query writes its state. */
public final class GuardedLocalFs extends StorageFs {
  public GuardedLocalFs(URI uri, Configuration conf) throws IOException, URISyntaxException {
    super(uri, conf);
  }

  @Override
  public FSDataOutputStream createInternal(Path path, EnumSet<CreateFlag> flags, FsPermission mode, int bufferSize, short replication,
      long blockSize, Progressable progress, ChecksumOpt checksum, boolean createParent) throws IOException {
    SharedPaths.requireShared(new File(path.toUri().getPath()), conf);
    return super.createInternal(path, flags, mode, bufferSize, replication, blockSize, progress, checksum, createParent);
  }
}
