package fams.storage;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.EnumSet;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.AbstractFileSystem;
import org.apache.hadoop.fs.CreateFlag;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FilterFs;
import org.apache.hadoop.fs.Options.ChecksumOpt;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.local.LocalFs;
import org.apache.hadoop.fs.permission.FsPermission;
import org.apache.hadoop.util.Progressable;

/** As {@link GuardedLocalFileSystem}, for Hadoop's FileContext API, with which a streaming query writes its state. */
public final class GuardedLocalFs extends FilterFs {
  private final Configuration conf;

  public GuardedLocalFs(URI uri, Configuration conf) throws IOException, URISyntaxException {
    super(localFs(uri, conf));
    this.conf = conf;
  }

  /** LocalFs has no public constructor. */
  private static AbstractFileSystem localFs(URI uri, Configuration conf) throws IOException {
    Configuration plain = new Configuration(conf);
    plain.set("fs.AbstractFileSystem.file.impl", LocalFs.class.getName());
    return AbstractFileSystem.createFileSystem(uri, plain);
  }

  @Override
  public FSDataOutputStream createInternal(Path path, EnumSet<CreateFlag> flags, FsPermission mode, int bufferSize, short replication,
      long blockSize, Progressable progress, ChecksumOpt checksum, boolean createParent) throws IOException {
    SharedPaths.requireShared(new File(path.toUri().getPath()), conf);
    return super.createInternal(path, flags, mode, bufferSize, replication, blockSize, progress, checksum, createParent);
  }
}
