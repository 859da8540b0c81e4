package fams.storage;

import java.io.IOException;
import org.apache.hadoop.conf.Configuration;
import org.apache.spark.api.plugin.PluginContext;

/** An executor of Spark 4 asks the driver through {@link StoragePlugin}. Spark's RPC timeout limits the wait. */
final class Driver {
  static volatile PluginContext plugin;

  private Driver() {}

  static SharedPaths.DriverView view(Configuration conf) {
    return (marker, problem) -> {
      if (plugin == null) throw new IOException("spark.plugins must include " + StoragePlugin.class.getName() + ", which fams-ops sets");
      try {
        return Boolean.TRUE.equals(plugin.ask(new String[] {marker.toString(), problem}));
      } catch (Exception e) {
        throw new IOException("could not ask the driver whether " + marker.getParent() + " is shared", e);
      }
    };
  }
}
