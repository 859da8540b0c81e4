// Selects the files of a query's checkpoint that belong to a committed batch. See QueryCheckpoint.java.
import { z } from 'zod';
import { groupBy } from '../../../util/collections.js';
import { tryParseJson } from '../../../util/json.js';

/** Leaves out output in the same directory, and hidden files, which are Hadoop's checksums or unfinished. */
const SPARK_FILE = /^(?:metadata|(?:commits|offsets)\/\d+|(?:sources|state\/\d+)(?:\/\w[\w.=+-]*)+)$/;
/** Batch N writes version N + 1 of each state store. */
const STATE_VERSION = /^(state\/.*)\/(\d+)(?:_[\w-]+)?\.(delta|snapshot|changelog|zip)(\.crc)?$/;
const BATCH_FILE = /^(?:commits|offsets|state\/.*\/_metadata\/v2)\/(\d+)$/;

export function isPartOfBatch(path: string, batchId: number): boolean {
  const version = STATE_VERSION.exec(path)?.[2];
  return SPARK_FILE.test(path) && (version === undefined ? Number(BATCH_FILE.exec(path)?.[1] ?? -1) : Number(version) - 1) <= batchId;
}

const metadataSchema = z.object({ conf: z.object({ 'spark.sql.shuffle.partitions': z.coerce.number().positive() }) });

/** Spark can reduce the state partitions of a stopped query, and leaves the files of the dropped ones. */
const statePartitionsIn = (offsetsFile: string): number =>
  metadataSchema.safeParse(tryParseJson(offsetsFile.split('\n')[1] ?? '')).data?.conf['spark.sql.shuffle.partitions'] ?? Infinity;

/**
 * What Spark would miss when it resumes after the batch; null if nothing. It deletes old files while they are being listed.
 * @param offsetsFile the text of that batch's file in the offset log
 */
export function missingFileOf(paths: readonly string[], batchId: number, offsetsFile: string): string | null {
  const partitions = statePartitionsIn(offsetsFile);
  const log = ['metadata', ...(batchId < 0 ? [] : [`offsets/${batchId}`])].find((path) => !paths.includes(path));
  if (log !== undefined) return log;
  const versions = paths.flatMap((path) => {
    const [, store, version, kind = '', checksum] = STATE_VERSION.exec(path) ?? [];
    return store === undefined || checksum !== undefined || Number(store.split('/')[2]) >= partitions
      ? []
      : [{ store, version: Number(version), isWhole: ['snapshot', 'zip'].includes(kind) }];
  });
  for (const [store, files] of groupBy(versions, (file) => file.store)) {
    const present = new Set(files.map(({ version }) => version));
    const whole = new Set(files.filter(({ isWhole }) => isWhole).map(({ version }) => version));
    for (let version = batchId + 1; version > 0 && !whole.has(version); version -= 1)
      if (!present.has(version)) return `version ${version} of ${store}`;
  }
  return null;
}
