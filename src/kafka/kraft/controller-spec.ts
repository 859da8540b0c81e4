// Component spec and host layout of a KRaft controller.
import { QUORUM_METRICS } from '../../model/queries/metrics.js';
import type { ComponentSpec, Instance, Layout, ResolvedInstances } from '../../model/component.js';
import type { CaKeyFile, PlannedCertificate } from '../../model/membership.js';
import { instanceDirOf, portOf, memoizePerCluster } from '../../model/queries/instances.js';
import { createNodeIdListReader } from '../../service-files/formats/roster.js';
import { NEWEST_RELEASE_CONFIG_KEYS } from './config/keys.js';
import { storageFormatParams, initialQuorumOf } from './storage-format.js';
import { CONTROLLER_LISTENER } from './config/listeners.js';
import { nodeDataDir, plannedCertValidity, kraftNodeLayout } from './node-layout.js';
import { renderNodeProperties, renderNodeIdList } from './config/node-properties.js';
import { blockReplacedHosts } from './quorum/replaced-hosts-config.js';
import { kraftConfigReader } from './config/deployed-config.js';
import { kafkaDistributionDirs } from '../distribution.js';
import { JIT_C1_ONLY_FLAG } from '../../service-files/jvm.js';
import { planBundleInstall, hostDirsOf, type HostDirs } from '../../service-files/paths.js';
import { RUNNING_CONFIG_COPY_FILE } from '../../service-files/jvm-service.js';
import { hasCertificateUsers } from '../../model/queries/users.js';
import type { CertificateAuthority } from '../../model/pki.js';

export const CONTROLLER = 'controller' as const;
const PORT_KEY = CONTROLLER_LISTENER.port;

export const controllerSpec: ComponentSpec = {
  name: CONTROLLER,
  title: 'Kafka controller',
  needs: [],
  tier: 'storage',
  placement: 'odd',
  section: {
    key: 'controller',
    heap: '256m',
    ports: { controller: 9095 },
    dirs: { dataDir: '<home>/kafka-controller' },
    configDirs: [],
    config: {},
  },
  // Brokers and controllers share one id space.
  id: { key: 'controllerId', first: 3001, last: 2_147_483_647, keptOnReplace: true },
  roster: createNodeIdListReader('controllers.properties', CONTROLLER),
  metrics: QUORUM_METRICS,
  formsQuorum: true,
  keys: NEWEST_RELEASE_CONFIG_KEYS.controller,
  softwareDirs: kafkaDistributionDirs,
  minJava: 17,
  deployedConfig: kraftConfigReader,
  layout,
};

function layout(instance: Instance, resolved: ResolvedInstances): Layout {
  const { host } = instance;
  const places = hostDirsOf(resolved.cluster, host);
  const properties = { path: `${places.conf}/controller.properties`, text: controllerProperties(instance, places, resolved), mode: 0o644 };
  const initialQuorum = initialQuorumOf(instance, resolved, planBundleInstall('kafka', instance, resolved), properties.path);
  return kraftNodeLayout(controllerSpec, instance, resolved, {
    properties,
    jvm: { flags: [JIT_C1_ONLY_FLAG], stopMs: 60_000 },
    ports: [{ name: PORT_KEY, address: host.address, port: portOf(instance, PORT_KEY), admin: true, internal: true }],
    connectsTo: [CONTROLLER],
    dataDirs: [nodeDataDir(instanceDirOf(instance, 'dataDir'), instance, resolved, wasStarted)],
    files: [{ path: `${places.conf}/controllers.properties`, text: roster(resolved), mode: 0o644 }],
    membership: {
      caKey: caFiles(`${places.conf}/authority`, resolved.trust?.authority),
      ...(hasCertificateUsers(resolved.cluster) && {
        clientCaKey: caFiles(`${places.conf}/client-authority`, resolved.trust?.clients?.authority),
      }),
      passwordHistory: `${places.conf}/password-history`,
      format: storageFormatParams(instance, resolved, initialQuorum),
    },
    certificates: [adminCertificate(instance, places, resolved)],
  });
}

const caFiles = (stem: string, ca: CertificateAuthority | undefined): CaKeyFile => ({
  path: `${stem}.pem`,
  publicPath: `${stem}.crt`,
  sha256: ca?.key ?? '',
});

/** Whether the controller has ever run. A clean shutdown deletes `.lock`, so the config copy saved at each start counts too. */
const wasStarted = (entries: readonly string[]): boolean => entries.includes('.lock') || entries.includes(RUNNING_CONFIG_COPY_FILE);

/** The client certificate that fams-ops authenticates with. */
const adminCertificate = ({ host }: Instance, { conf }: HostDirs, { trust }: ResolvedInstances): PlannedCertificate => ({
  path: `${conf}/fams-ops.pem`,
  publicPath: `${conf}/fams-ops.crt`,
  name: 'fams-ops',
  address: null,
  ...plannedCertValidity(trust, host, 'fams-ops'),
});

const roster = memoizePerCluster((resolved) =>
  renderNodeIdList('kafka/4/controllers.properties', CONTROLLER, CONTROLLER, PORT_KEY, resolved),
);

function controllerProperties(instance: Instance, places: HostDirs, resolved: ResolvedInstances): string {
  const values = { dir: instanceDirOf(instance, 'dataDir'), address: instance.host.address, port: String(portOf(instance, PORT_KEY)) };
  const settings = { ...instance.settings, config: blockReplacedHosts(instance.settings.config, resolved.trust?.replaced ?? []) };
  return renderNodeProperties('kafka/4/controller.properties', values, { ...instance, settings }, places, resolved);
}
