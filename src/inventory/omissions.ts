// The lines whose loss makes an inventory invalid. The errors then blame other lines, and their hints would remove what is deployed.
import { newestKafkaReleases } from '../kafka/index.js';
import type { Cluster } from '../model/cluster.js';
import { isObject } from '../util/json.js';

export type OmittedLine = 'cluster' | 'kafka.version' | 'host';

/** An inventory that would be valid with one more line. */
export interface Omission {
  readonly line: OmittedLine;
  /** Good only for reading the hosts, because it may have a placeholder for the missing value. */
  readonly draft: Cluster;
}

/** The .invalid domain never resolves. */
export const PLACEHOLDER_HOST = 'omitted.invalid';

interface Completion {
  readonly line: OmittedLine;
  readonly value: object;
}

/** The inventory with a placeholder for each line that may be missing. */
export function completionsOf(value: unknown): readonly Completion[] {
  if (!isObject(value)) return [];
  const { cluster, hosts } = value;
  // Without its only key, the section is null.
  const kafka = value['kafka'] ?? {};
  const completions: Completion[] = [];
  if (cluster === undefined) completions.push({ line: 'cluster', value: { ...value, cluster: 'unnamed' } });
  // A version of the other generation has the same effect as none.
  const version = newestKafkaReleases().at(-1)?.version;
  if (isObject(kafka) && kafka['version'] !== version)
    completions.push({ line: 'kafka.version', value: { ...value, kafka: { ...kafka, version } } });
  if (Array.isArray(hosts) && hosts.length > 0) {
    const entries: readonly unknown[] = hosts;
    completions.push({ line: 'host', value: { ...value, hosts: [...entries, { address: PLACEHOLDER_HOST, roles: ['kafka'] }] } });
  }
  return completions;
}
