import type { Instance, Layout, ResolvedInstances } from '../../../model/component.js';
import type { StreamingComponentSpec } from '../../../model/spark-generation.js';
import { PRODUCER_JOB } from '../../../model/queries/jobs.js';
import { instanceEndpoint, instancesOf } from '../../../model/queries/instances.js';
import { baseDirLayout, hostDirsOf } from '../../../service-files/paths.js';
import { renderProperties } from '../../../service-files/formats/properties.js';
import { buildJvmService } from '../../../service-files/jvm-service.js';
import { clientCaFiles, clientCertificates, clientConfigFlags, jobClientConfigFiles } from '../spark/kafka-client.js';
import { sparkLogConfig } from '../spark/paths.js';
import { sparkInventorySection } from '../spark/section.js';
import { sparkGenerationOf } from '../spark/generations.js';
import { streamingJobsBundle, jobsClassPath, sparkCdsArchive, sparkBundle } from '../spark/software.js';
import { readTemplate } from '../../../service-files/formats/templates.js';
import { sparkAppPortRange } from '../spark/application-ports.js';

/** A small heap is enough: the producer only buffers unacknowledged records. */
export const PRODUCER_HEAP = '96m';
export const PRODUCER_MAIN_CLASS = 'fams.streaming.UserBehaviorMsgProducer';
export const PRODUCER_CONFIG_FILE = 'user-behavior.properties';

export const producerSpec: StreamingComponentSpec = {
  name: PRODUCER_JOB,
  title: 'Page-view event producer',
  needs: ['kafka'],
  placement: 'last',
  section: sparkInventorySection({}),
  softwareDirs: () => [],
  acls: ({ streaming }) => ({ read: [], write: [streaming.producer.topic], groups: [], transactions: [], readsNoConfigs: true }),
  layout,
};

function layout(instance: Instance, resolved: ResolvedInstances): Layout {
  const { host } = instance;
  const places = hostDirsOf(resolved.cluster, host);
  // The Kafka client comes with Spark's jars.
  const spark = sparkBundle(instance, resolved);
  const jobs = streamingJobsBundle(instance, resolved);
  const client = sparkGenerationOf(resolved.cluster).clientFilesOf(PRODUCER_JOB, instance, resolved);
  const properties = { path: `${places.conf}/${PRODUCER_CONFIG_FILE}`, text: producerProperties(instance, resolved), mode: 0o644 };
  const { service, files } = buildJvmService(instance, places, {
    mainClass: PRODUCER_MAIN_CLASS,
    flags: clientConfigFlags(client),
    arguments: [properties.path],
    heap: PRODUCER_HEAP,
    configFiles: [properties, ...jobClientConfigFiles(client)],
    ...sparkLogConfig(PRODUCER_JOB, places, resolved),
    classPath: jobsClassPath(instance, resolved),
    cds: sparkCdsArchive(instance, resolved),
    software: [spark, jobs],
    logs: ['producer.out', 'producer.log'],
    stopMs: 60_000,
  });
  return {
    ports: [],
    portRanges: [sparkAppPortRange(resolved.cluster)],
    connectsTo: ['kafka'],
    dirs: baseDirLayout(host, places),
    dataDirs: [],
    bundles: [spark, jobs],
    files: [...files, ...clientCaFiles(client)],
    ...clientCertificates(client),
    service,
    stateFile: `${places.run}/${PRODUCER_JOB}.state`,
    config: null,
    heaps: [PRODUCER_HEAP],
  };
}

function producerProperties({ host }: Instance, resolved: ResolvedInstances): string {
  const { topic, everyMs, messages, pages, clicks, stay, likes, seed } = resolved.cluster.streaming.producer;
  const brokers = instancesOf(resolved, 'kafka').map((broker) => instanceEndpoint(broker, sparkGenerationOf(resolved.cluster).brokerPort));
  return renderProperties({
    template: readTemplate('jobs/user-behavior.properties'),
    values: {
      brokers: brokers.join(','),
      topic,
      everyMs: String(everyMs),
      fewest: String(messages[0]),
      most: String(messages[1]),
      pages: String(pages),
      fewestClicks: String(clicks[0]),
      mostClicks: String(clicks[1]),
      shortest: String(stay[0]),
      longest: String(stay[1]),
      minus: String(likes[0]),
      zero: String(likes[1]),
      plus: String(likes[2]),
      seed: seed === null ? '' : String(seed),
      stateFile: `${hostDirsOf(resolved.cluster, host).run}/${PRODUCER_JOB}.state`,
      host: host.name,
    },
  });
}
