// Detects standalone consumers, which commit without joining their group. Kafka accepts an offset reset, but they would undo it.
import { setTimeout as sleep } from 'node:timers/promises';
import { commitInterval, hasInactiveApplication, RECENT_COMMIT_MS } from '../../model/queries/group-activity.js';
import { AppError } from '../../errors/app-error.js';
import { escapeInvisibleChars } from '../../util/text.js';
import { partitionName } from '../../model/plan/replicas.js';
import { withProgressMessage } from '../../run/phase.js';
import type { FlowOptions } from '../../run/options.js';
import type { GroupChangeContext } from './change-context.js';
import type { ObservedGroup } from './summary.js';

/** Just over the default `auto.commit.interval.ms`. */
const MIN_SILENCE_MS = 6000;
/** Longest wait for a standalone consumer's next commit. If a longer one is needed, the command fails instead. */
const MAX_WATCH_MS = 30_000;
const POLL_MS = 1000;

const seconds = (ms: number): number => Math.max(0, Math.round(ms / 1000));

/** Waits to see whether a standalone consumer is still committing offsets for the group. @throws AppError RISK_REFUSED if so */
export async function requireNoStandaloneConsumer(
  { group, now, reload }: Pick<GroupChangeContext, 'group' | 'now' | 'reload'>,
  { sink, signal }: Pick<FlowOptions, 'sink' | 'signal'>,
): Promise<void> {
  const { standalone } = group;
  if (standalone === undefined || hasInactiveApplication(group)) return;
  const name = escapeInvisibleChars(group.name);
  const last = standalone?.times[0];
  const searched = standalone !== null && now() - standalone.searchedFrom >= RECENT_COMMIT_MS;
  if (last === undefined && searched) return;
  const interval = standalone === null ? null : commitInterval(standalone);
  const overdueAt = Math.min(last ?? Infinity, now()) + Math.max(MIN_SILENCE_MS, 1.5 * (interval ?? 0));
  if (overdueAt - now() > MAX_WATCH_MS) {
    const message = `A client commits offsets for ${name} every ${seconds(interval ?? 0)} s without joining the group. Nothing was changed.`;
    throw new AppError('RISK_REFUSED', message, {
      todo: [`Stop all clients that use group id ${name}. If they are already stopped, try again in ${seconds(overdueAt - now())} s.`],
    });
  }
  if (now() < overdueAt)
    await withProgressMessage(sink, `Checking whether a client is still committing offsets for ${name}`, async () => {
      while (now() < overdueAt) {
        await sleep(POLL_MS, undefined, { signal });
        requireNoNewCommits(group, await reload());
      }
    });
  if (last !== undefined && (interval !== null || now() - last >= RECENT_COMMIT_MS)) return;
  const detail =
    last === undefined
      ? `The time of the last commit for ${name} is unknown`
      : `A non-member committed offsets for ${name} ${seconds(now() - last)} s ago`;
  sink({ kind: 'note', text: `${detail}. A running client with manually assigned partitions would undo this change.` });
}

/** @throws AppError RISK_REFUSED if the group has no members, yet a client committed offsets between `before` and `after` */
export function requireNoNewCommits(before: ObservedGroup, after: ObservedGroup | null): void {
  if (before.standalone === undefined || after?.standalone === undefined) return;
  const offsets = new Map(before.partitions.map((partition) => [partitionName(partition), partition.committed]));
  const moved = after.partitions.some((state) => state.committed !== null && state.committed !== offsets.get(partitionName(state)));
  const recommitted = before.standalone !== null && (after.standalone?.times[0] ?? 0) > (before.standalone.times[0] ?? 0);
  if (!moved && !recommitted) return;
  const name = escapeInvisibleChars(before.name);
  throw new AppError('RISK_REFUSED', `A client just committed offsets for ${name} without joining the group. Nothing was changed.`, {
    todo: [`Stop all clients that use group id ${name}, then try again.`],
  });
}
