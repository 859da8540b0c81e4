package fams.storage;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Objects;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.AbstractFileSystem;
import org.apache.hadoop.fs.FilterFs;
import org.apache.hadoop.fs.Path;

/** Makes `spark.storage` the working directory of Hadoop's FileContext API, with which a streaming query resolves its checkpoint. */
public class StorageFs extends FilterFs {
  final Configuration conf;

  public StorageFs(URI uri, Configuration conf) throws IOException, URISyntaxException {
    super(hadoopFs(uri, conf));
    this.conf = conf;
  }

  /** By name, because LocalFs has no public constructor and S3A is optional. */
  private static AbstractFileSystem hadoopFs(URI uri, Configuration conf) throws IOException {
    Configuration plain = new Configuration(conf);
    plain.set("fs.AbstractFileSystem.file.impl", "org.apache.hadoop.fs.local.LocalFs");
    plain.set("fs.AbstractFileSystem.s3a.impl", "org.apache.hadoop.fs.s3a.S3A");
    return AbstractFileSystem.createFileSystem(uri, plain);
  }

  @Override
  public Path getInitialWorkingDirectory() {
    Path storage = new Path(conf.get(GuardedLocalFileSystem.STORAGE_KEY, "") + "/");
    boolean isHere = getUri().getScheme().equals(storage.toUri().getScheme()) && Objects.equals(getUri().getHost(), storage.toUri().getHost());
    return isHere ? storage : super.getInitialWorkingDirectory();
  }
}
