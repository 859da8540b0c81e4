// groups delete: deletes an inactive consumer group, or its offsets for one topic, and verifies the deletion.
import { reads } from '../../model/checks/remedy.js';
import { pluralize, formatList, escapeInvisibleChars } from '../../util/text.js';
import type { ComponentName } from '../../model/cluster.js';
import type { ConsumerGroupType } from '../../model/groups.js';
import { groupNameArgs } from '../../kafka/live.js';
import { AppError } from '../../errors/app-error.js';
import { requireConfirmation } from '../../run/confirm.js';
import { successOutcome, type FlowOptions, type Outcome } from '../../run/options.js';
import { withGroupChangeContext, type GroupChangeContext } from './change-context.js';
import type { FindKeptState } from './owner.js';
import { keptStateError, stateFilesError, stateTopicsNote } from './dependent-state.js';
import { refuseActiveConsumers, resolveGroupTopic } from './lookup.js';
import { requireNoNewCommits, requireNoStandaloneConsumer } from './standalone.js';
import type { ObservedGroup } from './summary.js';
import { poll } from '../../util/poll.js';

export interface GroupDeleteResult {
  readonly group: string;
  /** Null on Kafka 0.8. */
  readonly type: ConsumerGroupType | null;
  /** The requested topic; null for all topics. */
  readonly topic: string | null;
  readonly topics: readonly string[];
  readonly partitions: number;
  /** Where the deleted offsets were stored: Kafka or ZooKeeper. */
  readonly storages: readonly ComponentName[];
}

export interface GroupDeleteOptions extends FlowOptions {
  readonly group: string;
  /** Null for all topics of the group. */
  readonly topic: string | null;
  readonly allowDataLoss?: boolean;
}

const DELETE_TIMEOUT_MS = 10_000;
const POLL_MS = 500;

/** @throws AppError USAGE for an unknown group or topic, RISK_REFUSED if consumers are active, COMMAND_FAILED if anything remains */
export function deleteGroup(options: GroupDeleteOptions, findKeptState?: FindKeptState): Promise<Outcome<GroupDeleteResult>> {
  return withGroupChangeContext({ command: 'groups delete', group: options.group, findKeptState }, options, async (context, cluster) =>
    successOutcome(cluster, await runGroupDelete(context, options)),
  );
}

export async function runGroupDelete(
  { group, admin, state, now, reload, change }: GroupChangeContext,
  options: GroupDeleteOptions,
): Promise<GroupDeleteResult> {
  const { topic } = options;
  const { name } = group;
  if (topic !== null) resolveGroupTopic(group, topic);
  refuseActiveConsumers(group, topic, now());
  if (state.hasFiles && options.allowDataLoss !== true) throw stateFilesError(name);
  if (typeof state.keptOn === 'string' && options.allowDataLoss !== true) throw keptStateError(name, state.keptOn);
  await requireNoStandaloneConsumer({ group, now, reload }, options);
  const offsets = offsetsOf(group, topic);
  const topics = [...new Set(offsets.map((partition) => partition.topic))];
  const impact =
    topics.length === 0
      ? 'It has no committed offsets.'
      : `This deletes its offsets for ${pluralize(offsets.length, 'partition')} of ${formatList(topics)}.`;
  const scope = topic === null ? '' : ` for topic ${topic}`;
  if (state.topics.length > 0) options.sink({ kind: 'note', text: stateTopicsNote(state.topics) });
  await requireConfirmation(options, 'groups delete', `Delete consumer group ${escapeInvisibleChars(name)}${scope}? ${impact}`);
  const what = topic === null ? 'deleted' : `offsets in ${topic} deleted`;
  await change([{ of: `group ${escapeInvisibleChars(name)}`, what, hosts: [] }], async () => {
    const current = (await reload()) ?? group;
    refuseActiveConsumers(current, topic, now());
    requireNoNewCommits(group, current);
    await admin.deleteGroup({ ...current, partitions: [...current.partitions, ...current.left] }, topic);
    await waitUntilDeleted(reload, name, topic);
  });
  const storages = new Set(offsets.flatMap(({ storage }) => storage ?? []));
  return { group: name, type: group.type ?? null, topic, topics, partitions: offsets.length, storages: [...storages].sort() };
}

const offsetsOf = ({ partitions, left }: ObservedGroup, topic: string | null) =>
  [...partitions, ...left].filter(
    (partition) => (topic === null || partition.topic === topic) && (partition.committed !== null || partition.reason !== ''),
  );

async function waitUntilDeleted(reload: GroupChangeContext['reload'], name: string, topic: string | null): Promise<void> {
  const isDeleted = (group: ObservedGroup | null): boolean => group === null || (topic !== null && offsetsOf(group, topic).length === 0);
  const group = await poll(reload, isDeleted, { timeoutMs: DELETE_TIMEOUT_MS, intervalMs: POLL_MS });
  if (group === null || isDeleted(group)) return;
  const left = pluralize(offsetsOf(group, topic).length, 'offset');
  throw new AppError('COMMAND_FAILED', `Group ${name} still exists ${DELETE_TIMEOUT_MS / 1000} s after deletion, with ${left}.`, {
    todo: [
      `Run ${reads('fams-ops groups show', ...groupNameArgs(name)).fix} to find the client that still commits. Stop it, then try again.`,
    ],
  });
}
