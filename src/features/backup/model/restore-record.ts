// The record of a restore on the target's hosts. It ties a topic to the backup that fills it, so that a restore never continues on foreign data.
import { z } from 'zod';
import { tryParseJson } from '../../../util/json.js';

/** fams-ops 0.5.0 writes no optional field. */
const recordSchema = z.object({
  id: z.string().optional(),
  /** True until the topic is staged. The restore has then written nothing, and only its `finalConfig` counts. */
  isPending: z.boolean().optional(),
  backup: z.string(),
  /** The directory of the topic's copy in the backup. */
  copy: z.string(),
  topicId: z.string().nullable(),
  /** Kept from run to run, so that a broker drops a late request of a killed run as a duplicate. -1 on Kafka 0.8. */
  producerId: z.int(),
  /** The topic's configs after the restore. */
  finalConfig: z.record(z.string(), z.string()),
  partitions: z.array(
    z.object({
      /** The target offset of the copy's first record, counting pruned ones. It can be negative. */
      base: z.int(),
      /** The records before this target offset have been read back, with this count and checksum. */
      verifiedTo: z.int(),
      records: z.int(),
      crc: z.int(),
      /** The CRC-32 of the last verified record, and how many records the copy lacked at that time. */
      lastCrc: z.int().optional(),
      gapRecords: z.int().optional(),
      /** The target offset up to which the latest run was going to write. */
      to: z.int().optional(),
    }),
  ),
  /** The offsets that the restore has committed, as [group, [partition, target offset][]]. */
  commits: z.array(z.tuple([z.string(), z.array(z.tuple([z.int(), z.int()]))])).optional(),
  /** Incremented with each write, to find the newest version among the hosts. */
  version: z.int(),
});

export type RestoreRecord = z.output<typeof recordSchema>;

export type RecordedPartition = RestoreRecord['partitions'][number];

/** Stays the same over all runs that continue one restore. */
export const restoreIdOf = ({ id, copy, producerId }: RestoreRecord): string => id ?? `${copy}-${producerId}`;

/** The target offset of the first record that the restore wrote. */
export const startOffsetOf = ({ verifiedTo, records }: RecordedPartition): number => verifiedTo - records;

export const isVerified = ({ partitions }: RestoreRecord): boolean =>
  partitions.every(({ verifiedTo, to = verifiedTo }) => verifiedTo >= to);

/** By target topic. */
export type RestoreRecords = ReadonlyMap<string, RestoreRecord>;

const fileSchema = z.object({ format: z.literal(1), topics: z.array(z.tuple([z.string(), recordSchema])) });

export const renderRestoreRecords = (records: RestoreRecords): string => `${JSON.stringify({ format: 1, topics: [...records] })}\n`;

/** Null if the file is damaged. */
export function parseRestoreRecords(text: string): RestoreRecords | null {
  const { data } = fileSchema.safeParse(tryParseJson(text));
  return data === undefined ? null : new Map(data.topics);
}

/** Merges the records of several hosts. For each topic, the highest version wins. */
export const mergeRestoreRecords = (copies: readonly RestoreRecords[]): RestoreRecords =>
  new Map(copies.flatMap((copy) => [...copy]).toSorted(([, a], [, b]) => a.version - b.version));
