// Finds segments that are missing from the middle of a replica, or truncated.
// Without compaction, all replicas store the same bytes for the same offsets. A gap stays unseen if their segments begin far apart.
import { errorReasonOf } from '../../../errors/app-error.js';
import { replicaName } from '../../../model/corruption.js';
import type { IncompleteReplica, ReplicaComparison } from '../../../model/incomplete-replicas.js';
import type { ClusterMetadata } from '../../../model/observed.js';
import { activePartitions, indexByName, isCompacted, registeredBrokerIds } from '../../../model/queries/topics.js';
import type { ReplicaFiles, Segment } from '../../../model/segments.js';

/** Replicas of Kafka 0.8 can diverge by a few records after a failure, so a slightly smaller segment does not count as truncated. */
const MIN_SIZE_RATIO = 0.9;

/** Each closed segment, with the offset at which the next one begins. */
const rangesOf = (segments: readonly Segment[]) =>
  segments.slice(0, -1).map(({ base, bytes }, i) => ({ from: Number(base), to: Number(segments[i + 1]?.base), bytes }));

/** The first range of offsets for which the peer's whole segments hold more bytes than the one segment of this replica. */
function firstGap(own: ReplicaFiles, peer: ReplicaFiles): { readonly from: number; readonly to: number } | undefined {
  const theirs = rangesOf(peer.segments);
  let next = 0;
  for (const { from, to, bytes } of rangesOf(own.segments)) {
    let sum = 0;
    for (let range = theirs[next]; range !== undefined && range.to <= to; range = theirs[(next += 1)]) {
      if (range.from >= from) sum += range.bytes;
      if (bytes < (range.from > from ? sum : sum * MIN_SIZE_RATIO)) return { from: range.from, to };
    }
  }
  return undefined;
}

export interface SegmentListings {
  /** By broker id. */
  readonly files: ReadonlyMap<number, readonly ReplicaFiles[]>;
  readonly unread: ReplicaComparison['unread'];
}

export interface GapSources {
  readonly list: () => Promise<SegmentListings>;
  /** The brokers' default of `cleanup.policy`. */
  readonly defaultPolicy: () => Promise<string>;
}

/** A listing that overlaps with Kafka's own deletions can show a gap, so only one that a second listing has too is reported. */
export async function findGaps(
  first: SegmentListings,
  { list, defaultPolicy }: GapSources,
  metadata: ClusterMetadata,
): Promise<ReplicaComparison> {
  const suspects = replicasWithGaps(first.files, metadata);
  if (suspects.length === 0) return { incomplete: [], unread: first.unread };
  try {
    const [second, policy] = await Promise.all([list(), defaultPolicy()]);
    const topics = indexByName(metadata.topics);
    const keyOf = ({ broker, dir, from }: IncompleteReplica): string => `${broker} ${from} ${dir}`;
    const seen = new Set(suspects.map(keyOf));
    const incomplete = replicasWithGaps(second.files, metadata).filter(
      (gap) => seen.has(keyOf(gap)) && !isCompacted({ 'cleanup.policy': policy, ...topics.get(gap.topic)?.config }),
    );
    return { incomplete, unread: second.unread };
  } catch (error) {
    return { incomplete: [], unread: new Map([...first.unread, ...suspects.map(({ host }) => [host, errorReasonOf(error)] as const)]) };
  }
}

function replicasWithGaps(files: SegmentListings['files'], metadata: ClusterMetadata): readonly IncompleteReplica[] {
  const running = registeredBrokerIds(metadata);
  const compacted = new Set(metadata.topics.flatMap(({ name, config }) => (isCompacted(config) ? name : [])));
  const byName = new Map([...files].map(([broker, replicas]) => [broker, new Map(replicas.map((one) => [replicaName(one), one]))]));
  return activePartitions(metadata).flatMap(({ topic, partition, leader, replicas, isr }) => {
    const name = replicaName({ topic, partition });
    const copies = replicas.flatMap((broker) => {
      const copy = byName.get(broker)?.get(name);
      return copy === undefined ? [] : [{ ...copy, broker }];
    });
    if (leader < 0 || compacted.has(topic) || copies.some(({ wasCompacted }) => wasCompacted)) return [];
    return copies.flatMap((own) => {
      const peers = copies.filter(({ broker }) => broker !== own.broker && running.has(broker) && isr.includes(broker));
      const gaps = peers.flatMap((peer) => {
        const gap = firstGap(own, peer);
        return gap === undefined ? [] : [{ ...gap, source: peer.broker }];
      });
      const [gap] = gaps;
      if (gap === undefined) return [];
      const { broker, host, logDir } = own;
      return [
        { topic, partition, broker, host, dir: `${logDir}/${name}`, from: gap.from, to: gap.to, sources: gaps.map(({ source }) => source) },
      ];
    });
  });
}
