// The metadata log on the disk of a stopped KRaft node.
import { gunzipSync } from 'node:zlib';
import { concatRemoteScripts, requireScriptSuccess } from '../../../../hosts/session/scripts.js';
import type { LiveCluster } from '../../../../model/live.js';
import type { MetadataLogLocation } from '../../../../model/membership.js';
import { parseJsonObject } from '../../../../util/json.js';
import { sha256 } from '../../../../util/sha256.js';
import { MalformedDataError } from '../../../../wire/bytes.js';
import { scanMetadataSegment, type LogEnd, type Voter } from '../../../../wire/kafka-4/metadata-segment.js';

/** A segment holds a week of records, or up to 1 GiB. */
const STEP_TIMEOUT_MS = 900_000;
const MAX_COMPRESSED_BYTES = 500 << 20;

export interface StoredLog {
  readonly end: LogEnd;
  /** The highest leader epoch that the node has seen. */
  readonly epoch: number;
  readonly voters: readonly Voter[];
  readonly lastSegment: { readonly name: string; readonly sha256: string; readonly validBytes: number };
}

/** Each method throws an AppError unless the node is stopped. */
export interface MetadataLogFiles {
  list(): Promise<readonly string[]>;
  read(name: string): Promise<Buffer>;
  /** Saves a copy of the log, then makes the node reject all leaders and candidates before this epoch. */
  fence(log: StoredLog, epoch: number): Promise<unknown>;
  /** Makes a broker find the leader through its bootstrap servers. */
  forgetLeader(epoch: number): Promise<unknown>;
  append(log: StoredLog, batch: Buffer): Promise<unknown>;
}

export function metadataLogFilesAt(
  { host, component, base, dir }: MetadataLogLocation,
  live: Pick<LiveCluster, 'session' | 'signal'>,
): MetadataLogFiles {
  const run = async (step: string, ...args: readonly string[]): Promise<string> => {
    const session = live.session(host);
    const outcome = await session.run(concatRemoteScripts('placing', 'metadata-log'), [base, component, dir, ...args], {
      deadlineMs: STEP_TIMEOUT_MS,
      signal: live.signal,
      maxOutput: MAX_COMPRESSED_BYTES,
      encoding: 'latin1',
    });
    // The log has the SCRAM credentials, so an error must not quote it.
    requireScriptSuccess(session, { ...outcome, stdout: '' }, `${step} the metadata log in ${dir}`);
    return outcome.stdout;
  };
  return {
    list: async () => (await run('list', 'list')).split('\n'),
    read: async (name) => gunzipSync(Buffer.from(await run('read', 'read', name), 'latin1')),
    fence: ({ end }, epoch) => run('copy', 'fence', `${base}/run/metadata-log-${end.offset}-${end.epoch}`, leaderlessQuorumState(epoch)),
    forgetLeader: (epoch) => run('reset the leader of', 'state', leaderlessQuorumState(epoch)),
    append: ({ lastSegment: segment }, batch) =>
      run('append to', 'append', segment.name, segment.sha256, String(segment.validBytes), batch.toString('base64')),
  };
}

const leaderlessQuorumState = (leaderEpoch: number): string =>
  JSON.stringify({ leaderId: -1, leaderEpoch, votedId: -1, votedDirectoryId: 'AAAAAAAAAAAAAAAAAAAAAA', data_version: 1 });

/** Newest first. A snapshot holds only committed records. */
export const snapshotsIn = (names: readonly string[]): readonly (LogEnd & { readonly name: string })[] =>
  names
    .flatMap((name) => {
      const [, offset, epoch] = /^(\d{20})-(\d{10})\.checkpoint$/.exec(name) ?? [];
      return offset === undefined ? [] : [{ name, offset: Number(offset), epoch: Number(epoch) }];
    })
    .toSorted((a, b) => b.offset - a.offset);

/** Reads the log as Kafka recovers it. @throws MalformedDataError if Kafka would discard more than the torn end of the last segment */
export async function readStoredLog(files: MetadataLogFiles): Promise<StoredLog> {
  const names = await files.list();
  const segments = names.filter((name) => /^\d{20}\.log$/.test(name)).toSorted();
  const startOffset = parseInt(segments[0] ?? '0');
  const snapshots = snapshotsIn(names).filter(({ offset }) => offset >= startOffset);
  let end: LogEnd = { offset: startOffset, epoch: snapshots[0]?.epoch ?? 0 };
  let voters: readonly Voter[] | null = null;
  let lastSegment: StoredLog['lastSegment'] | null = null;
  for (const name of segments) {
    if (parseInt(name) !== end.offset) throw new MalformedDataError(`records are missing before ${name}`);
    const bytes = await files.read(name);
    const scanned = scanMetadataSegment(bytes);
    if (scanned.validBytes < bytes.length && name !== segments.at(-1)) throw new MalformedDataError(`${name} is corrupt`);
    end = scanned.end ?? end;
    voters = scanned.voters ?? voters;
    lastSegment = { name, sha256: sha256(bytes), validBytes: scanned.validBytes };
  }
  if (lastSegment === null) throw new MalformedDataError('it has no segment');
  if (end.offset < (snapshots[0]?.offset ?? 0)) throw new MalformedDataError('it ends before its newest snapshot');
  for (const { name } of snapshots) voters ??= scanMetadataSegment(await files.read(name)).voters;
  if (voters === null) throw new MalformedDataError('it lists no voters');
  const state = names.includes('quorum-state') ? parseJsonObject((await files.read('quorum-state')).toString()) : null;
  const stateEpoch = state?.['leaderEpoch'];
  return { end, epoch: Math.max(end.epoch, typeof stateEpoch === 'number' ? stateEpoch : 0), voters, lastSegment };
}
