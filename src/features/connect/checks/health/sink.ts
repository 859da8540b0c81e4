// Judges a sink by the offsets that its consumer group has committed.
import { lagExcludingMarkers } from '../../../../model/queries/consumer-lag.js';
import { formatList, pluralize } from '../../../../util/text.js';
import { conditional, destroys, ops, reads, remedy } from '../../../../model/checks/remedy.js';
import type { ConnectState, DeployedConnector, TaskActivity } from '../../model/admin.js';
import type { GroupPartitionOffsets } from '../../../../model/observed.js';
import { DEAD_LETTER_KEY, isReservedTopic } from '../../model/connector-topics.js';
import { checkAndRestart, secondsText, warning, type Limits, type Problem, type Unit } from './problem.js';
import { sum } from '../../../../util/collections.js';
import { sinkGroupOf } from '../../model/names.js';
import { selectedTopics } from '../../model/connector-type.js';
import { partitionName } from '../../../../model/plan/replicas.js';
import type { ConnectorConfig } from '../../model/settings.js';

type Partitions = readonly GroupPartitionOffsets[];

export interface SinkInput extends Pick<ConnectState, 'stableOffsets'> {
  /** Those of its consumer group; null if the groups could not be read. */
  readonly partitions: Partitions | null;
  /** The topics of the cluster. */
  readonly topics: readonly string[];
  /** The workers' offset.flush.interval.ms. */
  readonly commitIntervalMs: number;
}

/** Null if it is unknown. */
export function lagOfPartitions(partitions: Partitions): number | null {
  // A sink starts at the first record of a partition for which it has no offset.
  const lags = partitions.map((one) =>
    one.committed === null && one.reason === '' ? (one.latest ?? NaN) - (one.earliest ?? NaN) : (lagExcludingMarkers(one) ?? NaN),
  );
  const total = sum(lags);
  return Number.isNaN(total) ? null : total;
}

export function judgeSink(
  { name, config }: DeployedConnector,
  tasks: readonly Unit[],
  input: SinkInput,
  limits: Limits,
): readonly Problem[] {
  const { partitions, topics, commitIntervalMs } = input;
  if (partitions === null || lagOfPartitions(partitions) === null)
    return [{ status: 'unknown', message: 'its consumer lag could not be read', fix: remedy`See the kafka.lag check.` }];
  const hasJoined = tasks.every(({ activity }) => (activity?.runningMs ?? 0) > limits.waitSeconds * 1000);
  const stalledMs = Math.max(limits.stalledSeconds * 1000, 3 * commitIntervalMs);
  return [
    ...judgeDeadLetterTopic(config, topics),
    ...tasks.flatMap(({ id, activity }) => {
      if (activity === undefined) return [];
      // A member id starts with the client id, which Connect derives from the task.
      const own = partitions
        .filter(({ owner }) => owner === null || tasks.length === 1 || owner.startsWith(`connector-consumer-${name}-${id}-`))
        .filter((one) => !hasOnlySkippedLeft(one, activity));
      return judgeCommits(name, activity, own, stalledMs, input) ?? judgeGrowth(activity, own, limits) ?? [];
    }),
    ...(hasJoined ? judgeSubscription(selectedTopics({ config }, topics), partitions) : []),
  ];
}

/** Adds to the failure of a sink's task where it stands, and how to pass a record that it cannot write. */
export function withBlockedRecord(problem: Problem, unit: Unit, connector: DeployedConnector, partitions: Partitions): Problem {
  const hasFailed = unit.state === 'FAILED' || (unit.activity?.failure ?? unit.activity?.retrying ?? null) !== null;
  const waiting = partitions.filter((one) => (lagOfPartitions([one]) ?? 0) > 0);
  const [first] = waiting;
  if (connector.type !== 'sink' || unit.id === -1 || !hasFailed || first === undefined) return problem;
  const offsetOf = ({ committed, earliest }: GroupPartitionOffsets): number => committed ?? earliest ?? 0;
  const places = formatList(
    waiting.map((one) => `${partitionName(one)} offset ${offsetOf(one)}`),
    3,
  );
  const partition = waiting.length === 1 ? String(first.partition) : 'N';
  const reset = destroys(
    'fams-ops groups reset',
    sinkGroupOf(connector),
    '--topic',
    first.topic,
    '--partition',
    partition,
    '--to',
    'OFFSET',
  );
  return {
    ...problem,
    message: `${problem.message}; its first uncommitted record is at ${places}`,
    fix: remedy`${problem.fix} To skip a bad record, provision the connector with state: stopped, run ${conditional(reset)} with the offset after that record, and start it again.`,
  };
}

