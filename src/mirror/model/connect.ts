// The part of Kafka Connect that the mirror builds on. Only flows/member/member.ts imports more: the REST client.
import type { Connector } from '../../connect/model/settings.js';
import { sinkGroupOf } from '../../connect/model/names.js';
import type { Cluster } from '../../model/cluster.js';
import { isSink } from '../../connect/model/connector-type.js';

export { reportedTargetState, type ConnectAdmin, type ConnectorOffset, type DeployedConnector } from '../../connect/model/admin.js';
export { changedKeys } from '../../connect/model/connector-config.js';
export { CONNECT, CONNECT_TOPICS, secretsDirOf, WORKER_GROUP } from '../../connect/model/names.js';
export { lacksTaskGeneration, rootCauseOf } from '../../connect/model/root-cause.js';
export type { ConnectorConfig } from '../../connect/model/settings.js';

export const hasWorkers = ({ connect }: Cluster): boolean => connect !== undefined;

export const declaredConnectorsOf = ({ connect }: Cluster): readonly Connector[] => connect?.connectors ?? [];

export const sinkGroupsOf = (cluster: Cluster): readonly string[] => declaredConnectorsOf(cluster).filter(isSink).map(sinkGroupOf);
