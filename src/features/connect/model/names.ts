// The names that Connect uses in Kafka and on the hosts. Clusters depend on them, so they never change.
import type { Cluster, Host } from '../../../model/cluster.js';
import { hostDirsOf } from '../../../service-files/paths.js';
import type { Connector } from './settings.js';

declare module '../../../model/cluster.js' {
  interface ComponentNames {
    readonly connect: 'connect';
  }
}

export const CONNECT = 'connect';
export const DEFAULT_CONNECT_VERSION = '4.3.2';
export const CONNECT_EXTENSION = 'connect-extension';

/** Not `connect`, which a user of that name could join by default. */
export const WORKER_GROUP = 'fams-ops-connect';

export const CONNECT_TOPICS = {
  configs: `${WORKER_GROUP}-configs`,
  offsets: `${WORKER_GROUP}-offsets`,
  status: `${WORKER_GROUP}-status`,
} as const;

export const pluginBundleName = (plugin: string): string => `plugin-${plugin}`;

/** The common name of the connector's certificate. */
export const certificateNameOf = (connector: string): `connector-${string}` => `connector-${connector}`;

export const SINK_GROUP_KEY = 'consumer.override.group.id';

export const sinkGroupOf = ({ name, config }: Pick<Connector, 'name' | 'config'>): string => config[SINK_GROUP_KEY] ?? `connect-${name}`;

export const secretsDirOf = (cluster: Cluster, host: Host): string => `${hostDirsOf(cluster, host).conf}/connect-secrets`;

/** The worker's copy of the REST certificate that it was started with. */
export const runningRestCertificateOf = (cluster: Cluster, host: Host): string => `${hostDirsOf(cluster, host).run}/connect-rest.pem`;
