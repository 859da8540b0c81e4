// Measures how far the standby is behind, and finds the reasons not to start a planned failover.
import { AppError } from '../../errors/app-error.js';
import { formatList, pluralize } from '../../errors/format.js';
import { escapeInvisibleChars } from '../../errors/visible-name.js';
import type { GroupWithOffsets } from '../../model/observed.js';
import { partitionName, type PartitionId } from '../../model/plan/replicas.js';
import type { RiskName } from '../../model/plan/risk.js';
import { missingAccess, unblockableWriters } from './acls.js';
import { copiedOffsets } from './connectors.js';
import { isThrowawayGroup } from './names.js';
import { firstRecordIn, offsetOf, partitionsOf, type MirrorSide, type MirrorTopic, type Offsets } from './side.js';
import type { Pair } from './topics.js';
import { groupsOn } from './translate.js';

export interface PartitionLag extends PartitionId {
  /** Offsets from the first record that is not copied, so at least the number of such records. */
  readonly records: number;
  /** The timestamp of that record; null if everything is copied. */
  readonly time: number | null;
  /** Offsets that the primary has deleted although they were not copied. */
  readonly deleted: number;
}

/** The mirror's offset stays before trailing markers and aborted records, so only a fetch proves that nothing is left. */
export async function measureLag(
  primary: MirrorSide,
  partitions: readonly PartitionId[],
  ends: Offsets,
  copied: Offsets,
): Promise<readonly PartitionLag[]> {
  const first = await primary.offsets(partitions, 'first');
  const lags: PartitionLag[] = [];
  for (const one of partitions) {
    const [start, end, position] = [offsetOf(first, one), offsetOf(ends, one), copied.get(partitionName(one))];
    const next = await firstRecordIn(primary, one, [Math.max(start, position ?? 0), end]);
    lags.push({
      ...one,
      records: end - (next?.offset ?? end),
      time: next?.time ?? null,
      deleted: Math.max(0, start - (position ?? start)),
    });
  }
  return lags;
}

export const sumOf = <T>(items: readonly T[], value: (item: T) => number): number => items.reduce((sum, item) => sum + value(item), 0);

const STALL_POLLS = 10;

/** Lets the mirror work for a moment. */
export type Pause = () => Promise<void>;

/** Whether the mirror has nothing to copy, or copies something within a few pauses. @param readLag up to fixed end offsets */
export async function isCopying(lag: number, readLag: () => Promise<number>, pause: Pause): Promise<boolean> {
  for (let poll = 0; lag > 0 && poll < STALL_POLLS; poll += 1) {
    await pause();
    if ((await readLag()) < lag) return true;
  }
  return lag === 0;
}

/** A member with a pattern subscription shows its topics only by its assignment. */
export function activeGroupErrors(
  side: MirrorSide,
  groups: readonly GroupWithOffsets[],
  topics: readonly MirrorTopic[],
  moved: readonly string[] = [],
): readonly AppError[] {
  const isMirrored = (topic: string): boolean => topics.some(({ name }) => name === topic);
  const active = groups.filter(
    ({ name, members, partitions }) =>
      (members ?? []).length > 0 &&
      (moved.includes(name) ||
        partitions.some(({ topic }) => isMirrored(topic)) ||
        members?.some((member) => member.topics?.some(isMirrored)) === true),
  );
  if (active.length === 0) return [];
  const names = formatList(
    active.map(({ name }) => escapeInvisibleChars(name)),
    20,
  );
  return [
    new AppError('RISK_REFUSED', `These groups have active members on ${side.name}: ${names}.`, {
      todo: ['Stop their consumers, then run the same command again.'],
    }),
  ];
}

/** Above these, writes would be blocked for minutes. */
const MAX_LAG_RECORDS = 100_000;
const MAX_UNREAD_RECORDS = 1_000_000;

const refuse = (problem: string, ...todo: readonly string[]): AppError => new AppError('RISK_REFUSED', `${problem}.`, { todo });

const stalledError = ({ primary, standby: { side } }: Pair, lag: number): AppError =>
  refuse(
    `The mirror is stalled: ${side.name} is ${pluralize(lag, 'record')} behind and copies nothing`,
    `Check "fams-ops connectors -i ${side.cluster.file}", and that its workers can reach the brokers of ${primary.side.name}.`,
  );

