// Lists the copies of a backup from its data files: after a first run was killed, or when the manifest is lost.
import { join } from 'node:path';
import type { AppError } from '../../../errors/app-error.js';
import { copyIdOf, EMPTY_PARTITION, newCopy } from '../model/copies.js';
import { openBackup, readIdentity, type Backup } from './directory.js';
import { isDamage, listDirectory } from './files.js';
import { directorySchema, topicNameSchema, type PartitionCopy, type TopicCopy } from '../model/manifest.js';
import { openWithPeers, type BackupWithPeers } from './pair.js';
import { inspectPartition } from './partition-files.js';
import { copyDirOf, listSegments, type Segment } from './segments.js';
import { sumOf } from '../../../util/collections.js';

export const REBUILT_MANIFEST =
  'The manifest was missing or damaged, and was rebuilt from the data files. They do not hold topic configs, group offsets or empty partitions.';

/** @param allowDataLoss whether to do without a lost manifest @throws AppError BACKUP_INVALID */
export const openBackupForRestore = (dir: string, allowDataLoss: boolean): Promise<BackupWithPeers> =>
  openWithPeers(dir, (path) =>
    openBackup(path).catch((error: unknown) => {
      if (allowDataLoss && isDamage(error)) return openWithoutManifest(path, error);
      throw error;
    }),
  );

/** Nothing is written, and every topic counts as existing. */
async function openWithoutManifest(dir: string, cause: AppError): Promise<Backup> {
  const identity = await readIdentity(dir, null);
  const { copies: closed } = await rebuildCopies(dir, new Map(), 0);
  if (identity === null || closed.length === 0) throw cause;
  const copies = closed.map((copy, i) => ({ ...copy, closedAt: closed[i + 1]?.topic === copy.topic ? copy.lastBackup : null }));
  const at = copies.reduce((max, { lastBackup }) => Math.max(max, lastBackup), 0);
  return { dir, identity, manifest: { at, copies, acls: [], quotas: [], missing: [REBUILT_MANIFEST] } };
}

export interface RebuiltCopies {
  readonly copies: readonly TopicCopy[];
  /** False if the files are just what a killed first run leaves, so that the cluster still has everything that a manifest would add. */
  readonly hasLostDetails: boolean;
}

/** @param topicIds of the topics that exist; null for one without an id */
export async function rebuildCopies(dir: string, topicIds: ReadonlyMap<string, string | null>, now: number): Promise<RebuiltCopies> {
  const copies: TopicCopy[] = [];
  for (const topic of (await listDirectory(join(dir, 'topics'))).toSorted()) {
    if (!topicNameSchema.safeParse(topic).success) continue;
    const ids = (await listDirectory(join(dir, 'topics', topic))).filter((name) => directorySchema.safeParse(name).success);
    const found: TopicCopy[] = [];
    for (const directory of ids) found.push(...(await copyFromFiles(dir, topic, directory)));
    copies.push(...inOrder(found, topicIds.get(topic), now));
  }
  const isFirstCopy = ({ topic, topicId, directory, closedAt }: TopicCopy): boolean =>
    closedAt === null && directory === copyIdOf(topic, topicId, undefined);
  return { copies, hasLostDetails: !copies.every(isFirstCopy) };
}

/** The name of a copy depends on the topic id and on its predecessor, which reveals the copies of the topic that exists now. */
function inOrder(found: readonly TopicCopy[], topicId: string | null | undefined, now: number): readonly TopicCopy[] {
  const successorOf = (previous: TopicCopy | undefined): TopicCopy | undefined =>
    topicId === undefined ? undefined : found.find(({ topic, directory }) => directory === copyIdOf(topic, topicId, previous?.directory));
  const own = new Set([undefined, ...found].flatMap((previous) => successorOf(previous) ?? []));
  const sorted = found.toSorted((a, b) => a.lastBackup - b.lastBackup || Number(successorOf(b) === a) - Number(successorOf(a) === b));
  const current = sorted.findLast((copy) => own.has(copy) && successorOf(copy) === undefined);
  const closed = sorted.filter((copy) => copy !== current).map((copy) => ({ ...copy, closedAt: now }));
  // Which run was the last complete one is unknown, so the rule for tombstones must assume the first.
  return current === undefined ? closed : [...closed, { ...current, topicId: topicId ?? null, lastBackup: current.firstBackup }];
}

async function copyFromFiles(dir: string, topic: string, directory: string): Promise<readonly TopicCopy[]> {
  const copyDir = copyDirOf(dir, { topic, directory });
  const numbers = (await listDirectory(copyDir)).filter((name) => /^\d{1,6}$/.test(name)).map(Number);
  const [partitions, times]: [PartitionCopy[], number[]] = [[], []];
  for (let partition = 0, last = numbers.reduce((a, b) => Math.max(a, b), -1); partition <= last; partition += 1) {
    const path = join(copyDir, String(partition));
    const segments = await listSegments(path);
    for (const { writtenAt } of segments) times.push(writtenAt);
    partitions.push(await partitionFromFiles(path, segments));
  }
  const [firstBackup, lastBackup] = [times.sort((a, b) => a - b)[0], times.at(-1)];
  if (firstBackup === undefined || lastBackup === undefined) return [];
  return [{ ...newCopy(topic, null, undefined, firstBackup), directory, lastBackup, partitions }];
}

/** Each offset that no file covers may have had a record. Whether --keep has pruned the first ones is unknown. */
async function partitionFromFiles(dir: string, listed: readonly Segment[]): Promise<PartitionCopy> {
  const next = listed.reduce((max, segment) => Math.max(max, segment.next), 0);
  const saved = { ...EMPTY_PARTITION, next, position: next, largestBatch: undefined };
  const { segments, holes } = await inspectPartition(dir, saved);
  const records = sumOf(segments, (segment) => segment.records) + sumOf(holes, (hole) => hole.next - hole.from);
  return { ...saved, records, bytes: sumOf(segments, ({ bytes }) => bytes) };
}
