import { QUORUM_METRICS } from '../../../model/queries/metrics.js';
import { quoteShellArg } from '../../../errors/shell-quote.js';
import type {
  ComponentSpec,
  DataDir,
  Instance,
  Layout,
  PortSpec,
  ResolvedInstances,
  DeployedConfigReader,
} from '../../../model/component.js';
import { instanceDirOf, instancesOf, portOf } from '../../../model/queries/instances.js';
import { kafkaDistributionDirs } from '../../distribution.js';
import { planBundleInstall, baseDirLayout, hostDirsOf } from '../../../service-files/paths.js';
import { formatPropertyLines, renderProperties } from '../../../service-files/formats/properties.js';
import { createNodeIdListReader } from '../../../service-files/formats/roster.js';
import { buildJvmService, runningConfigCopyPath } from '../../../service-files/jvm-service.js';
import { readTemplate } from '../../../service-files/formats/templates.js';
import { jmxExporterLayout } from '../../../service-files/jmx-exporter.js';
import { zookeeperConfigKeys } from './keys.js';
import { readProperties } from '../../../service-files/formats/properties-parser.js';

/** Reads a ZooKeeper server's id, data directory and peers from its deployed zookeeper.properties. */
const zookeeperConfigReader: DeployedConfigReader = {
  dirsKey: 'dataDir',
  anyMemberSuffices: false,
  read(text) {
    const properties = readProperties(text);
    const address = properties.get('clientPortAddress') ?? null;
    const dataDir = properties.get('dataDir');
    const client = Number(properties.get('clientPort'));
    const servers = [...properties].flatMap(([key, value]) => {
      const id = /^server\.(\d+)$/.exec(key)?.[1];
      const [, host, ports] = /^(.*?):(\d+:\d+)/.exec(value) ?? [];
      return id === undefined || host === undefined || ports === undefined ? [] : [{ id: Number(id), host, ports }];
    });
    const self = servers.find(({ host }) => host === address);
    return {
      id: self?.id ?? null,
      address,
      ports: Number.isInteger(client) && client > 0 ? { client } : {},
      dataDirs: dataDir === undefined ? [] : [dataDir],
      // A standalone server has no server.N line and no quorum ports.
      quorumMembers: new Map(servers.length > 0 || address === null ? servers.map(({ host, ports }) => [host, ports]) : [[address, '']]),
      chroot: null,
    };
  },
};

/** The timing values from the 2015 Kafka and Spark tutorial that fams-ops is based on. */
const DEFAULT_CONFIG = { tickTime: '2000', initLimit: '5', syncLimit: '2' };

export const zookeeperSpec: ComponentSpec = {
  name: 'zookeeper',
  title: 'ZooKeeper',
  needs: [],
  tier: 'storage',
  placement: 'all',
  section: {
    key: 'zookeeper',
    heap: '256m',
    ports: { client: 2181, peer: 2888, election: 3888 },
    dirs: { dataDir: '<home>/zk_data' },
    configDirs: [],
    config: DEFAULT_CONFIG,
  },
  id: { key: 'zookeeperId', first: 1, last: 255, keptOnReplace: false },
  roster: createNodeIdListReader('zookeeper.properties', 'server'),
  metrics: QUORUM_METRICS,
  formsQuorum: true,
  keys: zookeeperConfigKeys,
  softwareDirs: kafkaDistributionDirs,
  minJava: 8,
  deployedConfig: zookeeperConfigReader,
  layout,
};

