// backup --forget: removes the saved copies of a topic.
// Invariant: they go only once a new copy of what Kafka has now is in the manifest, and that copy shares no file with them.
import { rm } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { AppError } from '../../../../errors/app-error.js';
import { matchesAnyPattern, type TopicSelection } from '../../../../model/queries/topic-patterns.js';
import { sumOf } from '../../../../util/collections.js';
import { formatList, pluralize } from '../../../../util/text.js';
import { commitManifest, openBackup, type Backup } from '../../live/directory.js';
import { backupWriteError, listDirectory } from '../../live/files.js';
import { compactionOf } from '../../model/copies.js';
import { sumOver, type TopicCopy } from '../../model/manifest.js';
import type { SourceState } from './cluster-state.js';
import { withDirectoryLock } from './directory-lock.js';
import type { BackupSource } from './source.js';

export interface ForgetRequest extends TopicSelection {
  readonly dir: string;
  /** The topics whose saved copies are replaced by what Kafka has now. */
  readonly forget?: readonly string[];
  /** The value of --confirm. Without it, the user is asked. */
  readonly confirm?: string | null;
}

const topicDirsOf = (dir: string): Promise<readonly string[]> => listDirectory(join(dir, 'topics'));

/** The other directories of a pair: the subdirectories cluster-NAME, or the backup that has this one as such a subdirectory. */
async function peerDirsOf(dir: string): Promise<readonly string[]> {
  const isPeerName = (name: string): boolean => name.startsWith('cluster-');
  const root = isPeerName(basename(dir)) && (await listDirectory(dirname(dir))).includes('backup.json') ? dirname(dir) : dir;
  return [root, ...(await listDirectory(root)).filter(isPeerName).map((name) => join(root, name))].filter((one) => one !== dir);
}

/** Those with a directory in this backup, or in that of the other cluster of a pair. */
export const storedTopicsOf = async (dir: string): Promise<readonly string[]> =>
  (await Promise.all([dir, ...(await peerDirsOf(dir))].map(topicDirsOf))).flat();

/** @param state with only the restores that are in progress @throws AppError USAGE, DATA_REFUSED */
export async function requireForgettable(
  { dir, forget = [], exclude }: ForgetRequest,
  copies: readonly TopicCopy[],
  { topics, existing, staged, restores }: SourceState,
): Promise<void> {
  if (forget.length === 0) return;
  const known = [...new Set([...[...copies, ...topics].map(({ topic }) => topic), ...(await storedTopicsOf(dir))])];
  const inUse = [...restores.values()].map(({ copy }) => copy);
  for (const name of forget) {
    if (!known.includes(name))
      throw new AppError('USAGE', `The backup has no topic ${JSON.stringify(name)}.`, {
        todo: [`--forget takes a whole name, and no pattern. The backup holds: ${formatList(known, 10) || 'no topics'}.`],
      });
    if (staged.has(name) || restores.has(name) || copies.some(({ topic, directory }) => topic === name && inUse.includes(directory)))
      throw new AppError('DATA_REFUSED', `Cannot forget ${name} while it is being restored. Nothing was removed.`, {
        todo: ['Finish the restore, or delete its target topic.'],
      });
    if (existing.has(name) && !topics.some(({ topic }) => topic === name) && !matchesAnyPattern(name, exclude))
      throw new AppError('USAGE', `--topics leaves out ${name}, so --forget would not save it again. Nothing was removed.`, {
        todo: [`Add it to --topics. To keep no copy of it, add --exclude ${name}.`],
      });
  }
}

/** Also removes the files of killed runs. Topics can share a directory, on a file system that ignores case. */
async function removeUnlistedCopies(dir: string, topic: string, copies: readonly TopicCopy[]): Promise<void> {
  const path = join(dir, 'topics', topic);
  const names = await listDirectory(path);
  const unlisted = names.filter((name) => !copies.some(({ directory }) => directory === name));
  for (const one of unlisted.length === names.length ? [path] : unlisted.map((name) => join(path, name)))
    await rm(one, { recursive: true, force: true }).catch((error: unknown) => Promise.reject(backupWriteError(one, error)));
}

function removalNote(dir: string, topic: string, removed: readonly TopicCopy[]): string {
  const records = sumOf(removed, (copy) => sumOver(copy, 'records'));
  return `Removed the earlier copies of ${topic}, with ${pluralize(records, 'record')}, from ${dir}.`;
}

/**
 * Runs once the manifest is committed. `problems` name the copies that stay.
 * @param topics those whose earlier copies it no longer lists
 */
export async function removeForgottenFiles(
  { dir, manifest }: Pick<Backup, 'dir' | 'manifest'>,
  topics: readonly string[],
  before: readonly TopicCopy[],
  { mirror }: BackupSource,
): Promise<{ readonly notes: readonly string[]; readonly problems: readonly string[] }> {
  const [notes, problems]: [string[], string[]] = [[], []];
  for (const topic of topics) {
    await removeUnlistedCopies(dir, topic, manifest.copies);
    notes.push(
      removalNote(
        dir,
        topic,
        before.filter((copy) => copy.topic === topic),
      ),
    );
    if (manifest.copies.some((copy) => copy.topic === topic && compactionOf(copy) === true && sumOver(copy, 'records') > 0))
      notes.push(
        `The new copy of ${topic} has every value that compaction has not removed yet. If "fams-ops topics tail ${topic} --from earliest --grep TEXT" still finds an erased one, run this command again once it is gone.`,
      );
    for (const peer of await peerDirsOf(dir)) {
      if (!(await topicDirsOf(peer)).includes(topic)) continue;
      await withDirectoryLock(peer, async () => {
        const { identity, manifest: other } = await openBackup(peer);
        const [own, copies] = [other.copies.filter((copy) => copy.topic === topic), other.copies.filter((copy) => copy.topic !== topic)];
        const isMirrored = mirror?.topics.includes(topic) === true || own.some((copy) => (copy.mirror ?? 'none') !== 'none');
        if (!isMirrored && own.at(-1)?.closedAt === null) {
          problems.push(
            `${peer} still has ${topic} of ${identity.source}, which is not mirrored. Run the same command on that directory, with that cluster's inventory.`,
          );
          return;
        }
        await commitManifest(peer, { ...other, copies });
        await removeUnlistedCopies(peer, topic, copies);
        notes.push(removalNote(peer, topic, own));
      });
    }
  }
  return { notes, problems };
}
