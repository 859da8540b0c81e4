// The failover, as steps on two clusters whose locks the caller holds. It keeps these invariants wherever it is killed:
//
// 1. At most one cluster accepts writes, unless the user has declared the primary lost. The old primary is blocked, and records that it is
//    the standby, before the new one records that it is the primary. Only then is the new one unblocked.
// 2. No acknowledged record is lost or doubled. The roles change only while both logs end with the same records and neither can grow.
// 3. No group skips a record. Its offsets are translated in that same state.
// 4. The same command finishes the job. Until the new primary has recorded its role, a run first takes back what an earlier one has done
//    since the block, and starts again. From then on it only removes the block, for which it does not need the old primary.
import { isDeepStrictEqual } from 'node:util';
import { AppError, throwIfRefused } from '../../../../errors/app-error.js';
import { formatList, pluralize, escapeInvisibleChars } from '../../../../util/text.js';
import type { TranslatedGroup } from '../../model/state.js';
import { partitionName } from '../../../../model/plan/replicas.js';
import { logStartsOf } from '../../model/compare/doubts.js';
import { alterationOf, configToCopy, currentCopiedConfig, headroomAlteration, withCopiedConfigs } from '../../model/configs.js';
import { headerMarkOf, mirrorConfigs } from '../../model/connectors.js';
import type { FailoverContext } from './decision.js';
import { requireEqualLogs, type CheckedLogs } from './equal-logs.js';
import { groupsOn } from '../../model/groups.js';
import { measureLag, type PartitionLag } from '../../model/lag.js';
import { topicFilterOf } from '../../model/selection.js';
import { copiedOffsets, withLastRecords, type MirrorStart } from '../../model/positions.js';
import { activeGroupErrors } from './readiness.js';
import {
  amendRecord,
  offsetOf,
  partitionsOf,
  recordOf,
  type PairMember,
  type MirrorTopic,
  type Offsets,
  type Pair,
  type Wait,
} from '../../model/member.js';
import {
  allowWrites,
  blockWrites,
  prepareMirror,
  setMirrorOffsets,
  startMirror,
  stopMirror,
  waitForMirror,
  waitUntilStable,
} from '../../live/steps.js';
import { translateGroups, type Translation } from '../../live/translate.js';
import { sumOf } from '../../../../util/collections.js';
import type { GroupWithOffsets } from '../../../../model/observed.js';
import type { ApplicationHandover } from './participant.js';

const TOPICS_CHANGED = 'topics have changed';

export interface Handover extends Pair, Pick<CheckedLogs, 'proven'> {
  /** The topics as they are on the old primary. */
  readonly topics: readonly MirrorTopic[];
  readonly applications: ApplicationHandover;
  /** The standby's epoch. */
  readonly epoch: number;
}

