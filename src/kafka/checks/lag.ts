// kafka.lag: consumer groups keep up with the producers.
import {
  CLUSTER_FINDING_TARGET,
  crit,
  ok,
  unknown,
  warn,
  remedy,
  conditional,
  destroys,
  ops,
  reads,
  check,
} from '../../model/checks/check.js';
import { pluralize, formatList, escapeInvisibleChars } from '../../util/text.js';
import type { Finding, Remedy } from '../../model/check.js';
import type { ConsumerGroup, GroupPartitionOffsets } from '../../model/observed.js';
import { applicationComponentOf } from '../../model/queries/applications.js';
import { componentUsers } from '../../model/queries/users.js';
import { lagExcludingMarkers, lagOf, withoutConsoleGroups } from '../../model/queries/consumer-lag.js';
import { hasMembers, isGroupActive, RECENT_COMMIT_MS } from '../../model/queries/group-activity.js';
import { DEFAULT_STALLED_SECONDS, summarizeStalls, type StallVerdict } from '../../model/queries/stalls.js';
import { formatSecondsOrMinutes } from '../../model/queries/transactions.js';
import { stallRemedy } from '../live/stalls/remedy.js';
import { groupNameArgs } from '../live/consumer-groups.js';
import { consumerGroupsSource } from '../live/sources.js';
import { featureResourcesOf } from '../../model/feature-resources.js';
import { partitionName } from '../../model/plan/replicas.js';
import { groupBy, sumOf } from '../../util/collections.js';

const SHARED = 'shared';

export const kafkaLag = check({
  id: 'kafka.lag',
  title: 'Consumer lag is within limits',
  needs: { groups: consumerGroupsSource },
  of: 'kafka',
  subject: 'applications',
  limits: { warnRecords: 100_000, stalledSeconds: DEFAULT_STALLED_SECONDS },
  impact: ({ status, value }) => {
    if (status === 'warn') return value === SHARED ? 'group-shared' : 'group-behind';
    return status === 'crit' ? 'records-missed' : null;
  },
  explain:
    'Compares the committed offset of each partition with its end offset, wherever the group stores its offsets. It is a warning when ' +
    'a partition has unread records but no assigned consumer, or when the lag of a group in one topic exceeds warnRecords. ' +
    'However small the lag, it is also a warning when a running consumer has left a record uncommitted for stalledSeconds without ' +
    'advancing, when the group is in a rebalancing loop, or when it waits for a transaction that kafka.transactions reports. So is a partition that was added and that an application does not read, or that a consumer on another machine takes from it. A ' +
    "committed offset below the log start offset is critical while the group has active consumers or an application's name, because retention has deleted " +
    'records that they did not read. Consumers commit periodically (on Kafka 0.8, once a minute by default), so some lag is normal. ' +
    'Groups named console-consumer-NUMBER are skipped. So are Kafka 0.8 groups that commit offsets without registering, unless the cluster has applications; ' +
    '"fams-ops groups" lists those too. On Kafka 4, all group types are checked. A group that commits without members counts as active for five ' +
    'minutes after a commit, or longer if it regularly commits at longer intervals. Lag that consists only of transaction markers is ' +
    'not a warning, but a group without members past the log end is. On a standby, ' +
    'inactive groups of mirrored topics are left to mirror.groups. The group of a removed Spark query is no warning, and neither is ' +
    'the lag of one with every.',
  judge: ({ groups: { groups, missing, now } }, resolved, _placed, limits) => {
    const owned = new Set(componentUsers(resolved).flatMap(({ ownedGroups = [] }) => ownedGroups));
    const components = new Set(resolved.instances.map(({ component }) => component));
    const copies = new Set(featureResourcesOf(resolved).unconsumedTopics);
    const findings = withoutConsoleGroups(groups).flatMap((group) => {
      if (group.application === 'absent')
        return [...groupBy(group.partitions, ({ topic }) => topic).keys()]
          .filter((topic) => !copies.has(topic))
          .map((topic) => ok(`${escapeInvisibleChars(group.name)}/${topic}`, null, 'its application does not run on this cluster'));
      const state = {
        active: isGroupActive(group, now),
        isOwned: owned.has(group.name),
        isOfApplication: components.has(applicationComponentOf(group.name)),
      };
      const offsets = groupBy(group.partitions.filter(mayHaveOffset), ({ topic }) => topic);
      // connect.tasks reports a stalled sink, and knows its commit interval.
      const stalls = groupBy(state.isOwned || group.application === 'scheduled' ? [] : (group.stalls ?? []), ({ topic }) => topic);
      return [...new Set([...offsets.keys(), ...stalls.keys()])]
        .filter((topic) => state.active === true || state.isOwned || !copies.has(topic))
        .map((topic) => {
          const stall = summarizeStalls(stalls.get(topic) ?? [], now);
          const finding = judgeTopic(group, { ...state, topic, stall }, offsets.get(topic) ?? [], limits.warnRecords);
          return !hasMembers(group) && finding.status !== 'crit' ? judgeBeyondEnd(finding, group, offsets.get(topic) ?? []) : finding;
        });
    });
    if (missing.length > 0)
      return [...findings, unknown(CLUSTER_FINDING_TARGET, missing.join(' '), 'See the kafka.leader and kafka.metadata checks.')];
    return findings.length > 0 ? findings : [ok(CLUSTER_FINDING_TARGET, 0, 'no group has committed an offset')];
  },
});

