// Reads and writes the record of restores. It is stored on the hosts of the cluster lock.
import { mergeRestoreRecords, parseRestoreRecords, renderRestoreRecords, type RestoreRecords } from '../model/restore-record.js';
import { AppError } from '../../../errors/app-error.js';
import type { Cluster } from '../../../model/cluster.js';
import { lockHostsOf } from '../../../run/reconcile/locked-run.js';
import type { HostConnections } from '../../../run/connections.js';
import { readMajorityFile, writeMajorityFile, type MajorityFile } from '../../../run/majority-file.js';

function recordFileOf(cluster: Cluster, connections: HostConnections): MajorityFile {
  const { places, members } = lockHostsOf(cluster, connections);
  const copies = places.map(({ session, base }) => ({ session: () => session, base, path: `${base}/conf/restores.json`, votes: true }));
  return { copies, members, maxBytes: 64 << 20 };
}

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
  const { values, hasMajority } = await readMajorityFile(recordFileOf(cluster, connections), parseRestoreRecords, signal);
  return { records: mergeRestoreRecords(values), hasMajority };
}

export async function saveRestoreRecords(cluster: Cluster, connections: HostConnections, records: RestoreRecords): Promise<void> {
  const { errors, hasMajority } = await writeMajorityFile(recordFileOf(cluster, connections), renderRestoreRecords(records));
  if (!hasMajority) throw errors.find((error) => error !== null) ?? new Error('the hosts of the cluster lock are no majority');
}
