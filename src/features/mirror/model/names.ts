// The names that the mirror uses in Kafka and on the hosts. Clusters depend on them, so they never change.
import { MIRROR_CHECKPOINTS, MIRROR_RECORDS } from '../../connect/model/feature-connectors.js';
import type { Cluster, Host } from '../../../model/cluster.js';
import { hostDirsOf } from '../../../service-files/paths.js';

/** Also the prefix of the connectors' names, on which the ACL for their transactional ids relies. */
export const MIRROR_NAME = 'fams-ops-mirror';

export const RECORDS_CONNECTOR = MIRROR_RECORDS.name;
export const CHECKPOINTS_CONNECTOR = MIRROR_CHECKPOINTS.name;
export const MIRROR_CONNECTORS: readonly string[] = [RECORDS_CONNECTOR, CHECKPOINTS_CONNECTOR];

export const isMirrorConnector = ({ name }: { readonly name: string }): boolean => MIRROR_CONNECTORS.includes(name);

/** Roles instead of cluster names, which can be equal. */
export const SOURCE_ALIAS = 'fams-ops-primary';
export const TARGET_ALIAS = 'fams-ops-standby';

export const CHECKPOINTS_TOPIC = `${SOURCE_ALIAS}.checkpoints.internal`;
export const MIRROR_TOPICS: readonly string[] = [`mm2-offset-syncs.${SOURCE_ALIAS}.internal`, CHECKPOINTS_TOPIC];

/** See jobs/connect. */
export const MIRROR_CONNECTOR_CLASS = MIRROR_RECORDS.className;

export const MIRROR_PASSWORD_FILE = `${MIRROR_NAME}@password@1`;

export const mirrorRecordPath = (cluster: Cluster, host: Host): string => `${hostDirsOf(cluster, host).conf}/mirror.json`;

/** The client config with which a broker asks the peer; see fence.ts. */
export const peerConfigPath = (cluster: Cluster, host: Host): string => `${hostDirsOf(cluster, host).conf}/mirror-peer.properties`;

export const comparisonsPath = (cluster: Cluster, host: Host): string => `${hostDirsOf(cluster, host).conf}/mirror-comparisons.json`;

/** The topics of Kafka, fams-ops and MirrorMaker 2. */
const INTERNAL_TOPIC = /^(__|\.|fams-ops-|mm2.*\.internal$)|\.checkpoints\.internal$/;

export const isSelectedTopic = (topic: string, patterns: readonly string[]): boolean =>
  !INTERNAL_TOPIC.test(topic) && patterns.some((one) => (one.endsWith('*') ? topic.startsWith(one.slice(0, -1)) : topic === one));

/** MirrorMaker 2 does not copy the offsets of these groups. */
export const THROWAWAY_GROUPS = 'console-consumer-.*';

export const isThrowawayGroup = (group: string): boolean => new RegExp(`^${THROWAWAY_GROUPS}$`).test(group);
