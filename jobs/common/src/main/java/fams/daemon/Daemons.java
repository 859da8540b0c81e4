package fams.daemon;

/** The agent also runs in drivers and executors. */
public final class Daemons {
  private Daemons() {}

  public static boolean isMaster() {
    return hasMainClass("org.apache.spark.deploy.master.Master");
  }

  public static boolean isWorker() {
    return hasMainClass("org.apache.spark.deploy.worker.Worker");
  }

  private static boolean hasMainClass(String name) {
    return System.getProperty("sun.java.command", "").startsWith(name + " ");
  }
}
