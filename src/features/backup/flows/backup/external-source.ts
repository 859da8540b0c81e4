// The source of backup --bootstrap-server.
import { connectToExternalCluster, type ExternalClusterOptions } from '../../../../run/external/connect.js';
import { systemClock } from '../../../../util/clock.js';
import type { BackupSource } from './source.js';

/** Throws like connectToExternalCluster. */
export async function externalSource(options: ExternalClusterOptions, signal: AbortSignal): Promise<BackupSource> {
  const { name, cluster, security } = await connectToExternalCluster(options, signal);
  return {
    ...cluster,
    name,
    isLegacy: security === null,
    internalTopics: [],
    clock: systemClock,
    clockOffsetMs: null,
    brokerStarts: '',
    restoreRecords: () => Promise.resolve({ records: new Map(), hasMajority: true }),
    samples: () => Promise.resolve(null),
    hotList: () => Promise.resolve(null),
  };
}
