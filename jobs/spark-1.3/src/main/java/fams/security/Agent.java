package fams.security;

import fams.daemon.Daemons;
import fams.daemon.DeadPeers;
import fams.daemon.WorkDirectory;
import java.lang.instrument.Instrumentation;

/** The Java agent of every Spark 1.3.1 process. */
public final class Agent {
  private Agent() {}

  /** @param options see {@link Authentication#configure} */
  public static void premain(String options, Instrumentation jvm) {
    Authentication.configure(options);
    jvm.addTransformer(new ExecutorSecretTransformer());
    jvm.addTransformer(CurrentSubject.transformer());
    FileServerLogin.allowMd5();
    FileServerLogin.transformers().forEach(jvm::addTransformer);
    String backend = "org/apache/spark/scheduler/cluster/SparkDeploySchedulerBackend";
    jvm.addTransformer(new CallTransformer(backend, "org/apache/spark/SparkContext", "executorEnvs", DriverSecrets.class));
    if (Daemons.isWorker()) ExecutorProcess.transformers().forEach(jvm::addTransformer);
    if (Daemons.isWorker()) WorkDirectory.startCleanup();
    if (Daemons.isMaster()) {
      String acceptor = "org/jboss/netty/channel/socket/nio/NioServerBoss";
      jvm.addTransformer(new CallTransformer(acceptor, "java/nio/channels/ServerSocketChannel", "accept", DeadPeers.class));
      DeadPeers.startWatching();
    }
  }
}
