// What earlier runs on this machine saw of lagging partitions. It dates a stall where the cluster cannot: in share groups, for clients
// that rewrite an unchanged offset in ZooKeeper, and beyond the searched part of __consumer_offsets. Losing it only delays a finding.
import { mkdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { writeFileAtomically } from '../../../util/atomic-write.js';
import { isObject, parseJsonObject } from '../../../util/json.js';

/** Times are epoch ms by the hosts' clocks. */
export interface LagObservation {
  readonly committed: number | null;
  /** When lag was first seen at this offset. */
  readonly seenAt: number;
  /** The consumer that was last assigned. */
  readonly owner: string | null;
  /** When each of the latest assigned consumers joined, oldest first. */
  readonly joins: readonly number[];
  /** When the group was last seen waiting for a transaction; 0 if never. */
  readonly blockedAt: number;
}

/** Keyed by `topic/partition group`. */
export type LagObservations = ReadonlyMap<string, LagObservation>;

const FILE = 'lagging.json';

const isObservation = (value: unknown): value is LagObservation =>
  isObject(value) &&
  (value['committed'] === null || typeof value['committed'] === 'number') &&
  (value['owner'] === null || typeof value['owner'] === 'string') &&
  typeof value['seenAt'] === 'number' &&
  typeof value['blockedAt'] === 'number' &&
  Array.isArray(value['joins']) &&
  value['joins'].every((at) => typeof at === 'number');

/** Empty if the file cannot be read. */
export async function readLagObservations(stateDir: string): Promise<LagObservations> {
  const stored = parseJsonObject(await readFile(join(stateDir, FILE), 'utf8').catch(() => '')) ?? {};
  return new Map(Object.entries(stored).flatMap(([key, value]) => (isObservation(value) ? [[key, value] as const] : [])));
}

/** Write errors are ignored: a read-only command must work without a writable home. */
export async function saveLagObservations(stateDir: string, observations: LagObservations): Promise<void> {
  await mkdir(stateDir, { recursive: true, mode: 0o700 })
    .then(() => writeFileAtomically(join(stateDir, FILE), JSON.stringify(Object.fromEntries(observations)), 0o600))
    .catch(() => undefined);
}
