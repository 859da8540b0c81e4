import type { SoftwareInstallPaths, DataDir, Instance, PlannedFile, ResolvedInstances } from '../../model/component.js';
import type { Host } from '../../model/cluster.js';
import type { PlannedCertificate } from '../../model/membership.js';
import type { CertificateName, ClusterPki, CertificateValidity } from '../../model/pki.js';
import { instanceEndpoint, instancesOf } from '../../cluster/instances.js';
import { KAFKA_COMPONENT } from '../../cluster/brokers.js';
import { fillTemplate } from '../../service/files/placeholders.js';
import { escapePropertyValue, renderProperties } from '../../service/files/properties.js';
import { readTemplate } from '../../service/files/templates.js';
import type { HostDirs } from '../../service/paths.js';
import { formatCertComment } from './security/certificate-line.js';
import { CONTROLLER_LISTENER, INTERNAL_LISTENER } from './config/listeners.js';
import { renderReplacedHostsConfig } from './quorum/replaced-hosts-config.js';

export const clusterIdPath = ({ conf }: HostDirs): string => `${conf}/cluster.id`;
export const caCertPath = ({ conf }: HostDirs): string => `${conf}/ca.crt`;
const keystore = ({ conf }: HostDirs): string => `${conf}/node.pem`;

export const quorumBootstrapServers = (resolved: ResolvedInstances): string =>
  instancesOf(resolved, 'controller')
    .map((member) => instanceEndpoint(member, CONTROLLER_LISTENER.port))
    .join(',');

export const nodeCertificate = ({ host }: Instance, { conf }: HostDirs, { trust }: ResolvedInstances): PlannedCertificate => ({
  path: `${conf}/node.pem`,
  publicPath: `${conf}/node.crt`,
  name: 'node',
  address: host.address,
  ...(host.advertise !== undefined && host.advertise.host !== host.address && { advertised: host.advertise.host }),
  ...plannedCertValidity(trust, host, 'node'),
});

/** The planned validity period of a certificate; empty until the host facts have been gathered. */
export const plannedCertValidity = (trust: ClusterPki | null, host: Host, name: CertificateName): CertificateValidity =>
  trust?.certificates.get(host.name)?.[name] ?? { since: '', until: '' };

/**
 * The value of `super.users`: the nodes, fams-ops and, with a plaintext listener, ANONYMOUS. Brokers forward client requests to the
 * controllers, so a controller must allow ANONYMOUS before the first broker opens that listener and until the last one has closed it.
 */
function superUsers({ component }: Instance, { cluster, trust }: ResolvedInstances): string {
  const allowsAnonymous = cluster.access !== 'closed' || (component !== KAFKA_COMPONENT && trust?.open === true);
  return ['User:CN=node', 'User:CN=fams-ops', ...(allowsAnonymous ? ['User:ANONYMOUS'] : [])].join(';');
}

/** The mTLS and authorization section of a node's properties file. */
export const securityProperties = (instance: Instance, places: HostDirs, resolved: ResolvedInstances): string => {
  const { since, until } = nodeCertificate(instance, places, resolved);
  const lines = fillTemplate(readTemplate('kafka/4/entry.properties'), {
    certificate: formatCertComment({ since, until, authority: resolved.trust?.authority.name ?? '' }),
    keystore: escapePropertyValue(keystore(places)),
    truststore: escapePropertyValue(caCertPath(places)),
    superUsers: superUsers(instance, resolved),
  }).trimEnd();
  // Only controllers block replaced hosts, because an application may later reuse such an address to reach the brokers.
  return instance.component === KAFKA_COMPONENT
    ? lines
    : lines + renderReplacedHostsConfig(instance.settings.config, resolved.trust?.replaced ?? []);
};

/** Files that a broker and a controller on the same host share. */
export const sharedKraftNodeFiles = (places: HostDirs, resolved: ResolvedInstances): readonly PlannedFile[] => [
  { path: clusterIdPath(places), text: `${resolved.trust?.clusterId ?? ''}\n`, mode: 0o644 },
  { path: `${places.conf}/tools.properties`, text: toolsProperties(places, resolved), mode: 0o644 },
];

/** The CA truststore, which a node reads only at startup. */
export const truststoreFile = (places: HostDirs, { trust }: ResolvedInstances): PlannedFile => ({
  path: caCertPath(places),
  text: trust?.authorities ?? '',
  mode: 0o644,
});

const toolsProperties = (places: HostDirs, resolved: ResolvedInstances): string =>
  renderProperties({
    template: readTemplate('kafka/4/tools.properties'),
    values: {
      brokers: instancesOf(resolved, KAFKA_COMPONENT)
        .map((broker) => instanceEndpoint(broker, INTERNAL_LISTENER.port))
        .join(','),
      keystore: keystore(places),
      truststore: caCertPath(places),
    },
  });

export const log4j2File = (component: string, { conf }: HostDirs): PlannedFile => ({
  path: `${conf}/${component}-log4j2.properties`,
  text: fillTemplate(readTemplate('kafka/4/log4j2.properties'), { name: component }),
  mode: 0o644,
});

export const classPathOf = (software: SoftwareInstallPaths): string => `${software.dir}/libs/*`;

/** This directory exists if the data directory is the root of a file system. */
const LOST_FOUND = 'lost+found';

/** @param holdsData whether the directory contains data; must ignore the files that storage formatting creates */
export const nodeDataDir = (
  path: string,
  { id, component }: Instance,
  { cluster }: ResolvedInstances,
  holdsData: DataDir['holdsData'],
): DataDir => ({
  path,
  record: { schemaVersion: 1, cluster: cluster.name, component, id },
  allowedEntries: [LOST_FOUND],
  entryPattern: String.raw`^(.+-[0-9]+|.+-(delete|future|stray)|\.lock|meta\.properties|bootstrap\.checkpoint|[a-z-]+-offset-checkpoint|\.kafka_cleanshutdown)(\.tmp)?$`,
  holdsData,
  minFreeKb: 256 * 1024,
});
