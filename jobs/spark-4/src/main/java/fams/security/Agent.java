package fams.security;

import fams.daemon.ConnectionTransformer;
import fams.daemon.Daemons;
import fams.daemon.WorkDirectory;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.util.List;

/** The Java agent of every Spark 4 process. Adds RPC encryption to {@link Authentication}, and disables the REST submission server. */
public final class Agent {
  private Agent() {}

  /** @param options see {@link Authentication#configure} */
  public static void premain(String options, Instrumentation jvm) {
    Authentication.configure(options);
    System.setProperty("spark.network.crypto.enabled", "true");
    System.setProperty("spark.network.crypto.cipher", "AES/GCM/NoPadding");
    // The fallback authenticates with SASL and then sends everything in plaintext.
    System.setProperty("spark.network.crypto.saslFallback", "false");
    // Version 1, the default, derives the session key without a KDF.
    System.setProperty("spark.network.crypto.authEngineVersion", "2");
    // The REST server would let anyone who can reach the master run applications on the workers.
    System.setProperty("spark.master.rest.enabled", "false");
    if (Daemons.isMaster()) transform(jvm, ConnectionTransformer.TARGET, List.of(new ConnectionTransformer()));
    String backend = "org/apache/spark/scheduler/cluster/StandaloneSchedulerBackend";
    transform(jvm, backend, List.of(new CallTransformer(backend, "org/apache/spark/SparkContext", "executorEnvs", DriverSecrets.class)));
    if (Daemons.isWorker()) transform(jvm, ExecutorProcess.RUNNER, ExecutorProcess.transformers());
    if (Daemons.isWorker()) boundWorkDirectory();
  }

  /**
   * Loads the class at once, so that no transformer stays registered. With one, the JVM reads the file of each class in a CDS archive again,
   * which is slow, and Java 17 crashes on a class that has no file.
   */
  private static void transform(Instrumentation jvm, String name, List<ClassFileTransformer> transformers) {
    transformers.forEach(jvm::addTransformer);
    try {
      Class.forName(name.replace('/', '.'), false, ClassLoader.getSystemClassLoader());
      transformers.forEach(jvm::removeTransformer);
    } catch (ClassNotFoundException | LinkageError e) {
      // A child process inherits the agent, and may load Spark later or never.
    }
  }

  /** The worker writes the executors' logs, and ignores an application's settings for them. */
  private static void boundWorkDirectory() {
    System.getProperties().putIfAbsent("spark.executor.logs.rolling.strategy", "size");
    System.getProperties().putIfAbsent("spark.executor.logs.rolling.maxSize", String.valueOf(WorkDirectory.EXECUTOR_LOG_BYTES));
    System.getProperties().putIfAbsent("spark.executor.logs.rolling.maxRetainedFiles", "2");
    WorkDirectory.startCleanup();
  }
}
