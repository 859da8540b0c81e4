// Reads the Kafka metadata as the last run has recorded it.
import { readSecretFiles } from '../../hosts/session/read-secret.js';
import { defineClusterDataSource } from '../../model/checks/check.js';
import { placedInstancesOf, quorumComponent } from '../../model/queries/instances.js';
import type { HostSession } from '../../model/session.js';
import { newestSnapshot, parseMetadataSnapshot, type MetadataSnapshot } from '../metadata-diff.js';

const LIMITS = { deadlineMs: 10_000, maxOutput: 8 << 20 };

interface HistoryHost {
  readonly session: HostSession;
  readonly base: string;
}

/** For each host, its snapshot, or null if it has none. A host that cannot be read is left out. */
async function readSnapshots(hosts: readonly HistoryHost[]): Promise<readonly (MetadataSnapshot | null)[]> {
  const reads = await Promise.allSettled(hosts.map(({ session, base }) => readSecretFiles(session, [`${base}/history/seen.json`], LIMITS)));
  return reads.flatMap((read) => (read.status === 'fulfilled' ? [parseMetadataSnapshot(read.value)] : []));
}

const newestOf = (snapshots: readonly (MetadataSnapshot | null)[]): MetadataSnapshot | null =>
  newestSnapshot(snapshots.filter((one) => one !== null));

/** For a plan that cannot ask the cluster. @returns null if no host has a snapshot that can be read */
export const readLastSnapshot = async (hosts: readonly HistoryHost[]): Promise<MetadataSnapshot | null> =>
  newestOf(await readSnapshots(hosts));

export const lastSnapshotSource = defineClusterDataSource({
  id: 'lastSnapshot',
  what: 'the topics that the last run has recorded',
  fix: 'Check that the hosts respond, then try again.',
  deadlineMs: LIMITS.deadlineMs + 2000,
  read: async ({ resolved, live }) => {
    const hosts = placedInstancesOf(resolved, quorumComponent(resolved.specs))
      .filter(({ instance }) => live.isReachable(instance.host.name))
      .map(({ instance, layout }) => ({ session: live.session(instance.host.name), base: layout.service.base }));
    const snapshots = await readSnapshots(hosts);
    if (snapshots.length === 0) throw new Error('no host of the metadata quorum has responded');
    return newestOf(snapshots);
  },
});