/** @returns the groups, and for how long this run has kept writes blocked */
export async function handOver(
  handover: Handover,
  context: FailoverContext,
): Promise<{ readonly groups: readonly TranslatedGroup[]; readonly blockedMs: number }> {
  const { primary, standby, topics, applications, epoch } = handover;
  const { step, wait } = context;
  const [source, target] = [primary.member, standby.member];
  const partitions = partitionsOf(topics);
  const copies = topics.flatMap(({ name }) => standby.topics.get(name) ?? []);
  const reverse = mirrorConfigs(standby, primary, copies);
  let reverseStarts: readonly MirrorStart[] = [];
  const startReverseAt = async (offsets: Offsets): Promise<void> => {
    const next = partitions.map((one) => ({ ...one, offset: offsetOf(offsets, one) }));
    reverseStarts = await withLastRecords(target, next, reverseStarts);
    await setMirrorOffsets(source, reverseStarts, wait);
  };
  const positions =
    applications.applications().length === 0 ? [] : await step('Copying the checkpoints of the applications', applications.copy);
  await step(`Preparing the mirror from ${target.name} to ${source.name}`, async () => {
    await amendRecord(target, { phase: 'handover' });
    await amendRecord(source, { role: 'primary', epoch, phase: 'handover' });
    await prepareMirror(source, primary.brokers, reverse, wait);
    // The offsets are set again below. A worker that cannot set them must fail before writes are blocked.
    await startReverseAt(await target.offsets(partitions, 'stable'));
    await runForwardMirror(handover, wait);
  });
  const blockedAt = context.now();
  await step(`Blocking writes on ${source.name}`, () =>
    blockWrites(
      primary,
      topics.map(({ name }) => name),
    ),
  );
  const ends = await step('Copying the last records', () => catchUp(handover, wait));
  if (!context.allow.includes('data-loss')) await step('Comparing the ends of both logs', () => requireEqualLogs(handover, context.pause));
  const starts = await step(`Stopping the mirror on ${target.name}`, async () => {
    await stopMirror(target);
    return waitUntilStable(target, partitions, wait);
  });
  const moved = await step('Translating the group offsets', () => moveGroups(handover, positions, context));
  const groups = moved.map(({ name, unread, reread, missing }) => ({ name, unread, reread, missing }));
  await step(`Starting the mirror on ${source.name}`, async () => {
    await startReverseAt(starts);
    await requireUnchanged(handover, ends, moved);
    await release(handover, copies);
    await startMirror(source, reverse);
  });
  await step(`Allowing writes on ${target.name}`, async () => {
    const unlinked = topics.map(({ name }) => ({ name, link: null }));
    await amendRecord(target, { role: 'primary', epoch: epoch + 1, phase: 'opening', topics: unlinked, takeover: [], groups });
    await allowWrites(target);
  });
  return { groups, blockedMs: Math.round(context.now() - blockedAt) };
}

/** This step changes something only after an interrupted run, or in a pair that 0.6.0 has set up. */
async function runForwardMirror({ primary, standby, topics }: Handover, wait: Wait): Promise<void> {
  const { member } = standby;
  const configs = topics.map((topic) => configToCopy(topic, standby));
  const record = withCopiedConfigs(recordOf(member), configs);
  if (!isDeepStrictEqual(record, member.record())) await member.save(record);
  const alter = topics.flatMap((topic) => alterationOf(topic, standby.topics.get(topic.name) ?? topic, standby));
  if (alter.length > 0) await member.changeTopics([], [], alter);
  await startMirror(member, mirrorConfigs(primary, standby, topics));
  await waitForMirror(member, wait);
}

/** The old primary records that it is the standby. Its configs stay, apart from the headroom. @param copies as the new primary has them */
async function release({ primary, standby, topics, epoch }: Handover, copies: readonly MirrorTopic[]): Promise<void> {
  const { member } = primary;
  const partitions = partitionsOf(topics);
  const [own, theirs] = await Promise.all([member.offsets(partitions, 'first'), standby.member.offsets(partitions, 'first')]);
  const links = topics.map((topic) => {
    const copy = standby.topics.get(topic.name) ?? topic;
    const starts = partitionsOf([topic]).map((one) => [offsetOf(theirs, one), offsetOf(own, one)] as const);
    const link = { id: topic.id, peerId: copy.id, logStarts: logStartsOf(copy, starts) };
    return { name: topic.name, link: { ...link, ...headerMarkOf(topic.name) } };
  });
  const record = withCopiedConfigs(
    recordOf(member),
    topics.map((topic) => currentCopiedConfig(topic, member, true)),
  );
  await member.save({ ...record, role: 'standby', epoch: epoch + 1, phase: null, topics: links, takeover: [], groups: [] });
  await member.changeTopics([], [], copies.map(headroomAlteration));
}

