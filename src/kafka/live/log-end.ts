// Reads where a replica's log ends from the files of its active segment, for a broker that cannot answer.
import { gunzipSync } from 'node:zlib';
import { loadRemoteScript, requireScriptSuccess } from '../../hosts/session/scripts.js';
import { replicaName } from '../../model/corruption.js';
import type { LiveCluster } from '../../model/live.js';
import type { LogEnd, ReplicaFiles } from '../../model/segments.js';
import { batchHeaderOf, hasValidCrc, isFormatV2, splitBatches } from '../../wire/kafka-4/raw-batch.js';

const MAX_BYTES = 64 << 20;
const LIMITS = { deadlineMs: 120_000, maxOutput: MAX_BYTES, stopWhenFull: true, encoding: 'latin1' } as const;
const OFFSET_ENTRY_BYTES = 8;
const TIME_ENTRY_BYTES = 12;
const BASE_DIGITS = 20;

/** @throws if a file cannot be read, or is damaged */
export async function readLogEnd(replica: ReplicaFiles, live: Pick<LiveCluster, 'session' | 'signal'>): Promise<LogEnd> {
  const session = live.session(replica.host);
  const base = replica.segments.at(-1)?.base ?? '';
  const read = async (suffix: string, position = 0): Promise<Buffer> => {
    const path = `${replica.logDir}/${replicaName(replica)}/${base}.${suffix}`;
    const outcome = await session.run(loadRemoteScript('file-end'), [path, String(position)], { ...LIMITS, signal: live.signal });
    const { stdout } = requireScriptSuccess(session, outcome, `read ${path}`);
    return gunzipSync(Buffer.from(stdout, 'latin1'), { maxOutputLength: MAX_BYTES });
  };
  const indexed = lastIndexEntry(await read('index'));
  const batches = splitBatches(await read('log', indexed.position));
  // A message of Kafka 0.8 has no timestamp, and a compressed one has the offset of its last record.
  const ends = batches.map((batch) => (isFormatV2(batch) ? batchHeaderOf(batch).lastOffset : Number(batch.readBigInt64BE())) + 1);
  const end = ends.at(-1) ?? 0;
  const timed = batches.filter(isFormatV2);
  if (end <= Number(base) + indexed.relativeOffset || ends.some((one, i) => one <= (ends[i - 1] ?? 0)) || !timed.every(hasValidCrc))
    throw new Error(`the end of ${replicaName(replica)} on ${replica.host} is damaged`);
  const indexedMs = timed.length === 0 ? 0 : newestIn(await read('timeindex'));
  return {
    base: String(end).padStart(BASE_DIGITS, '0'),
    newestMs: timed.reduce((newest, batch) => Math.max(newest, batchHeaderOf(batch).maxTime), indexedMs),
  };
}

function lastIndexEntry(index: Buffer): { readonly relativeOffset: number; readonly position: number } {
  let at = 0;
  while (at + OFFSET_ENTRY_BYTES <= index.length && index.readUInt32BE(at + 4) > 0) at += OFFSET_ENTRY_BYTES;
  return at === 0
    ? { relativeOffset: 0, position: 0 }
    : { relativeOffset: index.readUInt32BE(at - OFFSET_ENTRY_BYTES), position: index.readUInt32BE(at - 4) };
}

function newestIn(timeIndex: Buffer): number {
  let newest = 0;
  for (let at = 0; at + TIME_ENTRY_BYTES <= timeIndex.length; at += TIME_ENTRY_BYTES) {
    const time = Number(timeIndex.readBigInt64BE(at));
    if (time <= newest) break;
    newest = time;
  }
  return newest;
}
