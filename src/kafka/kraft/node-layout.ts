import type {
  SoftwareInstallPaths,
  DataDir,
  Instance,
  PlannedFile,
  ResolvedInstances,
  ComponentSpec,
  Layout,
} from '../../model/component.js';
import type { Host } from '../../model/cluster.js';
import type { PlannedCertificate, ClusterMembershipFiles } from '../../model/membership.js';
import type { CertificateName, ClusterPki, CertificateValidity } from '../../model/pki.js';
import { instanceEndpoint, instancesOf, KAFKA_COMPONENT } from '../../model/queries/instances.js';
import { READ_COMMITTED_LINES } from '../../model/queries/isolation-level.js';
import { fillTemplate, readTemplate } from '../../service-files/formats/templates.js';
import { escapePropertyValue, renderProperties } from '../../service-files/formats/properties.js';
import { buildJvmService, runningConfigCopyPath, type JvmService } from '../../service-files/jvm-service.js';
import { baseDirLayout, hostDirsOf, planBundleInstall, type HostDirs } from '../../service-files/paths.js';
import { jmxExporterLayout } from '../../service-files/jmx-exporter.js';
import { formatCertComment } from './security/certificate-line.js';
import { CONTROLLER_LISTENER, INTERNAL_LISTENER, MTLS_LISTENER } from './config/listeners.js';
import { renderReplacedHostsConfig } from './quorum/replaced-hosts-config.js';
import { hasCertificateUsers, CERTIFICATE_PRINCIPAL_PREFIX } from '../../model/queries/users.js';
import { clientTruststorePath } from './security/client-trust.js';
import { oauthLayout, oauthProperties } from './security/oauth.js';

const caCertPath = ({ conf }: HostDirs): string => `${conf}/ca.crt`;
const keystore = ({ conf }: HostDirs): string => `${conf}/node.pem`;

export const quorumBootstrapServers = (resolved: ResolvedInstances): string =>
  instancesOf(resolved, 'controller')
    .map((member) => instanceEndpoint(member, CONTROLLER_LISTENER.port))
    .join(',');

const nodeCertificate = ({ host }: Instance, { conf }: HostDirs, { trust }: ResolvedInstances): PlannedCertificate => ({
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
  const acceptsCertificates = instance.component === KAFKA_COMPONENT && hasCertificateUsers(resolved.cluster);
  const { oauth } = resolved.cluster;
  const common = fillTemplate(readTemplate('kafka/4/entry.properties'), {
    certificate: formatCertComment({ since, until, authority: resolved.trust?.authority.name ?? '' }),
    keystore: escapePropertyValue(keystore(places)),
    truststore: escapePropertyValue(caCertPath(places)),
    superUsers: superUsers(instance, resolved),
    moreProtocols: acceptsCertificates ? `,${MTLS_LISTENER.name}:SSL` : '',
  }).trimEnd();
  const lines = oauth !== undefined && instance.component === KAFKA_COMPONENT ? `${common}\n${oauthProperties(oauth, places)}` : common;
  if (acceptsCertificates) {
    const values = { truststore: escapePropertyValue(clientTruststorePath(places)), prefix: CERTIFICATE_PRINCIPAL_PREFIX };
    return `${lines}\n${fillTemplate(readTemplate('kafka/4/client-certificates.properties'), values).trimEnd()}`;
  }
  // Only controllers block replaced hosts, because an application may later reuse such an address to reach the brokers.
  return instance.component === KAFKA_COMPONENT
    ? lines
    : lines + renderReplacedHostsConfig(instance.settings.config, resolved.trust?.replaced ?? []);
};

interface NodeParts extends Pick<Layout, 'ports' | 'connectsTo' | 'dataDirs' | 'files' | 'certificates' | 'listenerCertificate'> {
  readonly properties: PlannedFile;
  readonly jvm: Pick<JvmService, 'flags' | 'stopMs' | 'sampledDirs' | 'preStart'>;
  readonly membership: Pick<ClusterMembershipFiles, 'caKey' | 'clientCaKey' | 'passwordHistory' | 'format'>;
  /** The truststore of the client certificate listener. */
  readonly truststore?: PlannedFile;
}

/** Adds what brokers and controllers have in common. On the same host, they share these files. */
export function kraftNodeLayout(spec: ComponentSpec, instance: Instance, resolved: ResolvedInstances, own: NodeParts): Layout {
  const { component, host, settings } = instance;
  const { properties, dataDirs, jvm } = own;
  const places = hostDirsOf(resolved.cluster, host);
  const confFile = (name: string, text: string): PlannedFile => ({ path: `${places.conf}/${name}`, text, mode: 0o644 });
  const clusterId = confFile('cluster.id', `${resolved.trust?.clusterId ?? ''}\n`);
  const software = planBundleInstall('kafka', instance, resolved);
  const exporter = jmxExporterLayout(spec, 'kafka/metrics.yaml', instance, resolved);
  const oauth = oauthLayout(instance, resolved);
  const bundles = [software, ...exporter.software, ...oauth.software];
  const { service, files } = buildJvmService(instance, places, {
    ...jvm,
    data: { records: dataDirs, config: properties.path },
    mainClass: 'kafka.Kafka',
    arguments: [properties.path],
    heap: settings.heap,
    flags: [...(jvm.flags ?? []), ...exporter.flags, ...oauth.flags],
    // A node reads the truststore only at startup.
    configFiles: [
      properties,
      { path: caCertPath(places), text: resolved.trust?.authorities ?? '', mode: 0o644 },
      ...(own.truststore ? [own.truststore] : []),
      ...exporter.configFiles,
    ],
    log4j: confFile(`${component}-log4j2.properties`, log4jProperties(instance)),
    log4j2: true,
    classPath: [classPathOf(software), ...oauth.software.map(({ dir }) => `${dir}/*`)],
    cds: { name: 'kafka', classPath: [classPathOf(software)] },
    software: bundles,
    logs: [`${component}.log`, `${component}.out`],
  });
  const tools = toolsProperties(places, resolved);
  return {
    ports: [...own.ports, ...exporter.ports],
    connectsTo: own.connectsTo,
    dirs: baseDirLayout(host, places),
    dataDirs,
    bundles,
    files: [
      clusterId,
      confFile('tools.properties', `${tools}${READ_COMMITTED_LINES.join('\n')}\n`),
      confFile('tools-share.properties', tools),
      ...oauth.files,
      ...files,
      ...own.files,
    ],
    membership: { clusterId: clusterId.path, truststore: caCertPath(places), ...own.membership },
    certificates: [nodeCertificate(instance, places, resolved), ...(own.certificates ?? [])],
    ...(own.listenerCertificate && { listenerCertificate: own.listenerCertificate }),
    service,
    stateFile: null,
    config: { path: properties.path, started: runningConfigCopyPath(places, component) },
    heaps: [settings.heap],
  };
}

function log4jProperties({ component }: Instance): string {
  const common = fillTemplate(readTemplate('kafka/4/log4j2.properties'), { name: component });
  return component === KAFKA_COMPONENT ? `${common}\n${readTemplate('kafka/4/log4j2-broker.properties')}` : common;
}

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