/** @returns the primary's end offsets, up to which everything is copied */
async function catchUp({ primary, standby, topics }: Handover, wait: Wait): Promise<Offsets> {
  const all = partitionsOf(topics);
  for (;;) {
    const ends = await waitUntilStable(primary.member, all, wait);
    let lags: readonly PartitionLag[] | null = null;
    await wait(`${standby.member.name} to have every record`, async () => {
      const [copied, first] = await Promise.all([copiedOffsets(standby.member), primary.member.offsets(all, 'first')]);
      // Measuring fetches a batch of each partition, which would take the bandwidth that the mirror needs.
      const isUnchanged = (one: PartitionLag): boolean =>
        one.next !== null && Math.max(offsetOf(first, one), copied.get(partitionName(one)) ?? 0) <= one.next.offset;
      const measured = await measureLag(primary.member, lags?.filter((one) => !isUnchanged(one)) ?? all, ends, copied);
      lags = [...(lags ?? []).filter(isUnchanged), ...measured.filter(({ records }) => records > 0)];
      const left = sumOf(lags, ({ records }) => records);
      return {
        done: left === 0,
        left,
        detail: left === 0 ? 'all are copied' : `${pluralize(left, 'record')} left in ${formatList(lags.map(partitionName))}`,
      };
    });
    // A request that a broker had authorized just before the block can be appended after the first read.
    if (isDeepStrictEqual(ends, await primary.member.offsets(all, 'end'))) return ends;
  }
}

/** @param positions those of the applications' queries */
async function moveGroups(
  { primary, standby, topics, applications }: Handover,
  positions: readonly GroupWithOffsets[],
  { allow }: FailoverContext,
): Promise<readonly Translation[]> {
  const own = groupsOn(await primary.member.groups(), topics, standby);
  const translations = await translateGroups(primary.member, standby.member, topics, [...own, ...positions]);
  const groups = translations.slice(0, own.length);
  const lacking = groups
    .filter(({ missing }) => missing > 0)
    .map(({ name, missing }) => `${pluralize(missing, 'record')} of group ${escapeInvisibleChars(name)}`);
  if (lacking.length > 0 && !allow.includes('data-loss'))
    throw new AppError('DATA_REFUSED', `${standby.member.name} lacks records that have not been read: ${formatList(lacking)}.`, {
      todo: [
        `Its retention may be shorter. Let the consumers read them on ${primary.member.name} first, or accept the risk with --allow data-loss.`,
      ],
    });
  for (const { group, offsets } of groups) await standby.member.commit(group, offsets);
  await applications.setPositions(translations);
  return groups;
}

/** The final check before the roles change. Consumers can still read, and super users can still write. */
async function requireUnchanged({ primary, standby, topics }: Handover, ends: Offsets, moved: readonly Translation[]): Promise<void> {
  const { member } = primary;
  const [now, groups, state] = await Promise.all([
    member.offsets(partitionsOf(topics), 'end'),
    member.groups(),
    member.observe(topicFilterOf(member, standby.member)),
  ]);
  throwIfRefused(
    activeGroupErrors(
      member,
      groups.filter(({ name }) => !standby.sinkGroups.includes(name)),
      topics,
    ),
    true,
  );
  const positions = (all: typeof groups) =>
    all.map(({ name, partitions }) => [name, new Map(partitions.map((one) => [partitionName(one), one.committed]))]);
  const shape = ({ topics: all }: typeof state) => new Set([...all.values()].map(({ id, partitions }) => `${id} ${partitions}`));
  const changed = [
    ...(isDeepStrictEqual(now, ends) ? [] : ['records were written']),
    ...(isDeepStrictEqual(shape(state), shape(primary)) ? [] : [TOPICS_CHANGED]),
    ...(isDeepStrictEqual(positions(groupsOn(groups, topics, standby)), positions(moved.map(({ group }) => group)))
      ? []
      : ['a group has committed offsets']),
  ];
  if (changed.length > 0)
    throw new AppError('RISK_REFUSED', `During the failover, ${changed.join(' and ')} on ${member.name}.`, {
      todo: [
        `Stop the client that did this, ${changed.includes(TOPICS_CHANGED) ? 'run "fams-ops provision", ' : ''}then run the same command again.`,
      ],
    });
}

/** Ends a failover whose new primary has recorded its role. */
export const unblockNewPrimary = (member: PairMember, { step }: FailoverContext): Promise<void> =>
  step(`Allowing writes on ${member.name}`, () => allowWrites(member));
