import { BROKER_METRICS } from '../../model/queries/metrics.js';
import { BROKER_TOOLS } from '../../model/broker-tools.js';
import { shellQuote } from '../../errors/shell-quote.js';
import type { Host } from '../../model/cluster.js';
import type { ComponentSpec, Instance, Layout, PlannedFile, PortSpec, ResolvedInstances } from '../../model/component.js';
import { instanceDirsOf, portOf, KAFKA_COMPONENT, memoizePerCluster } from '../../model/queries/instances.js';
import { fillTemplate, readTemplate } from '../../service-files/formats/templates.js';
import { createNodeIdListReader } from '../../service-files/formats/roster.js';
import { tmpDirFlag, consoleToolJvmFlags } from '../../service-files/jvm.js';
import { hostDirsOf, planBundleInstall, type HostDirs } from '../../service-files/paths.js';
import { kafkaDistributionDirs } from '../distribution.js';
import { NEWEST_RELEASE_CONFIG_KEYS } from './config/keys.js';
import { listenerCertificateFiles, listenerKeystoreConfigs } from './security/listener-certificate.js';
import { storageFormatParams } from './storage-format.js';
import {
  brokerListenersFor,
  formatAdvertisedListeners,
  formatListenersConfig,
  INTERNAL_LISTENER,
  PLAINTEXT_LISTENER,
} from './config/listeners.js';
import { classPathOf, nodeDataDir, kraftNodeLayout } from './node-layout.js';
import { renderNodeProperties, renderNodeIdList } from './config/node-properties.js';
import { kraftConfigReader } from './config/deployed-config.js';
import { hasCertificateUsers } from '../../model/queries/users.js';
import { clientTruststoreText, clientTruststorePath } from './security/client-trust.js';
import { javaHomeExpression } from '../../service-files/java-home.js';

export const brokerSpec: ComponentSpec = {
  name: 'kafka',
  title: 'Kafka broker',
  needs: ['controller'],
  // A starting broker retries its connection until the controllers are up.
  awaits: ['controller'],
  tier: 'storage',
  placement: 'all',
  section: {
    key: 'kafka',
    heap: '512m',
    ports: { broker: 9092, secure: 9093, internal: 9094, mtls: 9096 },
    dirs: { 'log.dirs': '<home>/kafka-logs' },
    configDirs: ['log.dirs'],
    config: {},
  },
  id: { key: 'brokerId', first: 0, last: 2_147_483_647, keptOnReplace: true },
  roster: createNodeIdListReader('brokers.properties', 'broker'),
  metrics: BROKER_METRICS,
  formsQuorum: false,
  keys: NEWEST_RELEASE_CONFIG_KEYS.broker,
  softwareDirs: kafkaDistributionDirs,
  minJava: 17,
  deployedConfig: kraftConfigReader,
  layout,
};

function layout(instance: Instance, resolved: ResolvedInstances): Layout {
  const { host } = instance;
  const places = hostDirsOf(resolved.cluster, host);
  const dataDirs = instanceDirsOf(instance, 'log.dirs').map((path) => nodeDataDir(path, instance, resolved, holdsPartitions));
  const tools = planBundleInstall(BROKER_TOOLS.name, instance, resolved, `${places.bundles}/${BROKER_TOOLS.directory}`);
  const node = kraftNodeLayout(brokerSpec, instance, resolved, {
    properties: { path: `${places.conf}/server.properties`, text: serverProperties(instance, places, resolved), mode: 0o644 },
    jvm: { stopMs: 180_000, sampledDirs: dataDirs.map(({ path }) => path), preStart: preStartFile(places) },
    ports: brokerListenersFor(resolved.cluster).map(({ port }): PortSpec => ({
      name: port,
      address: host.address,
      port: portOf(instance, port),
      ...(port === INTERNAL_LISTENER.port ? { admin: true, internal: true } : { clients: true }),
      ...(port === PLAINTEXT_LISTENER.port && { isUnauthenticated: true }),
    })),
    connectsTo: ['controller', 'kafka'],
    dataDirs,
    files: [
      { path: `${places.conf}/brokers.properties`, text: roster(resolved), mode: 0o644 },
      toolsEnvFile(instance, places),
      ...demotionFiles(places, [classPathOf(planBundleInstall('kafka', instance, resolved)), `${tools.dir}/*`]),
    ],
    ...(hasCertificateUsers(resolved.cluster) && {
      truststore: { path: clientTruststorePath(places), text: clientTruststoreText(resolved.trust?.clients), mode: 0o644 },
    }),
    membership: { caKey: null, format: storageFormatParams(instance, resolved, null) },
    listenerCertificate: listenerCertificateFiles(places.conf),
  });
  // The broker does not load these classes, so a new build restarts nothing.
  return { ...node, bundles: [...node.bundles, tools] };
}

/** Ignores the metadata log, which is a broker's only directory if the broker started before the controllers. */
const holdsPartitions = (entries: readonly string[]): boolean =>
  entries.some((name) => /.-\d+$/.test(name) && name !== '__cluster_metadata-0' && !name.startsWith('.fams-ops.json.'));

/** The class path comes last, because the supervisor runs the script as soon as that file exists. */
const demotionFiles = ({ bin }: HostDirs, classPath: readonly string[]): readonly PlannedFile[] => [
  { path: `${bin}/demote.sh`, text: readTemplate('service/demote.sh'), mode: 0o755 },
  { path: `${bin}/kafka.demote`, text: `${classPath.join(':')}\n`, mode: 0o644 },
];

/** Every broker has it, so that setting up a standby restarts none. */
const preStartFile = ({ base, bin }: HostDirs): PlannedFile => ({
  path: `${bin}/kafka.before`,
  text: fillTemplate(readTemplate('kafka/4/kafka.before'), { base: shellQuote(base) }),
  mode: 0o755,
});

/** Environment for operators who run Kafka's own command-line tools on the host. */
const toolsEnvFile = ({ java }: Instance, places: HostDirs): PlannedFile => ({
  path: `${places.conf}/tools.env`,
  text: fillTemplate(readTemplate('kafka/4/tools.env'), {
    javaHome: javaHomeExpression(java, places),
    jvmFlags: shellQuote([...consoleToolJvmFlags(java), tmpDirFlag(places)].join(' ')),
  }),
  mode: 0o644,
});

const roster = memoizePerCluster((resolved) =>
  renderNodeIdList('kafka/brokers.properties', 'broker', KAFKA_COMPONENT, INTERNAL_LISTENER.port, resolved),
);

/** The broker configs that follow from the host's `rack`, `advertise` and `tls`. */
const hostConfigs = (host: Host, { conf }: HostDirs, { cluster }: ResolvedInstances): Readonly<Record<string, string>> => ({
  ...(host.rack !== undefined && { 'broker.rack': host.rack }),
  ...(host.advertise !== undefined && { 'advertised.listeners': formatAdvertisedListeners(host, cluster) }),
  ...(host.tls !== undefined && listenerKeystoreConfigs(listenerCertificateFiles(conf), hasCertificateUsers(cluster))),
});

const serverProperties = (instance: Instance, places: HostDirs, resolved: ResolvedInstances): string =>
  renderNodeProperties(
    'kafka/4/server.properties',
    {
      logDirs: instanceDirsOf(instance, 'log.dirs').join(','),
      listeners: formatListenersConfig(instance, brokerListenersFor(resolved.cluster)),
    },
    {
      ...instance,
      settings: { ...instance.settings, config: { ...instance.settings.config, ...hostConfigs(instance.host, places, resolved) } },
    },
    places,
    resolved,
  );
