// Which consumer groups are those of a plain program. Kafka does not say, so this goes by their names, their members and the ACLs.
import { z } from 'zod';
import type { Cluster, Host } from '../../../model/cluster.js';
import type { FactsByHost } from '../../../model/facts.js';
import type { GroupWithOffsets } from '../../../model/observed.js';
import { hotListJobGroupId } from '../../../model/queries/jobs.js';
import { matchesAnyPattern } from '../../../model/queries/topic-patterns.js';
import { sinkGroupOf, WORKER_GROUP } from '../../connect/model/names.js';
import { principalOf } from './principals.js';
import { applicationsOf, usesSpark, type Application } from './settings.js';

export const savedProgramGroupSchema = z.object({
  name: z.string(),
  kind: z.enum(['kafka', 'zookeeper', 'share']),
  /**
   * `own`: nothing else is likely to use it. `possible`: the program may. `fixed`: it may too, but the offsets must not go back, because
   * they belong with a changelog, with a consumer on another host, or with a share group.
   */
  claim: z.enum(['own', 'possible', 'fixed']),
  offsets: z
    .array(z.object({ topic: z.string(), topicId: z.string(), partition: z.int(), offset: z.int(), metadata: z.string().exactOptional() }))
    .readonly(),
});

export type SavedProgramGroup = Readonly<z.output<typeof savedProgramGroupSchema>>;

export interface GroupAccess {
  readonly name: string;
  /** The groups that its ACLs allow. */
  readonly patterns: readonly string[];
  /** How the members of a group on its host are shown: by address on Kafka 4, and by host name on Kafka 0.8. */
  readonly addresses: readonly string[];
  /** The groups of the other applications, of the connectors and of the hot list. */
  readonly taken: readonly string[];
  /** The other plain programs. */
  readonly rivals: readonly { readonly patterns: readonly string[]; readonly isOnSameHost: boolean }[];
}

export function groupAccessOf(application: Application, cluster: Cluster, host: Host, facts: FactsByHost): GroupAccess {
  const others = applicationsOf(cluster).filter(({ name }) => name !== application.name);
  const connectors = cluster.connect?.connectors ?? [];
  return {
    name: application.name,
    patterns: principalOf(application, cluster, host).groups,
    addresses: [host.name, host.address, facts.get(host.name)?.hostname ?? host.name],
    taken: [...others.map(({ name }) => name), ...connectors.map(sinkGroupOf), WORKER_GROUP, hotListJobGroupId(cluster)],
    rivals: others
      .filter((other) => !usesSpark(other))
      .map((other) => ({ patterns: principalOf(other, cluster, host).groups, isOnSameHost: other.host === host.name })),
  };
}

/**
 * The group of the program's name is always among them, so that a restore can undo its first commits.
 * @param cached the groups that have a cache among the program's files
 */
export function programGroupsOf(
  access: GroupAccess,
  groups: readonly GroupWithOffsets[],
  topicIds: ReadonlyMap<string, string>,
  cached: readonly string[],
): readonly SavedProgramGroup[] {
  const allowed = groups.filter(({ name }) => matchesAnyPattern(name, access.patterns) && !access.taken.includes(name));
  const hasNamesake = allowed.some(({ name }) => name === access.name);
  const withChangelog = new Set([...cached, ...groupsWithChangelog(groups, [...topicIds.keys()])]);
  const hostsOf = ({ members }: GroupWithOffsets): readonly string[] => (members ?? []).flatMap(({ host }) => host ?? []);
  const isElsewhere = (group: GroupWithOffsets): boolean => hostsOf(group).some((host) => !access.addresses.includes(host));
  const isOnlyCandidate = allowed.filter((group) => !isElsewhere(group)).length === 1;
  const claimOf = (group: GroupWithOffsets): SavedProgramGroup['claim'] => {
    const { name, type } = group;
    if (withChangelog.has(name) || type === 'share' || type === 'streams') return 'fixed';
    if (name === access.name) return 'own';
    if (isElsewhere(group)) return 'fixed';
    const isLocal = hostsOf(group).length > 0;
    if (access.rivals.some(({ patterns, isOnSameHost }) => (isOnSameHost || !isLocal) && matchesAnyPattern(name, patterns)))
      return 'possible';
    const isNamedByAcl = access.patterns.some((pattern) => pattern !== '*' && matchesAnyPattern(name, [pattern]));
    return (hasNamesake ? isLocal && isNamedByAcl : isLocal || isNamedByAcl || isOnlyCandidate) ? 'own' : 'possible';
  };
  return [...allowed, ...(hasNamesake ? [] : [{ name: access.name, members: null, partitions: [] }])]
    .toSorted((a, b) => (a.name < b.name ? -1 : 1))
    .map((group) => ({ name: group.name, kind: kindOf(group), claim: claimOf(group), offsets: offsetsOf(group, topicIds) }));
}

/** Kafka Streams and Faust name a changelog GROUP-STORE-changelog, and Quix Streams changelog__GROUP--STORE. */
const groupsWithChangelog = (groups: readonly GroupWithOffsets[], topics: readonly string[]): readonly string[] =>
  topics
    .filter((topic) => topic.includes('changelog'))
    .flatMap((topic) =>
      groups
        .map(({ name }) => name)
        .filter((name) => topic.startsWith(`changelog__${name}--`) || (topic.startsWith(`${name}-`) && topic.endsWith('-changelog')))
        .toSorted((a, b) => b.length - a.length)
        .slice(0, 1),
    );

const kindOf = ({ type, partitions }: GroupWithOffsets): SavedProgramGroup['kind'] =>
  type === 'share' ? 'share' : partitions.some(({ storage }) => storage === 'zookeeper') ? 'zookeeper' : 'kafka';

const offsetsOf = ({ partitions }: GroupWithOffsets, topicIds: ReadonlyMap<string, string>): SavedProgramGroup['offsets'] =>
  partitions.flatMap(({ topic, partition, committed, metadata }) => {
    const topicId = topicIds.get(topic);
    return committed === null || topicId === undefined
      ? []
      : [{ topic, topicId, partition, offset: committed, ...(metadata !== undefined && { metadata }) }];
  });
