// Finds the reasons not to start a planned failover.
import { AppError } from '../../../../errors/app-error.js';
import { formatList, pluralize, escapeInvisibleChars } from '../../../../util/text.js';
import type { GroupWithOffsets } from '../../../../model/observed.js';
import { partitionName } from '../../../../model/plan/replicas.js';
import type { RiskName } from '../../../../model/plan/action.js';
import { missingAccess, staleCredentials, unblockableWriters } from '../../model/acls.js';
import { groupsOn } from '../../model/groups.js';
import {
  describeSaturation,
  longTransactions,
  measureLag,
  saturatedRateOf,
  stalledPartitions,
  type PartitionLag,
} from '../../model/lag.js';
import { offsetOf, partitionsOf, type PairMember, type MirrorTopic, type Offsets, type Pair, type Pause } from '../../model/member.js';
import { sumOf } from '../../../../util/collections.js';
import { formatDecimalBytes } from '../../../../util/units.js';
import { applicationComponentOf } from '../../../../model/queries/applications.js';

/** A member with a pattern subscription shows its topics only by its assignment. */
export function activeGroupErrors(
  member: PairMember,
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
        members?.some((one) => one.topics?.some(isMirrored)) === true),
  );
  if (active.length === 0) return [];
  const names = formatList(
    active.map(({ name }) => escapeInvisibleChars(name)),
    20,
  );
  const applications = active.filter(({ name, members }) => members?.some(({ id }) => id === applicationComponentOf(name)));
  return [
    new AppError('RISK_REFUSED', `These groups have active members on ${member.name}: ${names}.`, {
      todo: [
        ...applications.map(({ name }) => `Stop the application with "fams-ops stop ${name} -i ${member.cluster.file}".`),
        applications.length === active.length
          ? 'Then run the same command again.'
          : 'Stop their consumers, then run the same command again.',
      ],
    }),
  ];
}

/** Above these limits, writes would be blocked for minutes. */
const MAX_LAG_RECORDS = 100_000;
const MAX_UNREAD_RECORDS = 1_000_000;
const MAX_COPY_SECONDS = 60;

/** Why the mirror needs long to catch up, as at most one clause. On a slow network, few records are enough. */
async function longBacklog(
  { primary, standby }: Pair,
  lags: readonly PartitionLag[],
  first: Offsets,
  ends: Offsets,
): Promise<readonly string[]> {
  const behind = lags.filter(({ records }) => records > 0);
  const lag = sumOf(behind, ({ records }) => records);
  const problem = `${standby.member.name} is ${pluralize(lag, 'record')} behind`;
  if (lag > MAX_LAG_RECORDS) return [problem];
  const rate = lag === 0 ? null : await saturatedRateOf(standby.member);
  if (rate === null) return [];
  const sizes = await primary.member.logBytes(behind);
  const bytes = sumOf(behind, (one) => (offsetOf(sizes, one) * one.records) / Math.max(1, offsetOf(ends, one) - offsetOf(first, one)));
  return bytes > rate * MAX_COPY_SECONDS ? [`${problem} (about ${formatDecimalBytes(bytes)}) and ${describeSaturation(rate)}`] : [];
}

const refuse = (problem: string, ...todo: readonly string[]): AppError => new AppError('RISK_REFUSED', `${problem}.`, { todo });

const stalledError = ({ member }: Pair['standby'], stalled: readonly PartitionLag[]): AppError =>
  refuse(
    `The mirror is stalled: ${member.name} is ${pluralize(
      sumOf(stalled, ({ records }) => records),
      'record',
    )} behind in ${formatList(stalled.map(partitionName))} and copies nothing there`,
    `Run "fams-ops verify --only mirror -i ${member.cluster.file}" to find the cause.`,
  );

async function transactionErrors(member: PairMember, topics: readonly MirrorTopic[], pause: Pause): Promise<readonly AppError[]> {
  const partitions = await longTransactions(member, partitionsOf(topics), pause);
  if (partitions.length === 0) return [];
  const ids = (await member.openTransactions(partitions)).map(({ transactionalId, producerId }) =>
    transactionalId === null ? `producer ${producerId}` : escapeInvisibleChars(transactionalId),
  );
  return [
    refuse(
      `A transaction stays open in ${formatList(partitions.map(partitionName))} on ${member.name}${ids.length === 0 ? '' : ` (${formatList(ids)})`}, and writes would be blocked until it ends`,
      'Let its producer commit or stop it, or accept the risk with --allow downtime.',
    ),
  ];
}

/** The groups with an offset that only the standby has. They may be its own consumers, so a failover deletes nothing. */
function keptGroupsOf(source: readonly GroupWithOffsets[], target: readonly GroupWithOffsets[]): readonly string[] {
  const known = new Map(source.map(({ name, partitions }) => [name, new Set(partitions.map(partitionName))]));
  const kept = target.filter(({ name, partitions }) => partitions.some((one) => known.get(name)?.has(partitionName(one)) !== true));
  return kept.map(({ name }) => name);
}

