// Runs a change that is not part of a plan under the cluster lock, and records it in the cluster history.
import { toAppError } from '../../errors/app-error.js';
import type { ClusterChange } from '../../model/history.js';
import type { Run } from '../run.js';
import { lockHostsOf, withClusterLock } from './locked-run.js';

export interface ChangeRecord {
  readonly changes: readonly ClusterChange[];
  /** Offset of the hosts' clocks from the local clock, in ms; positive if the hosts are ahead. */
  readonly clockOffsetMs: number;
}

/** @throws AppError LOCK_HELD, or any error from `work` */
export const applyAndRecordChange = <T>(run: Run, record: ChangeRecord, work: (locked: Run) => Promise<T>): Promise<T> =>
  withClusterLock(run, (locked) => runAndRecord(locked, record, work));

async function runAndRecord<T>(run: Run, { changes, clockOffsetMs }: ChangeRecord, work: (locked: Run) => Promise<T>): Promise<T> {
  const { command, subject, cluster, connections, dependencies } = run;
  const now = (): string => new Date(Date.now() + clockOffsetMs).toISOString();
  const holder = await dependencies.holder(command);
  const start = { holder, command: [command, ...subject].join(' '), at: now(), changes, snapshot: null };
  const entry = await dependencies.recordRun(lockHostsOf(cluster, connections).places, start);
  const result = await work(run).catch(async (error: unknown) => {
    await entry.end({ at: now(), outcome: 'failed', error: toAppError(error).message, changes: [], snapshot: null });
    throw error;
  });
  await entry.end({ at: now(), outcome: 'done', error: null, changes, snapshot: null });
  return result;
}
