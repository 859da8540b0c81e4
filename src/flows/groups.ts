// groups: lists consumer groups and their lag. Read-only.
import { activeCalculators, totalCalculatorLag } from '../registry/streaming.js';
import type { CheckStatus } from '../model/check.js';
import type { HostName } from '../model/cluster.js';
import { CONSOLE_GROUP_PATTERN } from '../model/queries/consumer-lag.js';
import type { TransactionSummary } from '../model/queries/transactions.js';
import { findEarlierLagSnapshot, saveLagSnapshot, readLagSnapshots } from './groups/lag-snapshots.js';
import { summarizeGroup, type GroupSummary, type ObservedGroup } from './groups/summary.js';
import { readGroupsWithTiming } from './groups/read.js';
import { withProgressMessage } from '../run/phase.js';
import type { FlowOptions, Outcome } from '../run/options.js';
import { requireTopic, withKafkaAdmin, type KafkaAdminContext } from '../run/kafka-context.js';
import { listOpenTransactions } from './topics/transactions.js';

export interface GroupsOptions extends FlowOptions {
  /** Show only the groups that consume this topic; null shows all. */
  readonly topic: string | null;
}

export interface GroupsResult {
  readonly topic: string | null;
  /** Sorted by severity, then by name. */
  readonly groups: readonly GroupSummary[];
  /** Numbers of active (`reading`) and inactive (`ended`) temporary groups created by console consumers. */
  readonly console: { readonly reading: number; readonly ended: number };
  /** Calculators store their offsets in their own snapshots, so they do not appear as consumer groups. */
  readonly calculators: readonly CalculatorLag[];
  /** Reasons why the list may be incomplete. */
  readonly missing: readonly string[];
  /** Time of the oldest log end offset sample, at most two hours ago; older records cannot be dated. Null without samples. */
  readonly notedSince: string | null;
  /** Open transactions in the partitions that these groups consume. */
  readonly transactions: readonly TransactionSummary[];
}

export interface CalculatorLag {
  readonly host: HostName;
  readonly topic: string;
  /** Consumer lag in records; null if the calculator does not report it. */
  readonly lag: number | null;
}

const WORST_FIRST: readonly CheckStatus[] = ['crit', 'warn', 'unknown', 'ok'];

/** Exits with 3 if the result is partial. @throws AppError USAGE for an unknown topic; NOT_READY if the metadata cannot be read */
export const groups = (options: GroupsOptions): Promise<Outcome<GroupsResult>> =>
  withKafkaAdmin(options, async (context) => {
    const { cluster, metadata } = context;
    const topic = options.topic === null ? null : requireTopic(options.topic, metadata).name;
    const read = await withProgressMessage(options.sink, 'Querying the brokers', () => readGroupsWithTiming(context, options.env));
    const { missing, timing } = read;
    const judged = await judgeGroups(read, cluster.name, options.env);
    const consoleGroups = read.groups.filter(({ name }) => CONSOLE_GROUP_PATTERN.test(name));
    const summaries = judged
      .filter(({ group: { partitions, stalls = [] } }) => topic === null || [...partitions, ...stalls].some((one) => one.topic === topic))
      .map(({ summary }) => summary);
    const groupPartitions = judged.flatMap(({ group }) => group.partitions).filter((place) => topic === null || place.topic === topic);
    const reading = consoleGroups.filter(({ members }) => members !== null && members.length > 0).length;
    const sampledSince = timing.samples?.since ?? null;
    const result = {
      topic,
      groups: summaries.toSorted((a, b) => WORST_FIRST.indexOf(a.status) - WORST_FIRST.indexOf(b.status) || (a.name < b.name ? -1 : 1)),
      console: { reading, ended: consoleGroups.length - reading },
      calculators: calculatorsOf(context).filter((job) => topic === null || job.topic === topic),
      missing,
      notedSince: sampledSince === null ? null : new Date(sampledSince).toISOString(),
      transactions: await listOpenTransactions(context, groupPartitions, options.sink),
    };
    const complete = missing.length === 0 && summaries.every(({ partitionsUnread }) => partitionsUnread === 0);
    return { cluster: cluster.name, ok: complete, exitCode: complete ? 0 : 3, result };
  });

/** Leaves out the groups of console consumers. Saves the lag, so that the next reading can tell whether it grows. */
export async function judgeGroups(
  { groups: all, timing }: Awaited<ReturnType<typeof readGroupsWithTiming>>,
  cluster: string,
  env: NodeJS.ProcessEnv,
): Promise<readonly { readonly group: ObservedGroup; readonly summary: GroupSummary }[]> {
  const snapshots = readLagSnapshots(cluster, env);
  const listed = all.filter(({ name }) => !CONSOLE_GROUP_PATTERN.test(name));
  await saveLagSnapshot(cluster, env, snapshots, listed, timing);
  return listed.map((group) => ({
    group,
    summary: summarizeGroup(group, { ...timing, earlier: findEarlierLagSnapshot(snapshots, group.name, timing.now) }),
  }));
}

export const calculatorsOf = ({ resolved, facts }: Pick<KafkaAdminContext, 'resolved' | 'facts'>): readonly CalculatorLag[] =>
  activeCalculators(resolved.placed, facts).map(({ host, state }) => ({
    host: host.host,
    topic: resolved.cluster.streaming.calculator.topic,
    lag: totalCalculatorLag(state),
  }));
