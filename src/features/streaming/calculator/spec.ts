import type { Instance, Layout, ResolvedInstances } from '../../../model/component.js';
import type { StreamingComponentSpec } from '../../../model/spark-generation.js';
import { instanceEndpoint, instancesOf, portOf } from '../../../model/queries/instances.js';
import { JIT_C1_ONLY_FLAG } from '../../../service-files/jvm.js';
import { baseDirLayout, hostDirsOf } from '../../../service-files/paths.js';
import { renderProperties } from '../../../service-files/formats/properties.js';
import { buildJvmService } from '../../../service-files/jvm-service.js';
import { sparkSecretFileOf, uiAllowListFile } from '../spark/authentication.js';
import { clientCaFiles, clientCertificates, clientConfigFlags, jobClientConfigFiles } from '../spark/kafka-client.js';
import {
  sparkLogConfig,
  masterUrl,
  webUiBindAddress,
  sparkScratchDir,
  sparkEnvironment,
  SPARK_MASTER,
  SPARK_WORKER,
} from '../spark/paths.js';
import { sparkAppPortProperties, driverUiPortRange, sparkAppPortRange } from '../spark/application-ports.js';
import { DRIVER_UI_PORT, sparkInventorySection } from '../spark/section.js';
import { sparkGenerationOf } from '../spark/generations.js';
import { JOBS_JAR, streamingJobsBundle, sparkInstallDirs, jobsClassPath, sparkCdsArchive, sparkBundle } from '../spark/software.js';
import { readTemplate } from '../../../service-files/formats/templates.js';
import { HOT_LIST_JOB, hotListJobGroupId } from '../../../model/queries/jobs.js';
import { HOT_LIST_SNAPSHOT_TOPIC } from '../../../model/queries/internal-topics.js';
import { commitProperties } from './commit.js';
import { siteLayoutOf } from './site.js';

export const CALCULATOR_CONFIG_FILE = 'calculator.properties';

/** The calculator's page rankings are consumed as they arrive; one day of retention lets a consumer catch up after an outage. */
const HOT_LIST_TOPIC_CONFIG = { 'retention.ms': '86400000', 'segment.ms': '3600000' };

/**
 * The calculator resumes from its last committed snapshot. Compaction could keep only an uncommitted one,
 * and time-based retention would delete it in an idle cluster, so retention is by size: room for 100 snapshots of maximum size.
 */
const SNAPSHOT_TOPIC_CONFIG = {
  'cleanup.policy': 'delete',
  'retention.ms': '3153600000000',
  'retention.bytes': '104857600',
  'segment.bytes': '10485760',
};

export const calculatorSpec: StreamingComponentSpec = {
  name: HOT_LIST_JOB,
  title: 'Popularity calculator',
  needs: ['kafka', SPARK_WORKER],
  awaits: [SPARK_WORKER],
  placement: 'first',
  section: sparkInventorySection({ driverWeb: DRIVER_UI_PORT }),
  softwareDirs: sparkInstallDirs,
  acls: (cluster) => ({
    read: [cluster.streaming.calculator.topic, HOT_LIST_SNAPSHOT_TOPIC],
    write: [HOT_LIST_SNAPSHOT_TOPIC, cluster.streaming.calculator.output],
    groups: [`${hotListJobGroupId(cluster)}*`],
    transactions: [hotListJobGroupId(cluster)],
    readsNoConfigs: true,
  }),
  topics: ({ topics, streaming: { calculator } }) =>
    topics.some(({ name }) => name === calculator.topic)
      ? [
          { name: calculator.output, partitions: 1, config: HOT_LIST_TOPIC_CONFIG },
          { name: HOT_LIST_SNAPSHOT_TOPIC, partitions: 1, config: SNAPSHOT_TOPIC_CONFIG },
        ]
      : [],
  layout,
};