function layout(instance: Instance, resolved: ResolvedInstances): Layout {
  const { host, id } = instance;
  const places = hostDirsOf(resolved.cluster, host);
  const software = planBundleInstall('kafka', instance, resolved);
  const path = instanceDirOf(instance, 'dataDir');
  const properties = { path: `${places.conf}/zookeeper.properties`, text: zookeeperProperties(instance, resolved), mode: 0o644 };
  const dataDirs = [dataDir(path, instance, resolved)];
  const setAside = { path: `${places.bin}/set-aside.sh`, text: readTemplate('zookeeper/set-aside.sh'), mode: 0o755 };
  const exporter = jmxExporterLayout(zookeeperSpec, 'zookeeper/metrics.yaml', instance, resolved);
  const { service, files } = buildJvmService(instance, places, {
    data: { records: dataDirs, config: properties.path },
    peers: instancesOf(resolved, 'zookeeper').map((server) => server.host.address),
    mainClass: 'org.apache.zookeeper.server.quorum.QuorumPeerMain',
    arguments: [properties.path],
    heap: instance.settings.heap,
    // Without this flag, ZooKeeper 3.4.6 exits because reload4j lacks the JMX classes of log4j 1.2.
    flags: ['-Dzookeeper.jmx.log4j.disable=true', ...exporter.flags],
    configFiles: [properties, ...exporter.configFiles],
    log4j: { path: `${places.conf}/zookeeper-log4j.properties`, text: readTemplate('zookeeper/log4j.properties'), mode: 0o644 },
    classPath: [`${software.dir}/libs/*`],
    software: [software, ...exporter.software],
    preStart: { path: `${places.bin}/zookeeper.before`, text: `sh ${[setAside.path, path].map(quoteShellArg).join(' ')}\n`, mode: 0o755 },
    logs: ['zookeeper.log', 'zookeeper.out'],
    stopMs: 30_000,
  });
  const ports = boundPorts(resolved).map((name) => ({ name, address: host.address, port: portOf(instance, name), ...PORT_USES[name] }));
  return {
    ports: [...ports, ...exporter.ports],
    connectsTo: [],
    dirs: baseDirLayout(host, places),
    dataDirs,
    bundles: [software, ...exporter.software],
    files: [{ path: `${path}/myid`, text: `${id}\n`, mode: 0o644 }, setAside, ...files],
    service,
    stateFile: null,
    config: { path: properties.path, started: runningConfigCopyPath(places, 'zookeeper') },
    heaps: [instance.settings.heap],
  };
}

/** ZooKeeper 3.4 logs a stack trace when a client disconnects without sending anything, or a non-member uses the leader's peer port. */
const PORT_USES: Readonly<Record<string, Partial<PortSpec>>> = {
  client: { admin: true, closingText: 'ruok' },
  peer: { peersOnly: true, leaderOnly: true },
  election: { peersOnly: true },
};

/** A standalone server opens no quorum ports. */
const boundPorts = (resolved: ResolvedInstances): readonly string[] => (isEnsemble(resolved) ? ['client', 'peer', 'election'] : ['client']);

const isEnsemble = (resolved: ResolvedInstances): boolean => instancesOf(resolved, 'zookeeper').length > 1;

const dataDir = (path: string, { id }: Instance, { cluster }: ResolvedInstances): DataDir => ({
  path,
  record: { schemaVersion: 1, cluster: cluster.name, component: 'zookeeper', id },
  // Neither is data: lost+found exists at the root of a file system, and myid may have been created by hand.
  allowedEntries: ['lost+found', 'myid'],
  entryPattern: String.raw`^(version-2|myid|zookeeper_server\.pid)$`,
  counted: 'version-2/snapshot.',
  epochFile: 'version-2/acceptedEpoch',
  // ZooKeeper creates this directory for its snapshots and transaction logs on its first start.
  holdsData: (entries) => entries.includes('version-2'),
  // Room for two transaction logs, each preallocated in 64 MiB blocks.
  minFreeKb: 128 * 1024,
});

function zookeeperProperties(instance: Instance, resolved: ResolvedInstances): string {
  const { host, id, settings } = instance;
  const { tickTime, initLimit, syncLimit } = { ...DEFAULT_CONFIG, ...settings.config };
  return renderProperties({
    template: readTemplate('zookeeper/zookeeper.properties'),
    values: {
      id: String(id),
      tickTime,
      initLimit,
      syncLimit,
      dataDir: instanceDirOf(instance, 'dataDir'),
      clientPort: String(portOf(instance, 'client')),
      address: host.address,
    },
    blocks: { ensemble: isEnsemble(resolved) ? ensembleLines(resolved) : '' },
    config: settings.config,
  });
}

/** A standalone server gets no `server.N` line, because ZooKeeper would log an error and ignore it. */
function ensembleLines(resolved: ResolvedInstances): string {
  const servers = instancesOf(resolved, 'zookeeper').map((server): readonly [string, string] => [
    `server.${server.id}`,
    [server.host.address, portOf(server, 'peer'), portOf(server, 'election')].join(':'),
  ]);
  const template = readTemplate('zookeeper/ensemble.properties');
  return renderProperties({ template, values: {}, blocks: { servers: formatPropertyLines(servers) } });
}
