import type { Instance, Layout, ResolvedInstances } from '../../../../model/component.js';
import type { StreamingComponentSpec } from '../../../../model/spark-generation.js';
import { portOf } from '../../../../model/queries/instances.js';
import { HOT_LIST_JOB } from '../../../../model/queries/jobs.js';
import { FORK_FLAG, JIT_C1_ONLY_FLAG } from '../../../../service-files/jvm.js';
import { baseDirLayout, hostDirsOf } from '../../../../service-files/paths.js';
import { buildJvmService } from '../../../../service-files/jvm-service.js';
import { sparkSecretFileOf, uiAllowListFile } from '../authentication.js';
import { clientCaFiles, clientCertificates, jobClientConfigFiles } from '../kafka-client.js';
import { sparkLogConfig, masterUrl, webUiBindAddress, sparkScratchDir, sparkEnvironment, SPARK_MASTER, SPARK_WORKER } from '../paths.js';
import { sparkInventorySection } from '../section.js';
import { sparkGenerationOf } from '../generations.js';
import { streamingJobsBundle, sparkInstallDirs, jobsClassPath, sparkCdsArchive, sparkBundle } from '../software.js';
import { sparkAppPortRange } from '../application-ports.js';
import { quoteShellArg } from '../../../../errors/shell-quote.js';
import { fillTemplate, readTemplate } from '../../../../service-files/formats/templates.js';

export const sparkWorkerSpec: StreamingComponentSpec = {
  name: SPARK_WORKER,
  title: 'Spark worker',
  needs: [SPARK_MASTER],
  placement: 'all',
  section: sparkInventorySection({ worker: 7078, workerWeb: 8081 }),
  softwareDirs: sparkInstallDirs,
  layout,
};

function layout(instance: Instance, resolved: ResolvedInstances): Layout {
  const { host, settings } = instance;
  const { cluster } = resolved;
  const places = hostDirsOf(cluster, host);
  const software = sparkBundle(instance, resolved);
  const jobs = streamingJobsBundle(instance, resolved);
  const scratch = sparkScratchDir(places);
  const { hostOption, clientFilesOf } = sparkGenerationOf(cluster);
  // Executors use the calculator's Kafka client credentials.
  const client = clientFilesOf(HOT_LIST_JOB, instance, resolved);
  const { workerCores, workerMemory } = cluster.spark;
  const [port, web] = [portOf(instance, 'worker'), portOf(instance, 'workerWeb')];
  const preStart = fillTemplate(readTemplate('spark/spark-worker.before'), {
    base: quoteShellArg(places.base),
    major: String(instance.java.major),
  });
  const executorJava = { path: `${places.bin}/java`, text: readTemplate('service/java.sh'), mode: 0o755 };
  const { service, files } = buildJvmService(instance, places, {
    mainClass: 'org.apache.spark.deploy.worker.Worker',
    flags: [JIT_C1_ONLY_FLAG, FORK_FLAG, ...Object.entries(settings.config).map(([key, value]) => `-D${key}=${value}`)],
    arguments: [
      ...[hostOption, host.address, '--port', String(port), '--webui-port', String(web)],
      ...(workerCores === null ? [] : ['-c', String(workerCores)]),
      ...['-m', workerMemory, '-d', `${scratch}/work`, masterUrl(resolved)],
    ],
    heap: settings.heap,
    preStart: { path: `${places.bin}/${SPARK_WORKER}.before`, text: preStart, mode: 0o755 },
    configFiles: [uiAllowListFile(instance, resolved)],
    ...sparkLogConfig(SPARK_WORKER, places, resolved),
    // The jobs jar comes first to override Spark's FileAppender class with one that lets executors survive a full disk.
    classPath: jobsClassPath(instance, resolved),
    cds: sparkCdsArchive(instance, resolved),
    software: [software, jobs],
    environment: sparkEnvironment(instance, resolved, places, software.dir),
    logs: ['spark-worker.log', 'spark-worker.out'],
    stopMs: 30_000,
  });
  return {
    ports: [
      { name: 'worker', address: host.address, port },
      { name: 'workerWeb', address: webUiBindAddress(instance, resolved), port: web, webUi: true },
    ],
    // The worker connects to Kafka because its executors consume from the brokers.
    portRanges: [sparkAppPortRange(resolved.cluster)],
    connectsTo: [SPARK_MASTER, 'kafka'],
    runsApplications: true,
    dirs: [...baseDirLayout(host, places), ...['', '/work', '/local'].map((part) => ({ path: `${scratch}${part}`, mode: 0o700 }))],
    dataDirs: [],
    // The jobs jar is needed for the Java agent and for drivers of submitted applications.
    bundles: [software, jobs],
    files: [executorJava, ...files, ...jobClientConfigFiles(client), ...clientCaFiles(client)],
    ...clientCertificates(client),
    secret: sparkSecretFileOf(instance, resolved),
    service,
    stateFile: null,
    config: null,
    heaps: [settings.heap, workerMemory],
  };
}