/** Without its dead letter topic, a task hangs at its first bad record. */
function judgeDeadLetterTopic(config: ConnectorConfig, topics: readonly string[]): readonly Problem[] {
  const topic = config[DEAD_LETTER_KEY]?.trim() ?? '';
  if (topic === '' || topics.length === 0 || topics.includes(topic)) return [];
  return [warning(`its dead letter topic ${topic} does not exist`, remedy`Run ${conditional(ops.provision)} to create it.`)];
}

/** A transaction marker may follow the last record. */
const hasOnlySkippedLeft = ({ topic, partition, latest }: GroupPartitionOffsets, { uncommitted }: TaskActivity): boolean =>
  uncommitted.some((one) => one.isSkipped && one.topic === topic && one.partition === partition && one.end + 1 >= (latest ?? Infinity));

function judgeCommits(
  name: string,
  activity: TaskActivity,
  own: Partitions,
  stalledMs: number,
  { stableOffsets }: SinkInput,
): Problem | null {
  const lag = lagOfPartitions(own) ?? 0;
  const lagText = `and its lag is ${pluralize(lag, 'record')}`;
  // The group has the last word: another task may have taken over the partition and committed.
  const stuck = activity.uncommitted.find(
    ({ topic, partition, offset, ageMs, isSkipped }) =>
      !isSkipped &&
      ageMs > stalledMs &&
      own.some(
        (one) => one.topic === topic && one.partition === partition && (one.committed ?? 0) <= offset && lagOfPartitions([one]) !== 0,
      ),
  );
  if (stuck !== undefined) {
    const since = `${stuck.topic}/${stuck.partition} for ${secondsText(stuck.ageMs)}`;
    if (stuck.rereads === 0) return warning(`task ${activity.task} has committed no offset of ${since}, ${lagText}`, checkAndRestart(name));
    return warning(
      `task ${activity.task} writes the same records again and again: it has committed no offset of ${since}, ${lagText}`,
      remedy`If one batch takes longer than max.poll.interval.ms, lower consumer.override.max.poll.records and run ${conditional(ops.provision)}. Otherwise, ${ops.logs('connect')} says why the commits fail.`,
    );
  }
  const idleMs = activity.readAgeMs ?? activity.idleMs;
  if (lag === 0 || idleMs <= stalledMs) return null;
  const blocked = own.find((one) => {
    const stable = stableOffsets?.get(partitionName(one));
    // A transaction marker may follow the last record that the task has read.
    return stable?.ok === true && stable.value < (one.latest ?? 0) && (one.committed ?? one.earliest ?? 0) + 1 >= stable.value;
  });
  if (blocked !== undefined)
    return warning(
      `task ${activity.task} waits for an open transaction in ${partitionName(blocked)}, ${lagText}`,
      remedy`A restart does not help. ${reads('fams-ops verify --only kafka.transactions')} names its producer.`,
    );
  return warning(`task ${activity.task} has copied nothing for ${secondsText(idleMs)}, ${lagText}`, checkAndRestart(name));
}

function judgeGrowth({ task, lagByMinute: lags }: TaskActivity, own: Partitions, limits: Limits): Problem | null {
  const [first = 0, last = 0] = [lags[0], lags.at(-1)];
  const current = lagOfPartitions(own) ?? 0;
  if (lags.length < 3 || current <= first) return null;
  const fix = remedy`Check the system that it writes to, or raise tasks.max up to the number of partitions.`;
  if (lags.every((one, i) => one > (lags[i - 1] ?? -1)) && last - first >= limits.growingLagRecords)
    return warning(`the lag of task ${task} has grown from ${first} to ${last} records in ${lags.length - 1} minutes`, fix);
  // A consumer learns the log end only with a fetch, so its own figure falls for as long as a slow task works through one.
  const lowest = Math.min(...lags);
  if (lowest < limits.growingLagRecords || current - Math.max(...lags) < limits.growingLagRecords) return null;
  return warning(`the lag of task ${task} has been at least ${lowest} records for ${lags.length} minutes, and is now ${current}`, fix);
}

/** A consumer silently leaves the topics that it may not describe out of a pattern. */
function judgeSubscription(selected: readonly string[], partitions: Partitions): readonly Problem[] {
  // During a rebalance, no partition has an owner.
  const assigned = partitions.some(({ owner }) => owner !== null) ? partitions.filter(({ owner }) => owner !== null) : partitions;
  const unread = selected.filter((topic) => !isReservedTopic(topic) && !assigned.some((one) => one.topic === topic));
  if (unread.length === 0) return [];
  return [
    warning(
      `does not read ${formatList(unread)}, although its config selects ${unread.length === 1 ? 'that topic' : 'these topics'}`,
      remedy`Add the topics to the "read" list of its user, or leave them out of its config. Then run ${conditional(ops.provision)}.`,
    ),
  ];
}
