// The Connect settings of an inventory that the mirror uses.
import type { Connector } from '../../connect/model/settings.js';
import { sinkGroupOf } from '../../connect/model/names.js';
import type { Cluster } from '../../../model/cluster.js';
import { isSink } from '../../connect/model/connector-type.js';

export const hasWorkers = ({ connect }: Cluster): boolean => connect !== undefined;

export const declaredConnectorsOf = ({ connect }: Cluster): readonly Connector[] => connect?.connectors ?? [];

export const sinkGroupsOf = (cluster: Cluster): readonly string[] => declaredConnectorsOf(cluster).filter(isSink).map(sinkGroupOf);
