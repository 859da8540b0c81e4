// The source offsets of the connector that copies records. Position.java in jobs/connect adds the incidents to them.
import { z } from 'zod';
import { mapInParallel } from '../../../util/collections.js';
import type { TopicPartitionOffset } from '../../../model/observed.js';
import { partitionName } from '../../../model/plan/replicas.js';
import { RECORDS_CONNECTOR, SOURCE_ALIAS } from './names.js';
import { lastRecordIn, offsetOf, PARALLEL_PARTITIONS, type PairMember, type Offsets } from './member.js';
import type { ConnectorOffset } from '../../connect/model/admin.js';

const optional = z.number().exactOptional();

const positionSchema = z.object({
  /** The last offset that was copied. */
  offset: z.int(),
  checksum: optional,
  /** Epoch ms: the primary no longer had the last copied record, or its offsets moved backwards. */
  truncatedAt: optional,
  /** Epoch ms: the primary had deleted the offsets in `[gapFrom, gapTo)` before they were copied. */
  gapAt: optional,
  gapFrom: optional,
  gapTo: optional,
  /** Epoch ms: the mirror was further behind than delete.retention.ms, and passed offsets that compaction had removed. */
  tombstonesAt: optional,
});

export type Position = z.infer<typeof positionSchema>;

const offsetSchema = z.object({
  partition: z.object({ cluster: z.literal(SOURCE_ALIAS), topic: z.string(), partition: z.int() }),
  offset: positionSchema,
});

/** By partition name. A position is committed together with the records. A partition without one is copied from offset 0. */
export async function readPositions(standby: PairMember): Promise<ReadonlyMap<string, Position>> {
  const stored = (await standby.connect.offsets(RECORDS_CONNECTOR)).flatMap((one) => offsetSchema.safeParse(one).data ?? []);
  return new Map(stored.map(({ partition, offset }) => [partitionName(partition), offset]));
}

export const nextOffsetsOf = (positions: ReadonlyMap<string, Position>): Offsets =>
  new Map([...positions].map(([name, { offset }]) => [name, offset + 1]));

/** The primary's next offset to copy, for each partition that has a position. */
export const copiedOffsets = async (standby: PairMember): Promise<Offsets> => nextOffsetsOf(await readPositions(standby));

/** `offset` is the primary's next offset to copy. */
export interface MirrorStart extends TopicPartitionOffset {
  /** The record before it, which the standby already has. The mirror reads it again, and so notices a truncation before its first copy. */
  readonly last?: { readonly offset: number; readonly checksum: number };
}

/** @param known an earlier result, which saves the reads of the partitions that have not grown since */
export async function withLastRecords(
  primary: PairMember,
  starts: readonly TopicPartitionOffset[],
  known: readonly MirrorStart[] = [],
): Promise<readonly MirrorStart[]> {
  const earlier = new Map(known.map((one) => [partitionName(one), one]));
  const [first, stable] = await Promise.all([primary.offsets(starts, 'first'), primary.offsets(starts, 'stable')]);
  return mapInParallel(starts, PARALLEL_PARTITIONS, async (one): Promise<MirrorStart> => {
    const before = earlier.get(partitionName(one));
    if (before?.offset === one.offset) return before;
    const record = one.offset > offsetOf(stable, one) ? null : await lastRecordIn(primary, one, [offsetOf(first, one), one.offset]);
    const checksum = record === null ? null : await primary.positionChecksum(one, record.offset);
    return record === null || checksum === null ? one : { ...one, last: { offset: record.offset, checksum } };
  });
}

/** A position without incidents. @param since epoch ms */
export const connectorOffsetFor = ({ topic, partition, offset, last }: MirrorStart, since: number): ConnectorOffset => ({
  partition: { cluster: SOURCE_ALIAS, partition, topic },
  offset: offset === 0 ? null : { ...(last ?? { offset: offset - 1 }), since: Math.round(since) },
});