const accessErrors = ({ primary, standby }: Pair, names: readonly string[], moved: readonly string[]): readonly AppError[] => [
  ...[primary, standby].flatMap((one) =>
    unblockableWriters(one, names).map((problem) =>
      refuse(`Writes cannot be blocked on ${one.member.name}: ${problem}`, 'Remove that access.'),
    ),
  ),
  ...missingAccess(primary, standby, names, moved).map(({ principal, lacks, isDenied }) =>
    refuse(
      `${escapeInvisibleChars(principal)} lacks ${formatList(lacks)} on ${standby.member.name}`,
      isDenied
        ? `Remove the DENY ACL that "fams-ops verify --only kafka.users -i ${standby.member.cluster.file}" lists.`
        : `Make sure that ${standby.member.cluster.file} has the user, then run "fams-ops provision" and "fams-ops client-config --user NAME" with that inventory.`,
    ),
  ),
];

const staleCredentialErrors = async ({ primary, standby }: Pair): Promise<readonly AppError[]> =>
  staleCredentials(primary, standby, await standby.member.rejectedPasswords()).map(({ principal, problem, needsRemoval }) =>
    refuse(
      `${escapeInvisibleChars(principal)} ${problem} on ${standby.member.name}`,
      `Make the same change there: run "fams-ops provision ${needsRemoval ? '--remove-user NAME ' : ''}-i ${standby.member.cluster.file}".`,
    ),
  );

export interface Readiness {
  readonly lag: number;
  /** The offsets that each group has not read, which include transaction markers. */
  readonly groups: readonly { readonly name: string; readonly unread: number }[];
  readonly keptGroups: readonly string[];
  readonly refusals: readonly AppError[];
}

/**
 * @param copied null if an interrupted failover has deleted the connectors, which it does only once they have caught up
 * @param pause null unless the mirror is expected to be copying, and writes are not blocked yet
 */
export async function checkReadiness(
  { primary, standby }: Pair,
  topics: readonly MirrorTopic[],
  copied: Offsets | null,
  allow: readonly RiskName[],
  pause: Pause | null,
): Promise<Readiness> {
  const [names, partitions] = [topics.map(({ name }) => name), partitionsOf(topics)];
  const [first, ends, ...all] = await Promise.all([
    primary.member.offsets(partitions, 'first'),
    primary.member.offsets(partitions, 'end'),
    primary.member.groups(),
    standby.member.groups(),
  ]);
  const [sourceGroups = [], targetGroups = []] = all.map((groups) => groups.filter(({ name }) => !standby.sinkGroups.includes(name)));
  const lags = copied === null ? [] : await measureLag(primary.member, partitions, ends, copied);
  const lag = sumOf(lags, ({ records }) => records);
  const [stalled, transactions] = await Promise.all([
    pause === null ? [] : stalledPartitions(standby, topics, lags, pause),
    pause === null || allow.includes('downtime') ? [] : transactionErrors(primary.member, topics, pause),
  ]);
  const groups = groupsOn(sourceGroups, topics, standby).map(({ name, partitions: offsets }) => ({
    name,
    unread: sumOf(offsets, (one) => Math.max(0, offsetOf(ends, one) - Math.max(offsetOf(first, one), one.committed ?? 0))),
  }));
  const moved = groups.map(({ name }) => name);
  const slow = [
    ...(await longBacklog({ primary, standby }, lags, first, ends)),
    ...groups
      .filter(({ unread }) => unread > MAX_UNREAD_RECORDS)
      .map(({ name, unread }) => `Group ${escapeInvisibleChars(name)} has ${unread} unread records, which must be compared`),
  ];
  const { file } = standby.member.cluster;
  const refusals = [
    ...standby.problems.map((problem) =>
      refuse(`${standby.member.name} is unhealthy: ${problem}`, `Fix what "fams-ops verify -i ${file}" reports.`),
    ),
    ...(stalled.length > 0 ? [stalledError(standby, stalled)] : []),
    ...transactions,
    ...accessErrors({ primary, standby }, names, moved),
    ...(pause === null ? [] : await staleCredentialErrors({ primary, standby })),
    ...activeGroupErrors(primary.member, sourceGroups, topics),
    ...activeGroupErrors(standby.member, targetGroups, topics, moved),
    ...(allow.includes('downtime') ? [] : slow).map((problem) =>
      refuse(`${problem}, so writes would be blocked for long`, 'Let it catch up, or accept the risk with --allow downtime.'),
    ),
  ];
  return {
    lag,
    groups,
    keptGroups: keptGroupsOf(groupsOn(sourceGroups, topics, standby), groupsOn(targetGroups, topics, standby)),
    refusals,
  };
}
