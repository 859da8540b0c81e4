import { BROKER_METRICS } from '../../model/queries/metrics.js';
import { shellQuote } from '../../errors/shell-quote.js';
import type {
  ComponentSpec,
  DataDir,
  Instance,
  Layout,
  PlannedFile,
  ResolvedInstances,
  DeployedConfigReader,
} from '../../model/component.js';
import { fillTemplate, readTemplate } from '../../service-files/formats/templates.js';
import { instanceDirsOf, portOf } from '../../model/queries/instances.js';
import { tmpDirFlag, consoleToolJvmFlags } from '../../service-files/jvm.js';
import { planBundleInstall, baseDirLayout, hostDirsOf, type HostDirs } from '../../service-files/paths.js';
import { createNodeIdListReader } from '../../service-files/formats/roster.js';
import { fileUrl, buildJvmService, runningConfigCopyPath } from '../../service-files/jvm-service.js';
import { jmxExporterLayout } from '../../service-files/jmx-exporter.js';
import { zkBrokerConfigKeys } from './config/keys.js';
import { zkSessionExpiryWaitScript } from './session-expiry.js';
import { renderBrokerIdList, consumerProperties, producerProperties, serverProperties } from './config/properties.js';
import { kafkaDistributionDirs } from '../distribution.js';
import { readProperties, splitList } from '../../service-files/formats/properties-parser.js';
import { javaHomeExpression } from '../../service-files/java-home.js';

const numberOf = (text: string | undefined): number | null => (text !== undefined && /^\d+$/.test(text.trim()) ? Number(text) : null);

/** Reads a broker's id, address, log directories and ZooKeeper connection from its deployed server.properties. */
const zkBrokerConfigReader: DeployedConfigReader = {
  dirsKey: 'log.dirs',
  anyMemberSuffices: true,
  read(text) {
    const properties = readProperties(text);
    const connect = properties.get('zookeeper.connect') ?? '';
    const slash = connect.indexOf('/');
    const servers = splitList(slash < 0 ? connect : connect.slice(0, slash));
    const port = numberOf(properties.get('port'));
    return {
      id: numberOf(properties.get('broker.id')),
      address: properties.get('host.name') ?? null,
      ports: port === null ? {} : { broker: port },
      // Kafka uses log.dir only if log.dirs is not set.
      dataDirs: splitList(properties.get('log.dirs') ?? properties.get('log.dir')),
      quorumMembers: new Map(servers.map((server) => [server.replace(/:\d+$/, ''), /:(\d+)$/.exec(server)?.[1] ?? '2181'])),
      chroot: slash < 0 ? '' : connect.slice(slash),
    };
  },
};

export const zkBrokerSpec: ComponentSpec = {
  name: 'kafka',
  title: 'Kafka broker',
  needs: ['zookeeper'],
  tier: 'storage',
  placement: 'all',
  section: {
    key: 'kafka',
    heap: '512m',
    ports: { broker: 9092 },
    dirs: { 'log.dirs': '<home>/kafka-logs' },
    configDirs: ['log.dirs'],
    config: {},
  },
  id: { key: 'brokerId', first: 0, last: 2_147_483_647, keptOnReplace: true },
  roster: createNodeIdListReader('brokers.properties', 'broker'),
  metrics: BROKER_METRICS,
  formsQuorum: false,
  keys: zkBrokerConfigKeys,
  softwareDirs: kafkaDistributionDirs,
  minJava: 8,
  deployedConfig: zkBrokerConfigReader,
  layout,
};

function layout(instance: Instance, resolved: ResolvedInstances): Layout {
  const { host } = instance;
  const places = hostDirsOf(resolved.cluster, host);
  const software = planBundleInstall('kafka', instance, resolved);
  const properties = { path: `${places.conf}/server.properties`, text: serverProperties(instance, resolved), mode: 0o644 };
  const dataDirs = instanceDirsOf(instance, 'log.dirs').map((path) => dataDir(path, instance, resolved));
  const exporter = jmxExporterLayout(zkBrokerSpec, 'kafka/metrics.yaml', instance, resolved);
  const { service, files } = buildJvmService(instance, places, {
    data: { records: dataDirs, config: properties.path },
    mainClass: 'kafka.Kafka',
    arguments: [properties.path],
    heap: instance.settings.heap,
    flags: exporter.flags,
    configFiles: [properties, ...exporter.configFiles],
    preStart: zkSessionExpiryWaitScript(instance, resolved, places, software.dir),
    log4j: { path: `${places.conf}/kafka-log4j.properties`, text: readTemplate('kafka/log4j.properties'), mode: 0o644 },
    classPath: [`${software.dir}/libs/*`],
    software: [software, ...exporter.software],
    logs: ['kafka.log', 'kafka.out', 'kafka-controller.log', 'kafka-state-change.log', 'kafka-cleaner.log'],
    stopMs: 180_000,
    sampledDirs: dataDirs.map(({ path }) => path),
  });
  return {
    ports: [{ name: 'broker', address: host.address, port: portOf(instance, 'broker'), admin: true }, ...exporter.ports],
    connectsTo: ['zookeeper', 'kafka'],
    dirs: baseDirLayout(host, places),
    dataDirs,
    bundles: [software, ...exporter.software],
    files: [
      ...files,
      { path: `${places.conf}/brokers.properties`, text: renderBrokerIdList(resolved), mode: 0o644 },
      { path: `${places.conf}/producer.properties`, text: producerProperties(resolved), mode: 0o644 },
      { path: `${places.conf}/consumer.properties`, text: consumerProperties(resolved), mode: 0o644 },
      ...toolFiles(instance, places),
    ],
    service,
    stateFile: null,
    config: { path: properties.path, started: runningConfigCopyPath(places, 'kafka') },
    heaps: [instance.settings.heap],
  };
}

/** The environment for Kafka's command-line tools, so that an operator can run them on the host. */
function toolFiles({ java }: Instance, places: HostDirs): readonly PlannedFile[] {
  const log4j = { path: `${places.conf}/tools-log4j.properties`, text: readTemplate('kafka/tools-log4j.properties'), mode: 0o644 };
  const env = fillTemplate(readTemplate('kafka/tools.env'), {
    javaHome: javaHomeExpression(java, places),
    jvmFlags: shellQuote([...consoleToolJvmFlags(java), tmpDirFlag(places)].join(' ')),
    log4j: shellQuote(`-Dlog4j.configuration=${fileUrl(log4j.path)}`),
    logDir: shellQuote(places.log),
  });
  return [log4j, { path: `${places.conf}/tools.env`, text: env, mode: 0o644 }];
}

/** Exists at a file system's root. Kafka 0.8.2.1 treats every directory in a log directory as a partition, and crashes on this name. */
const LOST_FOUND = 'lost+found';

const dataDir = (path: string, { id }: Instance, { cluster }: ResolvedInstances): DataDir => ({
  path,
  record: { schemaVersion: 1, cluster: cluster.name, component: 'kafka', id },
  allowedEntries: [LOST_FOUND],
  fatal: [LOST_FOUND],
  entryPattern: String.raw`^(.+-[0-9]+|\.lock|(meta\.properties|[a-z-]+-offset-checkpoint)(\.tmp)?|\.kafka_cleanshutdown)$`,
  // Replica directories are named `<topic>-<partition>`. A leftover temporary copy of fams-ops.json also matches that pattern.
  holdsData: (entries) => entries.some((name) => /.-\d+$/.test(name) && !name.startsWith('.fams-ops.json.')),
  minFreeKb: 256 * 1024,
});
