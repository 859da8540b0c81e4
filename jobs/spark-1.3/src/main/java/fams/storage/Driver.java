package fams.storage;

import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.Path;

/** An executor of Spark 1.3.1 looks at the driver's files through {@link fams.streaming.DriverFileSystem}. */
final class Driver {
  private Driver() {}

  /** Only the driver of a submitted application serves its files. Without that, nothing is checked. */
  static SharedPaths.DriverView view(Configuration conf) {
    return (marker, problem) -> {
      if (conf.get("fams.files.host") == null) return true;
      Path onDriver = new Path("fams", null, marker.toString());
      return onDriver.getFileSystem(conf).exists(onDriver);
    };
  }
}
