// Merges the offset samples of all hosts. Each host samples its own replicas, so a lagging or lost host has outdated end offsets.
import type { HostName } from '../../cluster.js';
import type { OffsetSample, OffsetSamples } from '../../offset-samples.js';
import type { PartitionId } from '../../plan/replicas.js';
import type { HostOffsetSamples, ReplicaOffsetHistory } from './ring-parser.js';

/** A sample counts as missed after this many sampling intervals. The slack allows for Kafka checkpointing offsets only every 5 s. */
const LATE_FACTOR = 1.5;
/** Two samples count as one if they are less than this fraction of the sampling interval apart, as on different hosts. */
const MERGE_FACTOR = 0.75;

/** @param missing hosts whose samples could not be read, with the reason */
export function mergeOffsetSamples(hosts: readonly HostOffsetSamples[], missing: ReadonlyMap<HostName, string> = new Map()): OffsetSamples {
  const times = hosts.flatMap(({ times }) => [times[0] ?? [], times.at(-1) ?? []].flat());
  const replicasOf = ({ topic, partition }: PartitionId): readonly ReplicaSamples[] =>
    hosts.flatMap((host) => {
      const track = host.tracks.get(`${topic}-${partition}`);
      return track === undefined ? [] : [{ ...host, track }];
    });
  // Cache of sample times, shared by all partitions whose replicas are on the same hosts.
  const sampleTimes = new Map<string, readonly SampleTime[]>();
  const cachedTimesIn = (replicas: readonly ReplicaSamples[], from: number, to: number): readonly SampleTime[] => {
    const key = JSON.stringify([from, to, ...replicas.map(({ host }) => host)]);
    const cached = sampleTimes.get(key) ?? sampleTimesIn(replicas, from, to);
    sampleTimes.set(key, cached);
    return cached;
  };
  return {
    since: times.length === 0 ? null : Math.min(...times) * 1000,
    until: times.length === 0 ? null : Math.max(...times) * 1000,
    missing,
    endAt: (partition, at) => stateAt(replicasOf(partition), at / 1000)?.end ?? null,
    writtenAt: (partition, offset) => writeSpan(replicasOf(partition), offset, missing.size === 0),
    series: (partition, from, to) => {
      const replicas = replicasOf(partition);
      return series(replicas, cachedTimesIn(replicas, from / 1000, to / 1000));
    },
  };
}

interface ReplicaSamples extends Pick<HostOffsetSamples, 'host' | 'times' | 'steps'> {
  readonly track: ReplicaOffsetHistory;
}

interface ReplicaState {
  readonly end: number;
  readonly kib: number;
}

/** Index of the last value that is at most `limit`; -1 if there is none. */
function lastUpTo(values: Uint16Array | Uint32Array, limit: number): number {
  let low = 0;
  let high = values.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((values[middle] ?? 0) <= limit) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}

/** A partition's state at time `at`: from the up-to-date sample with the highest end offset, or else from the newest sample. */
function stateAt(replicas: readonly ReplicaSamples[], at: number): ReplicaState | null {
  let best: (ReplicaState & { readonly rank: number }) | null = null;
  for (const { times, steps, track } of replicas) {
    const sample = lastUpTo(times, at);
    const change = lastUpTo(track.samples, sample);
    const end = track.ends[change] ?? NaN;
    if (sample === -1 || Number.isNaN(end)) continue;
    const time = times[sample] ?? 0;
    const rank = at - time <= LATE_FACTOR * (steps[sample] ?? 0) ? Infinity : time;
    const kib = track.kib[change] ?? 0;
    if (best === null || rank > best.rank) best = { end, kib, rank };
    else if (rank === best.rank) best = { end: Math.max(end, best.end), kib: Math.max(kib, best.kib), rank };
  }
  return best;
}

type Span = NonNullable<ReturnType<OffsetSamples['writtenAt']>>;

/** When the record at `offset` was written. @param allHostsRead if false, a reassigned replica cannot be told from a new partition */
function writeSpan(replicas: readonly ReplicaSamples[], offset: number, allHostsRead: boolean): Span | null {
  const isNew = (at: number): boolean => allHostsRead && stateAt(replicas, at) === null;
  const spans = replicas.map((replica) => writeSpanOnHost(replica, offset, isNew));
  // The earliest sample that includes the record gives the tightest bound.
  const [first] = spans.sort((a, b) => a.before - b.before);
  return first === undefined || first.after === -Infinity ? null : first;
}

/** The time span in which the record was written; `after` is -Infinity if the record predates this host's samples. */
function writeSpanOnHost({ times, track: { samples, ends } }: ReplicaSamples, offset: number, isNew: (at: number) => boolean): Span {
  const at = (sample: number): number => (times[sample] ?? Infinity) * 1000;
  const between = (sample: number): Span => ({ after: at(sample - 1), before: at(sample) });
  const newest = samples.length - 1;
  let later = times.length;
  for (let i = newest; i >= 0; i--) {
    const end = ends[i] ?? NaN;
    if (Number.isNaN(end)) {
      if (i < newest) break;
      continue;
    }
    const wasRecreated = end > 2 * (ends[i + 1] ?? Infinity);
    if (end <= offset || wasRecreated) return between(later);
    later = samples[i] ?? 0;
  }
  return later > 0 && isNew(times[later - 1] ?? 0) ? between(later) : { after: -Infinity, before: at(later) };
}

/** The time of a sample on any host, and the interval until the next one; both in seconds. */
interface SampleTime {
  readonly time: number;
  readonly step: number;
}

/** Sample times of all these hosts within a range, oldest first. */
const sampleTimesIn = (replicas: readonly ReplicaSamples[], from: number, to: number): readonly SampleTime[] =>
  replicas
    .flatMap(({ times, steps }) => {
      const first = lastUpTo(times, from - 0.001) + 1;
      return [...times.subarray(first, lastUpTo(times, to) + 1)].map((time, i) => ({ time, step: steps[first + i] ?? 0 }));
    })
    .sort((a, b) => a.time - b.time);

/** Merges the samples of a partition's replicas into one time series, with one sample per sampling interval. */
function series(replicas: readonly ReplicaSamples[], sampleTimes: readonly SampleTime[]): readonly OffsetSample[] {
  const found: OffsetSample[] = [];
  let last: SampleTime | undefined;
  for (const sample of sampleTimes) {
    if (last !== undefined && sample.time - last.time < MERGE_FACTOR * last.step) continue;
    const state = stateAt(replicas, sample.time);
    if (state === null) continue;
    const afterGap = last !== undefined && sample.time - last.time > LATE_FACTOR * last.step;
    found.push({ at: sample.time * 1000, end: state.end, bytes: state.kib * 1024, afterGap });
    last = sample;
  }
  return found;
}
