// Runs a change that is not part of a plan under the cluster lock, and records it in the cluster history.
import { toAppError } from '../../errors/app-error.js';
import type { MetadataSnapshot } from '../../kafka/index.js';
import type { ClusterChange } from '../../model/history.js';
import { resolveClusterFromInventory } from '../assumed.js';
import type { Run } from '../run.js';
import { lockHostsOf, withClusterLock } from './locked-run.js';
import { readMetadataSnapshot } from './record-history.js';

export interface ChangeRecord {
  readonly changes: readonly ClusterChange[];
  /** Offset of the hosts' clocks from the local clock, in ms; positive if the hosts are ahead. */
  readonly clockOffsetMs: number;
  /** Set if the work may create or delete topics, so that the next run does not take that for a change by another tool. */
  readonly changesTopics?: true;
}

/** @throws AppError LOCK_HELD, or any error from `work` */
export const applyAndRecordChange = <T>(run: Run, record: ChangeRecord, work: (locked: Run) => Promise<T>): Promise<T> =>
  withClusterLock(run, (locked) => runAndRecord(locked, record, work));

async function runAndRecord<T>(run: Run, record: ChangeRecord, work: (locked: Run) => Promise<T>): Promise<T> {
  const { command, subject, cluster, connections, dependencies } = run;
  const { changes, clockOffsetMs, changesTopics } = record;
  const now = (): string => new Date(Date.now() + clockOffsetMs).toISOString();
  const snapshot = async (): Promise<MetadataSnapshot | null> =>
    changesTopics === true ? readMetadataSnapshot(run, resolveClusterFromInventory(cluster), now()) : null;
  const holder = await dependencies.holder(command);
  const start = { holder, command: [command, ...subject].join(' '), at: now(), changes, snapshot: await snapshot() };
  const entry = await dependencies.recordRun(lockHostsOf(cluster, connections).places, start);
  const result = await work(run).catch(async (error: unknown) => {
    await entry.end({ at: now(), outcome: 'failed', error: toAppError(error).message, changes: [], snapshot: await snapshot() });
    throw error;
  });
  await entry.end({ at: now(), outcome: 'done', error: null, changes, snapshot: await snapshot() });
  return result;
}
