// The immutable data that health checks evaluate. Each value is stored with its data source, which determines its type.
import type { HostName } from '../cluster.js';
import type { ReadResult } from '../observed.js';
import type { ClusterEvidenceSource, CheckEvidence, HostEvidenceSource } from '../check.js';

type HostReads<T> = ReadonlyMap<HostName, ReadResult<T>>;

interface HostReading<T> {
  readonly kind: 'host';
  readonly source: HostEvidenceSource<T>;
  readonly reads: HostReads<T>;
}

interface ClusterReading<T> {
  readonly kind: 'cluster';
  readonly source: ClusterEvidenceSource<T>;
  readonly read: ReadResult<T>;
}

export type EvidenceEntry = HostReading<unknown> | ClusterReading<unknown>;

export const perHostEvidenceEntry = <T>(source: HostEvidenceSource<T>, reads: HostReads<T>): HostReading<T> => ({
  kind: 'host',
  source,
  reads,
});
export const clusterEvidenceEntry = <T>(source: ClusterEvidenceSource<T>, read: ReadResult<T>): ClusterReading<T> => ({
  kind: 'cluster',
  source,
  read,
});

const NOT_REQUESTED = { ok: false, reason: 'it was not requested' } as const;

/** If several entries have the same data source, the last entry wins. */
export function buildCheckEvidence(readings: readonly EvidenceEntry[]): CheckEvidence {
  const newestFirst = readings.toReversed();
  return {
    hosts: <T>(source: HostEvidenceSource<T>): HostReads<T> =>
      newestFirst.find((reading) => isHostReading(reading, source))?.reads ?? new Map(),
    cluster: <T>(source: ClusterEvidenceSource<T>): ReadResult<T> =>
      newestFirst.find((reading) => isClusterReading(reading, source))?.read ?? NOT_REQUESTED,
  };
}

/** Returns a copy of the check data in which the results of one per-host data source are replaced. */
export const replaceHostEvidence = <T>(evidence: CheckEvidence, replaced: HostEvidenceSource<T>, reads: HostReads<T>): CheckEvidence => {
  const other = buildCheckEvidence([perHostEvidenceEntry(replaced, reads)]);
  return { hosts: (source) => (source.id === replaced.id ? other : evidence).hosts(source), cluster: (source) => evidence.cluster(source) };
};

// These type guards are safe: perHostEvidenceEntry and clusterEvidenceEntry pair a data source only with values of its type.
const isHostReading = <T>(reading: EvidenceEntry, source: HostEvidenceSource<T>): reading is HostReading<T> => reading.source === source;
const isClusterReading = <T>(reading: EvidenceEntry, source: ClusterEvidenceSource<T>): reading is ClusterReading<T> =>
  reading.source === source;
