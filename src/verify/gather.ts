// Collects the data that the selected checks need. Each data source is read once, with its own deadline; a failed read records its error.
import { setTimeout as sleep } from 'node:timers/promises';
import { clusterEvidenceEntry, buildCheckEvidence, perHostEvidenceEntry, type EvidenceEntry } from '../model/checks/evidence.js';
import { facts, sshLoginTimeSource } from '../model/checks/check.js';
import type { Check, CheckEvidence, HostEvidenceSource, EvidenceSource } from '../model/check.js';
import type { ClusterReadCache } from './reads.js';

export interface GatheredCheckEvidence {
  readonly evidence: CheckEvidence;
  /** Read time in ms by data source id. For data that is read from every host, the time of the slowest host. */
  readonly ms: Readonly<Record<string, number>>;
}

/** Reads all data that the checks need. Failures are recorded, not thrown. @param singlePass sample each data source only once */
export async function gatherCheckEvidence(
  checks: readonly Pick<Check, 'needs'>[],
  reads: ClusterReadCache,
  singlePass = false,
): Promise<GatheredCheckEvidence> {
  const readWhenDue = async (source: EvidenceSource): Promise<EvidenceEntry> => {
    if (singlePass && source.kind === 'cluster' && source.repeats !== undefined)
      return clusterEvidenceEntry(source, await reads.read(source.repeats));
    if (singlePass && source.kind === 'host' && source.inSinglePass !== undefined) {
      const { inSinglePass: value } = source;
      const hosts = [...(await reads.all(facts))].map(([host, read]) => [host, read.ok ? { ...read, value } : read] as const);
      return perHostEvidenceEntry(source, new Map(hosts));
    }
    if (source.notBeforeMs > 0) await sleep(source.notBeforeMs - (performance.now() - reads.since));
    return readSource(source, reads);
  };
  const needed = [...new Set([sshLoginTimeSource, facts, ...checks.flatMap(({ needs }) => needs)])];
  const concurrent = await Promise.all(needed.filter(({ round }) => round === 0).map(readWhenDue));
  const readings = [...concurrent, ...(await rereadContradicted(needed, concurrent, reads))];
  for (const source of needed.filter(({ round }) => round > 0).toSorted((a, b) => a.round - b.round))
    readings.push(await readWhenDue(source));
  return { evidence: buildCheckEvidence(readings), ms: Object.fromEntries(needed.map((source) => [source.id, reads.durationOf(source)])) };
}

/** Repeats the per-host reads whose results contradict other data that was collected at the same time. */
function rereadContradicted(
  needed: readonly EvidenceSource[],
  readings: readonly EvidenceEntry[],
  reads: ClusterReadCache,
): Promise<readonly EvidenceEntry[]> {
  const evidence = buildCheckEvidence(readings);
  const contradicted = needed.filter(
    (source): source is HostEvidenceSource<unknown> => source.kind === 'host' && source.shouldReread(evidence),
  );
  const freshReads = reads.invalidate(...contradicted);
  return Promise.all(contradicted.map((source) => readSource(source, freshReads)));
}

const readSource = async (source: EvidenceSource, reads: ClusterReadCache): Promise<EvidenceEntry> =>
  source.kind === 'cluster'
    ? clusterEvidenceEntry(source, await reads.read(source))
    : perHostEvidenceEntry(source, await reads.all(source));
