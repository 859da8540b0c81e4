// Decides which instances of an application a restore changes, and which saved files each one gets.
import type { CheckpointRestoreContext } from '../../../backup/flows/participants.js';
import { locatedEntriesOf, openCheckpoint } from '../../../backup/live/checkpoint-files.js';
import { orIfDamaged } from '../../../backup/live/files.js';
import { AppError } from '../../../../errors/app-error.js';
import { groupBy } from '../../../../util/collections.js';
import { formatList } from '../../../../util/text.js';
import type { ApplicationCheckpoint } from '../../model/checkpoint.js';
import { programDescriptionSchema } from '../../model/program-state.js';

export interface RestoredInstance extends ApplicationCheckpoint {
  readonly hasSiblings?: boolean;
  /** Set if another instance goes on with its files, so that the offsets of their groups must stay. */
  readonly keepsOffsets?: boolean;
}

/**
 * The first instance was saved first, and comes last, so that its offsets win and no instance misses a record.
 * @param own all instances of one application
 * @throws AppError USAGE if --limit has none of a named application's hosts
 */
export async function instancesToRestore(
  own: readonly [ApplicationCheckpoint, ...ApplicationCheckpoint[]],
  context: CheckpointRestoreContext,
): Promise<readonly RestoredInstance[]> {
  const [{ name }] = own;
  const { limit = [], named } = context;
  const hosts = own.map(({ next }) => next.host);
  const isChosen = (host: string): boolean => limit.length === 0 || limit.includes(host);
  if (named.includes(name) && !hosts.some(isChosen))
    throw new AppError('USAGE', `Application ${name} runs on none of the hosts in --limit.`, { todo: [`Name ${formatList(hosts)}.`] });
  const ids = matchSavedInstances(own, await savedHostsOf(name, context));
  const keepsOffsets = own.some(({ next, isWorking }) => isWorking || !isChosen(next.host));
  return own
    .map((one, i) => ({ ...one, id: ids[i] ?? one.id, hasSiblings: own.length > 1, keepsOffsets }))
    .filter(({ next }) => isChosen(next.host))
    .toSorted((a, b) => b.id.localeCompare(a.id, 'en', { numeric: true }));
}

interface SavedInstance {
  readonly id: string;
  readonly host: string | undefined;
}

/** The host of each saved instance's last copy, newest first. */
async function savedHostsOf(name: string, { backups, until }: CheckpointRestoreContext): Promise<readonly SavedInstance[]> {
  const entries = (await locatedEntriesOf(backups)).filter(
    ({ application, at }) => application.split('_')[0] === name && at <= (until ?? Infinity),
  );
  const newest = [...groupBy(entries.toReversed(), ({ application }) => application).values()].map(([entry]) => entry);
  // One saved instance of a plain program, or a Spark application, leaves no choice.
  if (newest.length < 2) return [];
  return Promise.all(
    newest.map(async (entry) => {
      const saved = await openCheckpoint(entry.dir, entry).catch(orIfDamaged(null));
      return { id: entry.application, host: programDescriptionSchema.safeParse(saved?.description).data?.host };
    }),
  );
}

/** An instance gets what was saved on its host. Those on other hosts get the remaining ids, in their order. */
export function matchSavedInstances(
  own: readonly { readonly id: string; readonly next: { readonly host: string } }[],
  saved: readonly SavedInstance[],
): readonly string[] {
  const byHost = own.map(({ next }) => saved.find(({ host }) => host === next.host)?.id);
  const free = own.map(({ id }) => id).filter((id) => !byHost.includes(id));
  return byHost.map((id) => id ?? free.shift() ?? '');
}
