// Stores snapshots of consumer lag on the local machine, so that a later run can tell whether the lag is growing.
import { mkdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { stateDirOf } from '../../apply/journal.js';
import { lagExcludingMarkers } from '../../model/queries/consumer-lag.js';
import { writeFileAtomically } from '../../util/atomic-write.js';
import { partitionName } from '../../model/plan/replicas.js';
import { timeLagMs, LAG_GRACE_MS, type LagSnapshot, type TimeLagInputs } from './judge.js';
import type { ObservedGroup } from './summary.js';
import { isObject } from '../../util/json.js';

const MIN_INTERVAL_MS = 60_000;
const MAX_SNAPSHOTS = 10;

interface Snapshot {
  /** When the snapshot was taken, in epoch ms. */
  readonly at: number;
  /** Groups that had lag, by name. */
  readonly groups: Readonly<Record<string, GroupLag>>;
}

interface GroupLag {
  readonly behindMs: number | null;
  /** Committed offsets by partition name. */
  readonly committed: Readonly<Record<string, number>>;
}

type Snapshots = readonly Snapshot[];

const isGroupLag = (value: unknown): value is GroupLag =>
  isObject(value) &&
  (value['behindMs'] === null || typeof value['behindMs'] === 'number') &&
  isObject(value['committed']) &&
  Object.values(value['committed']).every((offset) => typeof offset === 'number');
const isSnapshot = (value: unknown): value is Snapshot =>
  isObject(value) && typeof value['at'] === 'number' && isObject(value['groups']) && Object.values(value['groups']).every(isGroupLag);

const fileOf = (cluster: string, env: NodeJS.ProcessEnv): string => join(stateDirOf(cluster, env), 'groups.json');

/** Oldest first; empty if the file cannot be read. */
export function readLagSnapshots(cluster: string, env: NodeJS.ProcessEnv): Snapshots {
  try {
    const snapshots: unknown = JSON.parse(readFileSync(fileOf(cluster, env), 'utf8'));
    return Array.isArray(snapshots) ? snapshots.filter(isSnapshot) : [];
  } catch {
    return [];
  }
}

/** Returns the group's entry in the newest lag snapshot that is at least LAG_GRACE_MS old, so consumers had time to commit since. */
export function findEarlierLagSnapshot(snapshots: Snapshots, name: string, now: number): LagSnapshot | null {
  const snapshot = snapshots.findLast(({ at }) => now - at >= LAG_GRACE_MS);
  const group = snapshot !== undefined && Object.hasOwn(snapshot.groups, name) ? snapshot.groups[name] : undefined;
  if (snapshot === undefined || group === undefined) return null;
  return { at: snapshot.at, behindMs: group.behindMs, committed: new Map(Object.entries(group.committed)) };
}

/** Saves a snapshot of the groups that have lag. Write errors are ignored: the next run only loses its comparison. */
export async function saveLagSnapshot(
  cluster: string,
  env: NodeJS.ProcessEnv,
  snapshots: Snapshots,
  groups: readonly ObservedGroup[],
  context: Omit<TimeLagInputs, 'earlier'>,
): Promise<void> {
  const { now } = context;
  // Drop snapshots dated in the future after a clock change: they would never be old enough.
  const past = snapshots.filter(({ at }) => at <= now);
  const last = past.at(-1);
  if (last !== undefined && now - last.at < MIN_INTERVAL_MS) return;
  const entries = groups.flatMap((group) => {
    const lagging = group.partitions.filter((partition) => (lagExcludingMarkers(partition) ?? 0) > 0);
    const committed = lagging.flatMap((partition) =>
      partition.storage === 'kafka' ? [[partitionName(partition), partition.committed] as const] : [],
    );
    return lagging.length === 0
      ? []
      : [[group.name, { behindMs: timeLagMs(group, { ...context, earlier: null }), committed: Object.fromEntries(committed) }] as const];
  });
  const file = fileOf(cluster, env);
  try {
    mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
    const text = JSON.stringify([...past, { at: now, groups: Object.fromEntries(entries) }].slice(-MAX_SNAPSHOTS));
    await writeFileAtomically(file, text, 0o600);
  } catch {
    return;
  }
}