const HOT_PARTITION_SHARE = 0.8;

const mayHaveOffset = ({ committed, reason }: GroupPartitionOffsets): boolean => committed !== null || reason !== '';

const formatPartitions = (partitions: readonly GroupPartitionOffsets[]): string =>
  formatList(partitions.map(({ partition }) => String(partition)));

function rootCauseOf({ cause }: StallVerdict, { stalls = [] }: ConsumerGroup, topic: string): Pick<Finding, 'causedBy'> {
  if (cause.kind === 'transaction')
    return cause.reportedAs === null ? {} : { causedBy: { id: 'kafka.transactions', target: cause.reportedAs } };
  // A corrupt replica explains only a stall that is limited to its partition.
  const [only, ...others] = stalls.filter((stall) => stall.topic === topic);
  return only === undefined || others.length > 0 ? {} : { causedBy: { id: 'kafka.corruption', target: partitionName(only) } };
}

/** A member resets such an offset itself. */
function judgeBeyondEnd(ofLag: Finding, { name }: ConsumerGroup, partitions: readonly GroupPartitionOffsets[]): Finding {
  const beyond = partitions.filter(({ committed, latest }) => committed !== null && latest !== null && committed > latest);
  const [first] = beyond;
  if (first === undefined) return ofLag;
  const message = `the committed offset is past the log end in ${pluralize(beyond.length, 'partition')} (${formatPartitions(beyond)}), so the group would skip new records`;
  const reset = conditional(
    destroys(
      'fams-ops groups reset',
      '--topic',
      first.topic,
      '--partition',
      String(first.partition),
      '--to',
      'earliest',
      ...groupNameArgs(name),
    ),
  );
  const fix = remedy`The topic was recreated or its log was truncated. If kafka.truncation lists the partition, use the reset given there. To read a partition again from its start, run ${reset}.`;
  const both = ofLag.status === 'ok' ? message : `${message}; ${ofLag.message}`;
  return warn(ofLag.target, ofLag.value, both, fix);
}

interface Subscription {
  readonly topic: string;
  readonly stall: StallVerdict | null;
  /** Whether the group has active consumers; null if unknown. */
  readonly active: boolean | null;
  /** Whether a sink connector of the inventory keeps its offsets in the group. */
  readonly isOwned: boolean;
  /** Whether the group has the name of an application, so that it is not abandoned even without consumers. */
  readonly isOfApplication: boolean;
}

