// Identifies an inventory by what it asks of the cluster, so that its text, its path and the operator's way in make no difference.
import { basename } from 'node:path';
import type { Cluster } from '../model/cluster.js';
import type { DeploymentTier } from '../model/component.js';
import type { ResolvedCluster } from '../model/resolved.js';
import { isApplication } from '../model/queries/applications.js';
import { isObject } from '../util/json.js';
import { sha256 } from '../util/sha256.js';
import { componentTierFilter } from './component-filter.js';

/** Places in the text, and settings that no run applies to the cluster. */
const IGNORED_KEYS: readonly string[] = [
  'file',
  'includes',
  'envFile',
  'position',
  'positions',
  'connection',
  'ssh',
  'byDefault',
  'thresholds',
  'hooks',
  'monitor',
  'clients',
  'schemaRegistry',
];
/** Their values are paths on the operator's machine. */
const LOCAL_PATH_KEYS: readonly string[] = ['path', 'bundle', 'location', 'tls', 'clientCa', 'ca', 'from', 'secretFiles'];

/** Sorts keys and lists. Kafka's and the connectors' own keys under `config` all count, whatever they are called. */
function canonical(value: unknown, isLocalPath = false, isConfig = false): string {
  if (Array.isArray(value)) {
    const items = value.map((item) => canonical(item, isLocalPath, isConfig));
    return `[${(value.every((item) => typeof item === 'number') ? items : items.toSorted()).join()}]`;
  }
  if (!isObject(value)) return JSON.stringify(isLocalPath && typeof value === 'string' ? basename(value) : value);
  const entries = Object.entries(value)
    .filter(([key, item]) => item !== undefined && (isConfig || !IGNORED_KEYS.includes(key)))
    .map(([key, item]) => {
      const text = canonical(item, !isConfig && (isLocalPath || LOCAL_PATH_KEYS.includes(key)), isConfig || key === 'config');
      return `${JSON.stringify(key)}:${text}`;
    });
  return `{${entries.toSorted().join()}}`;
}

/** The hosts keep the digests of earlier releases, so a key that those lacked counts only once it is set. */
function applicationSettingsOf({ restart, everyMs, program, ...rest }: NonNullable<Cluster['applications']>[number]): object {
  const { kind, module, command, jars } = program;
  return {
    ...rest,
    restart: restart === 'always' ? restart : undefined,
    isMeantToEnd: undefined,
    everyMs: everyMs ?? undefined,
    program: {
      ...program,
      kind: kind === 'pyspark' ? 'python' : kind === 'python' ? 'plain-python' : kind,
      module: module ?? undefined,
      command: command.length === 0 ? undefined : command.join('\0'),
      jars: jars.length === 0 ? undefined : jars,
    },
  };
}

/**
 * Covers only what the tier's command applies, so that an edit for `launch` does not make a new inventory for `provision`.
 * @param clientCas the content of tls.clientCa, to which a colleague may have added a CA; undefined if no user has a certificate
 */
function tierSettingsOf(
  tier: DeploymentTier,
  { cluster, specs }: Pick<ResolvedCluster, 'cluster' | 'specs'>,
  clientCas?: string,
): Readonly<Record<string, unknown>> {
  const { software, spark, streaming, applications, sparkStorage, hosts, ...storage } = cluster;
  // An application may run on another host than the declared one.
  const isOfTier = (component: string): boolean => !isApplication(component) && componentTierFilter(specs, tier)(component);
  const ofTier = <T>(byComponent: Readonly<Record<string, T>>): readonly (readonly [string, T])[] =>
    Object.entries(byComponent).filter(([component]) => isOfTier(component));
  const tierHosts = hosts
    .filter(({ roles }) => roles.some(isOfTier))
    .map((host) => ({
      ...host,
      roles: host.roles.filter(isOfTier),
      ids: Object.fromEntries(ofTier(host.ids)),
      settings: Object.fromEntries(ofTier(host.settings)),
    }));
  const trustedCas = clientCas?.replaceAll(/\s/g, '');
  const own =
    tier === 'storage'
      ? { ...storage, software: software.kafka, trustedCas }
      : { software: software.spark, spark, streaming, applications: applications?.map(applicationSettingsOf), sparkStorage };
  return { ...own, hosts: tierHosts };
}

export interface InventoryVersion {
  readonly cluster: Cluster;
  readonly digest: string;
  /** A short hash of each host, topic, user, topic ACL and other section, to find a change again in a merged inventory. */
  parts(): readonly string[];
}

const PART_HASH_LENGTH = 8;

const itemsOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : [value]);

/** Two branches often grant different topics to the same user. */
function splitUser(user: unknown): readonly unknown[] {
  if (!isObject(user)) return [user];
  const { read, write, ...rest } = user;
  const { name } = rest;
  return [rest, ...itemsOf(read).map((topic) => ({ name, read: topic })), ...itemsOf(write).map((topic) => ({ name, write: topic }))];
}

export const partsOf = (settings: Readonly<Record<string, unknown>>): readonly string[] =>
  Object.entries(settings).flatMap(([key, value]) =>
    (key === 'users' ? itemsOf(value).flatMap(splitUser) : itemsOf(value)).map((item) =>
      sha256(canonical({ [key]: item })).slice(0, PART_HASH_LENGTH),
    ),
  );

export function inventoryVersionOf(...args: Parameters<typeof tierSettingsOf>): InventoryVersion {
  const settings = tierSettingsOf(...args);
  return {
    cluster: args[1].cluster,
    digest: sha256(canonical(settings)),
    parts: () => partsOf(settings),
  };
}
