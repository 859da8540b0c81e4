// The topics whose segments only Kafka may delete. Without metadata, the inventory, the last run and the files are the evidence.
import type { Topic } from '../../model/cluster.js';
import { isOwnName } from '../../model/queries/internal-topics.js';
import { isCompacted, isStaging } from '../../model/queries/topics.js';
import { brokerDefaultsOf } from '../consequences/broker-defaults.js';
import type { DiskIncident } from './incident.js';

/** The topics' own configs by name: from the metadata, or else as the last run has recorded them. */
export type KnownTopics = ReadonlyMap<string, Topic['config']>;

export type Protection = 'internal' | 'compacted' | 'restoring' | 'unknown';

export const isInternalName = (topic: string): boolean => topic.startsWith('__') || isOwnName(topic);

/** @returns a function that gives null for a topic whose oldest segments may be deleted */
export function protectionsOf({ observed, disks }: DiskIncident, known: KnownTopics): (topic: string) => Protection | null {
  const { resolved, metadata } = observed;
  const defaults = [
    ...brokerDefaultsOf(observed, new Map()).map(({ before }) => before),
    ...(metadata.ok
      ? metadata.value.topics.flatMap(({ config, inherited }) => (inherited && !('cleanup.policy' in config) ? [inherited] : []))
      : []),
  ];
  const inherited = defaults.find(isCompacted);
  const cleaned = new Set(disks.flatMap(({ replicas }) => replicas.filter(({ wasCompacted }) => wasCompacted).map(({ topic }) => topic)));
  return (topic) => {
    const declared = resolved.cluster.topics.find(({ name }) => name === topic);
    if (isInternalName(topic) || declared?.internal === true) return 'internal';
    const configs = [declared?.config, known.get(topic)].filter((config) => config !== undefined);
    if (cleaned.has(topic) || configs.some((config) => isCompacted({ ...inherited, ...config }))) return 'compacted';
    if (configs.some((config) => isStaging({ config }))) return 'restoring';
    return configs.length === 0 ? 'unknown' : null;
  };
}
