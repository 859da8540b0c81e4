package fams.streaming;

import java.io.IOException;
import java.net.URI;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.util.ReflectionUtils;

final class DriverFileSystems {
  private DriverFileSystems() {}

  /** As FileSystem.newInstance, without its lookup of the current user, which needs the Java agent on Java 23 and later. */
  static FileSystem openDefault(Configuration conf) throws IOException {
    URI uri = FileSystem.getDefaultUri(conf);
    Class<? extends FileSystem> type = conf.getClass("fs." + uri.getScheme() + ".impl", null, FileSystem.class);
    FileSystem files = ReflectionUtils.newInstance(type, conf);
    files.initialize(uri, conf);
    return files;
  }
}
