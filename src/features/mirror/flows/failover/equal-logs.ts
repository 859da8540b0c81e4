// A planned failover requires that the standby holds what the primary holds, and every record that a group has not read.
import { AppError, throwIfRefused } from '../../../../errors/app-error.js';
import { pluralize, escapeInvisibleChars } from '../../../../util/text.js';
import { groupBy, mapInParallel, sumOf } from '../../../../util/collections.js';
import { partitionName } from '../../../../model/plan/replicas.js';
import { compareTopics, ENDS_ALLOWANCE, type TopicComparison } from '../../model/compare/compare.js';
import { UNWATCHED } from '../../model/compare/doubts.js';
import { takeSnapshots, type PartitionSnapshot } from '../../model/compare/snapshot.js';
import { lowerSettingsOf } from '../../model/configs.js';
import { conflictRemedy } from '../../plan/conflicts.js';
import type { FailoverRequest, TopicDifference } from './decision.js';
import { examinePosition, positionsOf, readGroups, type GroupPair } from '../../model/groups.js';
import { PARALLEL_PARTITIONS, partitionsOf, type MirrorTopic, type Pair, type Pause } from '../../model/member.js';

interface Mirrored extends Pair {
  readonly topics: readonly MirrorTopic[];
}

const ACCEPT = 'To fail over all the same, accept the risk with --allow data-loss.';

const differencesIn = (comparisons: readonly TopicComparison[]): readonly TopicDifference[] =>
  comparisons.flatMap(({ name, difference, doubts }) =>
    [...(difference === null ? [] : [difference.text]), ...doubts].map((description) => ({ topic: name, description })),
  );

async function differenceError({ topic, description }: TopicDifference, pair: Pair): Promise<AppError> {
  const source = pair.primary.topics.get(topic);
  const lower = source === undefined ? [] : lowerSettingsOf(source, pair.standby.member);
  const cause = lower.length === 0 ? [] : [`${pair.standby.member.cluster.file} sets ${lower.join(', ')}.`];
  return new AppError('DATA_REFUSED', `Topic ${topic} differs between the clusters: ${description}.`, {
    todo: [...cause, (await conflictRemedy(topic, pair, false)).fix, ACCEPT],
  });
}

/** Retention may have deleted expired records only on the standby. That is no difference, unless a group has not read them. */
async function unreadAndDeleted(
  pair: Pair,
  { source }: GroupPair,
  snapshots: readonly PartitionSnapshot[],
): Promise<readonly TopicDifference[]> {
  const trimmed = new Map(snapshots.filter(({ standby }) => standby.first > 0).map((one) => [partitionName(one), one]));
  const differences: TopicDifference[] = [];
  for (const group of source) {
    const positions = await mapInParallel(
      positionsOf(group, undefined, pair.primary.topics, trimmed),
      PARALLEL_PARTITIONS,
      examinePosition,
    );
    for (const [topic, all] of groupBy(positions, ({ snapshot }) => snapshot.topic)) {
      const count = sumOf(all, ({ skipped }) => skipped);
      const description = `${pair.standby.member.name} has deleted about ${pluralize(count, 'record')} that group ${escapeInvisibleChars(group.name)} has not read`;
      if (count > 0) differences.push({ topic, description });
    }
  }
  return differences;
}

export interface CheckedLogs {
  /** Those that the user has accepted. */
  readonly differences: readonly TopicDifference[];
  /** The state in which the logs were found equal. */
  readonly proven: readonly PartitionSnapshot[];
}

/** Before writes are blocked. Topics in doubt are compared whole, unless the user accepts any result. */
export async function checkLogs(mirrored: Mirrored, { allow, pause, onProgress }: FailoverRequest): Promise<CheckedLogs> {
  const { topics, primary } = mirrored;
  const isAccepted = allow.includes('data-loss');
  const groups = await readGroups(mirrored, topics);
  const snapshots = await takeSnapshots(mirrored, partitionsOf(topics), pause);
  const readsWhole = (_topic: string, doubts: readonly unknown[]): boolean => !isAccepted && doubts.length > 0;
  const differences = differencesIn(
    await compareTopics(mirrored, topics, snapshots, { allowance: ENDS_ALLOWANCE, readsWhole, onProgress }),
  );
  const unread = await unreadAndDeleted(mirrored, groups, snapshots);
  if (isAccepted) return { differences: [...differences, ...unread], proven: [] };
  throwIfRefused([
    ...(await Promise.all(differences.map((one) => differenceError(one, mirrored)))),
    ...unread.map(
      ({ topic, description }) =>
        new AppError('DATA_REFUSED', `In topic ${topic}, ${description}.`, {
          todo: [`Let the group read them on ${primary.member.name} first.`, ACCEPT],
        }),
    ),
  ]);
  return { differences: [], proven: snapshots };
}

/** Once the mirror has caught up. Writes are blocked, so it reads only the ends that moved since `checkLogs`, except after an incident. */
export async function requireEqualLogs(mirrored: Mirrored & Pick<CheckedLogs, 'proven'>, pause: Pause): Promise<void> {
  const snapshots = await takeSnapshots(mirrored, partitionsOf(mirrored.topics), pause);
  const comparisons = await compareTopics(mirrored, mirrored.topics, snapshots, {
    allowance: ENDS_ALLOWANCE / 16,
    proven: mirrored.proven,
    readsWhole: (_topic, doubts) => doubts.some((doubt) => doubt !== UNWATCHED),
  });
  const [difference] = differencesIn(comparisons);
  if (difference !== undefined) throw await differenceError(difference, mirrored);
}
