// Reads and writes the record of restores. It is stored on the hosts of the cluster lock.
import { writeFiles } from '../../apply/executors/script-results.js';
import { mergeRestoreRecords, parseRestoreRecords, renderRestoreRecords, type RestoreRecords } from '../live/restore-record.js';
import { majorityOf } from '../../model/queries/quorum-members.js';
import { AppError } from '../../errors/app-error.js';
import { loadRemoteScript } from '../../hosts/session/scripts.js';
import type { Cluster } from '../../model/cluster.js';
import { lockHostsOf } from '../../run/reconcile/locked-run.js';
import type { HostConnections } from '../../run/connections.js';

const READ_MS = 30_000;
const MAX_RECORD_FILE_BYTES = 64 << 20;

const recordPath = (base: string): string => `${base}/conf/restores.json`;

export interface RestoreRecordsRead {
  readonly records: RestoreRecords;
  /** A restore writes to a majority of the hosts, so a minority may not know of it. */
  readonly hasMajority: boolean;
}

/** @throws AppError NOT_READY */
export function requireMajority({ records, hasMajority }: RestoreRecordsRead, ...alternatives: readonly string[]): RestoreRecords {
  if (hasMajority) return records;
  throw new AppError('NOT_READY', 'Could not read the record of restores (conf/restores.json) from a majority of the metadata quorum.', {
    todo: [
      'Make its hosts reachable over SSH and the file readable, then run the same command again.',
      'Replace a damaged file with that of another host. If none has it, delete it and back up to a new directory from now on.',
      ...alternatives,
    ],
  });
}

export async function readRestoreRecords(cluster: Cluster, connections: HostConnections, signal: AbortSignal): Promise<RestoreRecordsRead> {
  const { places, members } = lockHostsOf(cluster, connections);
  const options = { deadlineMs: READ_MS, maxOutput: MAX_RECORD_FILE_BYTES, signal };
  const results = await Promise.allSettled(
    places.map(({ session, base }) => session.run(loadRemoteScript('secret'), [recordPath(base)], options)),
  );
  signal.throwIfAborted();
  const copies = results.flatMap((result): readonly RestoreRecords[] => {
    if (result.status === 'rejected' || result.value.kind !== 'exit') return [];
    const { code, stdout, stderr } = result.value;
    // The file exists only after the first restore.
    if (code !== 0) return stderr.includes('No such file or directory') ? [new Map()] : [];
    const records = parseRestoreRecords(stdout);
    return records === null ? [] : [records];
  });
  return { records: mergeRestoreRecords(copies), hasMajority: copies.length >= majorityOf(members) };
}

/** A majority is enough, because a restore holds the cluster lock and therefore reads a majority too. */
export async function saveRestoreRecords(cluster: Cluster, connections: HostConnections, records: RestoreRecords): Promise<void> {
  const { places, members } = lockHostsOf(cluster, connections);
  const text = renderRestoreRecords(records);
  const results = await Promise.all(
    places.map(({ session, base }) => writeFiles({ session, base, bundles: {} }, [{ path: recordPath(base), mode: '644', text }])),
  );
  const errors = results.flatMap((result) => (result.result === 'failed' ? [result.error] : []));
  if (errors[0] !== undefined && places.length - errors.length < majorityOf(members)) throw errors[0];
}