/** The groups with an offset that only the standby has. They may be its own consumers, so a failover deletes nothing. */
function keptGroupsOf(source: readonly GroupWithOffsets[], target: readonly GroupWithOffsets[]): readonly string[] {
  const known = new Map(source.map(({ name, partitions }) => [name, new Set(partitions.map(partitionName))]));
  const kept = target.filter(({ name, partitions }) => partitions.some((one) => known.get(name)?.has(partitionName(one)) !== true));
  return kept.map(({ name }) => name).filter((name) => !isThrowawayGroup(name));
}

export interface Readiness {
  readonly lag: number;
  /** The offsets that each group has not read, which include transaction markers. */
  readonly groups: readonly { readonly name: string; readonly unread: number }[];
  readonly keptGroups: readonly string[];
  readonly refusals: readonly AppError[];
}

/**
 * @param copied null if an interrupted failover has deleted the connectors, which it does only once they have caught up
 * @param pause null unless the mirror is expected to be copying
 */
export async function checkReadiness(
  { primary, standby }: Pair,
  topics: readonly MirrorTopic[],
  copied: Offsets | null,
  allow: readonly RiskName[],
  pause: Pause | null,
): Promise<Readiness> {
  const [names, partitions] = [topics.map(({ name }) => name), partitionsOf(topics)];
  const [first, ends, sourceGroups, targetGroups] = await Promise.all([
    primary.side.offsets(partitions, 'first'),
    primary.side.offsets(partitions, 'stable'),
    primary.side.groups(),
    standby.side.groups(),
  ]);
  const lagAt = async (offsets: Offsets): Promise<number> =>
    sumOf(await measureLag(primary.side, partitions, ends, offsets), ({ records }) => records);
  const lag = copied === null ? 0 : await lagAt(copied);
  const isStalled = pause !== null && !(await isCopying(lag, async () => lagAt(await copiedOffsets(standby.side)), pause));
  const groups = groupsOn(sourceGroups, topics).map(({ name, partitions: offsets }) => ({
    name,
    unread: sumOf(offsets, (one) => Math.max(0, offsetOf(ends, one) - Math.max(offsetOf(first, one), one.committed ?? 0))),
  }));
  const moved = groups.map(({ name }) => name);
  const slow = [
    ...(lag > MAX_LAG_RECORDS ? [`${standby.side.name} is ${pluralize(lag, 'record')} behind`] : []),
    ...groups
      .filter(({ unread }) => unread > MAX_UNREAD_RECORDS)
      .map(({ name, unread }) => `Group ${escapeInvisibleChars(name)} has ${unread} unread records, which must be compared`),
  ];
  const { file } = standby.side.cluster;
  const refusals = [
    ...standby.problems.map((problem) =>
      refuse(`${standby.side.name} is unhealthy: ${problem}`, `Fix what "fams-ops verify -i ${file}" reports.`),
    ),
    ...(isStalled ? [stalledError({ primary, standby }, lag)] : []),
    ...[primary, standby].flatMap((one) =>
      unblockableWriters(one, names).map((problem) =>
        refuse(`Writes cannot be blocked on ${one.side.name}: ${problem}`, 'Remove that access.'),
      ),
    ),
    ...missingAccess(primary, standby, names, moved).map(({ principal, lacks }) =>
      refuse(
        `${escapeInvisibleChars(principal)} lacks ${formatList(lacks)} on ${standby.side.name}`,
        `Add the user to ${file}, then run "fams-ops provision" and "fams-ops client-config --user NAME" with that inventory.`,
      ),
    ),
    ...activeGroupErrors(primary.side, sourceGroups, topics),
    ...activeGroupErrors(standby.side, targetGroups, topics, moved),
    ...(allow.includes('downtime') ? [] : slow).map((problem) =>
      refuse(`${problem}, so writes would be blocked for long`, 'Let it catch up, or accept the risk with --allow downtime.'),
    ),
  ];
  return { lag, groups, keptGroups: keptGroupsOf(groupsOn(sourceGroups, topics), groupsOn(targetGroups, topics)), refusals };
}
