// The hosts, roles and topics of the last applied inventories. They tell what was lost from what was never provisioned.
import type { Cluster, ComponentName, Host, Topic } from '../model/cluster.js';
import type { DeploymentTier } from '../model/component.js';
import type { FactsByHost } from '../model/facts.js';
import type { ResolvedCluster } from '../model/resolved.js';
import type { Unprovisioned } from '../model/unprovisioned.js';
import { sha256 } from '../util/sha256.js';
import { appliedInventoriesOf, type InventoryOrigin } from './applied-inventories.js';
import { componentTierFilter } from './component-filter.js';
import { inventoryVersionOf } from './inventory-digest.js';

type Declarations = NonNullable<InventoryOrigin['declared']>;

/** Every command reads the record, and a host reports only small files. */
const MAX_TOPICS = 1000;

const hashOf = (...words: readonly (string | number)[]): string => sha256(words.join(' ')).slice(0, 6);
const ofHost = ({ name }: Host): string => hashOf(name);
const ofRole = ({ name }: Host, role: ComponentName): string => hashOf(name, role);
const ofTopic = ({ name }: Topic): string => hashOf(name);
const ofSize = ({ name, partitions }: Topic): string => hashOf(name, partitions);

export const declarationsOf = (tier: DeploymentTier, { hosts, topics }: Cluster): Declarations => ({
  hosts: hosts.map(ofHost).join(' '),
  ...(tier === 'storage' && { roles: hosts.flatMap((host) => host.roles.map((role) => ofRole(host, role))).join(' ') }),
  ...(tier === 'storage' && topics.length <= MAX_TOPICS && { topics: topics.flatMap((one) => [ofTopic(one), ofSize(one)]).join(' ') }),
});

const namesOf = (topics: readonly Topic[]): ReadonlySet<string> => new Set(topics.map(({ name }) => name));

const setOf = (hashes = ''): ReadonlySet<string> => new Set(hashes.split(' ').filter(Boolean));

/**
 * Without a record, everything counts as provisioned once a topic exists, so that no loss is hidden.
 * @param readTopics the names of the topics that exist
 */
export async function unprovisionedOf(
  resolved: ResolvedCluster,
  facts: FactsByHost,
  readTopics: () => Promise<readonly string[]>,
): Promise<Unprovisioned | undefined> {
  const { cluster } = resolved;
  const applied = appliedInventoriesOf(cluster, facts);
  const [storage, streaming] = (['storage', 'streaming'] as const).map((tier) => applied.findLast((entry) => entry.tier === tier));
  if (storage === undefined) {
    // The first provision has not got that far.
    const all = namesOf(cluster.topics);
    return (await readTopics()).length > 0 ? undefined : { roles: [], newTopics: all, resizedTopics: all };
  }
  const declared = storage.origin?.declared;
  const roles = declared === undefined ? [] : newRolesOf(resolved, facts, declared, streaming?.origin?.declared);
  if (declared?.topics !== undefined) {
    const known = setOf(declared.topics);
    const newTopics = namesOf(cluster.topics.filter((topic) => !known.has(ofTopic(topic))));
    const resizedTopics = namesOf(cluster.topics.filter((topic) => !known.has(ofSize(topic))));
    return roles.length + resizedTopics.size === 0 ? undefined : { roles, newTopics, resizedTopics };
  }
  // A record without the topics still shows whether the missing ones are all that has been added since.
  const isApplied = (topics: readonly Topic[]): boolean =>
    inventoryVersionOf('storage', { ...resolved, cluster: { ...cluster, topics } }, resolved.trust?.clients?.otherCas).digest ===
    storage.digest;
  const existing = new Set(isApplied(cluster.topics) ? namesOf(cluster.topics) : await readTopics());
  const missing = cluster.topics.filter(({ name }) => !existing.has(name));
  const newTopics = namesOf(missing.length > 0 && isApplied(cluster.topics.filter(({ name }) => existing.has(name))) ? missing : []);
  return roles.length + newTopics.size === 0 ? undefined : { roles, newTopics, resizedTopics: newTopics };
}

function newRolesOf(
  { cluster: { hosts }, specs }: ResolvedCluster,
  facts: FactsByHost,
  provisioned: Declarations,
  launched: Declarations | undefined,
): Unprovisioned['roles'] {
  const current = new Set(hosts.map(ofHost));
  // Another name may stand for the same machine, or for its replacement.
  if (![...setOf(provisioned.hosts)].every((host) => current.has(host))) return [];
  const knownHosts = setOf(`${provisioned.hosts} ${launched?.hosts ?? ''}`);
  const knownRoles = setOf(provisioned.roles);
  const isStorage = componentTierFilter(specs, 'storage');
  return hosts.flatMap((host) => {
    const services = facts.get(host.name)?.services;
    const isAbsent = (role: ComponentName): boolean => (services?.[role]?.state ?? 'absent') === 'absent';
    const added = host.roles.filter((role) => isStorage(role) && isAbsent(role) && !knownRoles.has(ofRole(host, role)));
    const isNewHost = !knownHosts.has(ofHost(host)) && host.roles.every(isAbsent) && (added.length > 0 || services === undefined);
    const components = isNewHost ? host.roles : added;
    return components.length === 0 ? [] : [{ host: host.name, components }];
  });
}

export function withoutRoles(cluster: Cluster, roles: Unprovisioned['roles']): Cluster {
  const hosts = cluster.hosts.flatMap((host) => {
    const dropped = roles.find((one) => one.host === host.name)?.components;
    const left = host.roles.filter((role) => dropped?.includes(role) !== true);
    return dropped !== undefined && left.length === 0 ? [] : [{ ...host, roles: left }];
  });
  const applications = cluster.applications?.filter((one) => hosts.some(({ name }) => (one.hosts ?? [one.host]).includes(name)));
  return { ...cluster, hosts, ...(applications !== undefined && { applications }) };
}