const deleteHintFor = ({ name }: ConsumerGroup, isOwned: boolean): Remedy =>
  isOwned
    ? remedy`The group belongs to a connector: see ${reads('fams-ops connectors')}.`
    : remedy`If the group is no longer used, run ${conditional(destroys('fams-ops groups delete', ...groupNameArgs(name)))}.`;

/** Null unless a committed offset is before the log start. */
function judgeDeletedRecords(
  group: ConsumerGroup,
  { topic, active, isOwned, isOfApplication }: Subscription,
  partitions: readonly GroupPartitionOffsets[],
): Finding | null {
  const truncated = partitions.filter(({ committed, earliest }) => earliest !== null && committed !== null && committed < earliest);
  if (truncated.length === 0) return null;
  const name = escapeInvisibleChars(group.name);
  const target = `${name}/${topic}`;
  const lag = partitions.every((partition) => lagOf(partition) !== null) ? sumOf(partitions, (partition) => lagOf(partition) ?? 0) : null;
  const message = `records were deleted before the group read them in ${pluralize(truncated.length, 'partition')} (${formatPartitions(truncated)})`;
  const [fix, deleteHint] = [retentionAdvice(topic), deleteHintFor(group, isOwned)];
  if (isOfApplication && !hasMembers(group)) {
    const reset = conditional(destroys('fams-ops groups reset', '--topic', topic, '--to', '+0', ...groupNameArgs(group.name)));
    return crit(target, lag, message, remedy`To read the records that are left, run ${reset} before the application starts again. ${fix}`);
  }
  if (active === true) return crit(target, lag, message, hasMembers(group) ? fix : remedy`${fix} ${deleteHint}`);
  return warn(target, lag, `${message}; the group has no active consumers`, remedy`Start the consumers of ${name}. ${deleteHint}`);
}

function judgeOutsiders(group: ConsumerGroup, target: string, partitions: readonly GroupPartitionOffsets[]): Finding | null {
  const outsiders = (group.outsiders ?? []).filter(({ id }) => partitions.some(({ owner }) => owner === id));
  if (outsiders.length === 0) return null;
  const hosts = escapeInvisibleChars(formatList([...new Set(outsiders.map(({ host }) => host ?? ''))]));
  const fix = remedy`Stop the consumer there, or give it another group.id; ${reads('fams-ops groups show', ...groupNameArgs(group.name))} names its client. To read those records again, stop the application and reset its group.`;
  return warn(target, SHARED, `a consumer on ${hosts} has joined the group of the application, and gets some of its records`, fix);
}

function unassignedRemedy(group: ConsumerGroup, { isOwned, isOfApplication }: Subscription): Remedy {
  const pollHint = group.type === undefined ? '' : ' A running consumer leaves the group when it exceeds max.poll.interval.ms.';
  return isOfApplication
    ? remedy`Check ${ops.logs(applicationComponentOf(group.name))}. If its consumer has ended, fix the cause and restart the application.${pollHint}`
    : remedy`Start the consumers of ${escapeInvisibleChars(group.name)}, or try again in a minute if they are rebalancing.${pollHint} ${deleteHintFor(group, isOwned)}`;
}

