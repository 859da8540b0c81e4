// Reads and writes the record of restores. It is stored on the hosts of the cluster lock.
import { writeFiles } from '../../apply/executors/script-results.js';
import { mergeRestoreRecords, renderRestoreRecords, type RestoreRecords } from '../../backup/restore-record.js';
import { majorityOf } from '../../cluster/quorum-members.js';
import { AppError } from '../../errors/app-error.js';
import { loadRemoteScript } from '../../hosts/session/scripts.js';
import type { Cluster } from '../../model/cluster.js';
import { lockHostsOf } from '../reconcile/locked-run.js';
import type { HostConnections } from '../run/connections.js';

const READ_MS = 30_000;
const MAX_RECORD_FILE_BYTES = 64 << 20;

const recordPath = (base: string): string => `${base}/conf/restores.json`;

/** @throws AppError NOT_READY if no host responds */
export async function readRestoreRecords(cluster: Cluster, connections: HostConnections, signal: AbortSignal): Promise<RestoreRecords> {
  const options = { deadlineMs: READ_MS, maxOutput: MAX_RECORD_FILE_BYTES, signal };
  const results = await Promise.allSettled(
    lockHostsOf(cluster, connections).places.map(({ session, base }) =>
      session.run(loadRemoteScript('secret'), [recordPath(base)], options),
    ),
  );
  signal.throwIfAborted();
  // The file exists only after the first restore, so the exit code does not matter.
  const texts = results.flatMap((result) => (result.status === 'fulfilled' && result.value.kind === 'exit' ? [result.value.stdout] : []));
  if (texts.length > 0) return mergeRestoreRecords(texts);
  throw new AppError('NOT_READY', 'Could not read the record of restores from any host of the metadata quorum.', {
    todo: ['Run "fams-ops verify" to find the cause.'],
  });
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
