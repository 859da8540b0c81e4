// The record of a restore on the target's hosts. It ties a topic to the backup that fills it, so that a restore never continues on foreign data.
import { z } from 'zod';

const recordSchema = z.object({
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
    }),
  ),
  /** Incremented with each write, to find the newest version among the hosts. */
  version: z.int(),
});

export type RestoreRecord = z.output<typeof recordSchema>;

/** By target topic. */
export type RestoreRecords = ReadonlyMap<string, RestoreRecord>;

const fileSchema = z.object({ format: z.literal(1), topics: z.array(z.tuple([z.string(), recordSchema])) });

export const renderRestoreRecords = (records: RestoreRecords): string => `${JSON.stringify({ format: 1, topics: [...records] })}\n`;

/** Merges the files of several hosts, ignoring missing and damaged ones. */
export function mergeRestoreRecords(texts: readonly string[]): RestoreRecords {
  const entries = texts.flatMap((text) => {
    try {
      return fileSchema.parse(JSON.parse(text)).topics;
    } catch {
      return [];
    }
  });
  return new Map(entries.toSorted(([, a], [, b]) => a.version - b.version));
}