function judgeTopic(
  group: ConsumerGroup,
  subscription: Subscription,
  partitions: readonly GroupPartitionOffsets[],
  limit: number,
): Finding {
  const { topic, stall, active, isOwned } = subscription;
  const name = escapeInvisibleChars(group.name);
  const target = `${name}/${topic}`;
  const deleteHint = deleteHintFor(group, isOwned);
  // An unknown lag counts as 0. That is safe because the code below checks for unknown lags before it uses `total`.
  const lag = (partition: GroupPartitionOffsets): number => lagOf(partition) ?? 0;
  const total = sumOf(partitions, lag);
  const missed = judgeDeletedRecords(group, subscription, partitions) ?? judgeOutsiders(group, target, partitions);
  if (missed !== null) return missed;
  if (stall?.status === 'warn') {
    const isLagKnown = partitions.length > 0 && partitions.every((partition) => lagOf(partition) !== null);
    return {
      ...warn(target, isLagKnown ? total : null, stall.message, stallRemedy(group, stall.cause)),
      ...rootCauseOf(stall, group, topic),
    };
  }
  const unknownOffset = partitions.find(({ committed }) => committed === null);
  if (unknownOffset !== undefined)
    return unknown(
      target,
      `the committed offset for ${topic}/${unknownOffset.partition} is unknown: ${unknownOffset.reason}`,
      'Try again in a minute. If the problem persists, see the kafka.leader check (for __consumer_offsets) and the kafka.metadata check.',
    );
  const unknownEnd = partitions.find(({ earliest, latest }) => earliest === null || latest === null);
  if (unknownEnd !== undefined) {
    const message = `the end offset of ${topic}/${unknownEnd.partition} is unknown: ${unknownEnd.reason}`;
    return unknown(target, message, 'See the kafka.leader and kafka.metadata checks.');
  }
  const lagging = partitions.filter((partition) => (lagExcludingMarkers(partition) ?? 0) > 0);
  if (total > 0 && lagging.length === 0)
    return ok(target, total, `caught up: the lag of ${total} consists of transaction markers and aborted records`);
  if (group.application === 'scheduled') return ok(target, total, `${pluralize(total, 'record')} for the next run of its application`);
  // Clients that commit without joining the group have no assigned partitions. The tasks of a connector have their own check.
  const unassigned = !isOwned && (hasMembers(group) || active === false) ? lagging.filter(({ owner }) => owner === null) : [];
  if (unassigned.length > 0) {
    const problem = active === true ? 'no consumer is assigned to' : 'no active consumer for';
    const message = `${problem} ${pluralize(unassigned.length, 'partition')} (${formatPartitions(unassigned)}); the lag is ${pluralize(total, 'record')}`;
    return warn(target, total, message, unassignedRemedy(group, subscription));
  }
  // Such a group has no members on Kafka 0.8, so a consumer that hangs looks like one that has stopped.
  if (active === null && group.standalone === undefined && lagging.length > 0) {
    const silence = `no offset was committed in the last ${formatSecondsOrMinutes(RECENT_COMMIT_MS)}`;
    const fix = remedy`Check the log of the consumer of ${name}. Restart it if it hangs, or start it. ${deleteHint}`;
    return warn(target, total, `${silence}; the lag is ${pluralize(total, 'record')}`, fix);
  }
  const message = `consumer lag is ${pluralize(total, 'record')}`;
  if (total <= limit && stall?.status === 'unknown') return unknown(target, stall.message, stallRemedy(group, stall.cause));
  if (total <= limit) return ok(target, total, stall === null ? message : `${message}; ${stall.message}`);
  const advice = catchUpAdvice(name, partitions, total);
  return warn(target, total, message, `Run this check again in a minute. If the lag is not falling, ${advice}.`);
}

const retentionAdvice = (topic: string): string =>
  `Increase retention.ms or retention.bytes for ${topic} in the inventory, and let the consumers catch up. If records vanish long before ` +
  'the retention, their producer sets old timestamps, such as seconds for milliseconds: fix it, or set message.timestamp.type to ' +
  'LogAppendTime (Kafka 4).';

/** More consumers help only if one of them has several lagging partitions. */
function catchUpAdvice(group: string, partitions: readonly GroupPartitionOffsets[], total: number): string {
  const hot = partitions.find((partition) => (lagOf(partition) ?? 0) > HOT_PARTITION_SHARE * total);
  if (hot !== undefined)
    return `make the consumer of partition ${hot.partition} faster, or spread the keys over more partitions. It has most of the lag, so more consumers do not help`;
  const owners = new Set(partitions.map(({ owner }) => owner));
  return owners.size === partitions.length && !owners.has(null)
    ? 'make the consumers faster, or add partitions and then consumers. Each has only one partition'
    : `add consumers to ${group} (up to ${partitions.length} in total)`;
}