function layout(instance: Instance, resolved: ResolvedInstances): Layout {
  const { host } = instance;
  const { driverMemory } = resolved.cluster.streaming.calculator;
  const places = hostDirsOf(resolved.cluster, host);
  const spark = sparkBundle(instance, resolved);
  const jobs = streamingJobsBundle(instance, resolved);
  const jar = `${jobs.dir}/${JOBS_JAR}`;
  const client = sparkGenerationOf(resolved.cluster).clientFilesOf(HOT_LIST_JOB, instance, resolved);
  const site = siteLayoutOf(instance, resolved);
  const text = calculatorProperties(instance, resolved, jar) + site.properties;
  const properties = { path: `${places.conf}/${CALCULATOR_CONFIG_FILE}`, text, mode: 0o644 };
  const { service, files } = buildJvmService(instance, places, {
    mainClass: 'fams.streaming.WebPagePopularityValueCalculator',
    // The C1 compiler is enough for the driver, because the executors do the processing.
    flags: [
      JIT_C1_ONLY_FLAG,
      ...clientConfigFlags(client),
      ...sparkAppPortProperties(resolved.cluster).map(([key, port]) => `-D${key}=${port}`),
    ],
    arguments: [properties.path],
    heap: driverMemory,
    configFiles: [properties, ...site.files, ...jobClientConfigFiles(client), uiAllowListFile(instance, resolved)],
    ...sparkLogConfig(HOT_LIST_JOB, places, resolved),
    classPath: jobsClassPath(instance, resolved),
    cds: sparkCdsArchive(instance, resolved),
    software: [spark, jobs],
    environment: sparkEnvironment(instance, resolved, places, spark.dir),
    logs: ['calculator.out', 'calculator.log'],
    stopMs: 120_000,
  });
  const scratch = ['', '/local'].map((part) => ({ path: `${sparkScratchDir(places)}${part}`, mode: 0o700 }));
  return {
    ports: [
      { name: 'driverWeb', address: webUiBindAddress(instance, resolved), port: portOf(instance, 'driverWeb'), webUi: true },
      ...site.ports,
    ],
    portRanges: [driverUiPortRange(portOf(instance, 'driverWeb')), sparkAppPortRange(resolved.cluster)],
    connectsTo: ['kafka', SPARK_MASTER],
    dirs: [...baseDirLayout(host, places), ...scratch],
    dataDirs: [],
    bundles: [spark, jobs],
    files: [...files, ...clientCaFiles(client)],
    ...clientCertificates(client),
    secret: sparkSecretFileOf(instance, resolved),
    service,
    stateFile: `${places.run}/${HOT_LIST_JOB}.state`,
    config: null,
    heaps: [driverMemory],
  };
}

function calculatorProperties(instance: Instance, resolved: ResolvedInstances, jar: string): string {
  const { cluster } = resolved;
  const { host } = instance;
  const places = hostDirsOf(cluster, host);
  const job = cluster.streaming.calculator;
  const brokers = instancesOf(resolved, 'kafka');
  const { brokerPort } = sparkGenerationOf(cluster);
  return renderProperties({
    template: readTemplate('jobs/calculator.properties'),
    blocks: { commit: commitProperties(resolved) },
    values: {
      brokers: brokers.map((broker) => instanceEndpoint(broker, brokerPort)).join(','),
      topic: job.topic,
      output: job.output,
      intervalMs: String(job.intervalMs),
      top: String(job.top),
      clicks: String(job.weights.clicks),
      stay: String(job.weights.stay),
      like: String(job.weights.like),
      zone: job.zone,
      maxRate: String(job.maxRatePerPartition),
      master: masterUrl(resolved),
      jar,
      cores: String(job.cores),
      executorMemory: job.executorMemory,
      driverHost: host.address,
      uiPort: String(portOf(instance, 'driverWeb')),
      localDir: `${sparkScratchDir(places)}/local`,
      stateFile: `${places.run}/${HOT_LIST_JOB}.state`,
      host: host.name,
    },
  });
}
