// The failover, as steps on two clusters whose locks the caller holds. It keeps these invariants wherever it is killed:
//
// 1. At most one cluster accepts writes, unless the user has declared the primary lost. The old primary is blocked, and records that it is
//    the standby, before the new one records that it is the primary. Only then is the new one unblocked.
// 2. No acknowledged record is lost or doubled. The roles change only while both logs end with the same records and neither can grow.
// 3. No group skips a record. Its offsets are translated in that same state.
// 4. The same command finishes the job. Until the new primary has recorded its role, a run first takes back what an earlier one has done
//    since the block, and starts again. From then on it only removes the block, for which it does not need the old primary.
import { isDeepStrictEqual } from 'node:util';
import { AppError } from '../../errors/app-error.js';
import { formatList, pluralize } from '../../errors/format.js';
import { throwIfRefused } from '../../errors/refusal.js';
import { escapeInvisibleChars } from '../../errors/visible-name.js';
import type { MirrorRecord, TopicTakeover } from '../../model/mirror.js';
import { partitionName } from '../../model/plan/replicas.js';
import type { RiskName } from '../../model/plan/risk.js';
import { copiedOffsets, mirrorConfigs } from './connectors.js';
import { RECORDS_CONNECTOR } from './names.js';
import { topicFilterOf } from './plan.js';
import { activeGroupErrors, measureLag, sumOf } from './readiness.js';
import {
  amendRecord,
  lastRecordIn,
  observeSide,
  offsetOf,
  partitionsOf,
  type MirrorSide,
  type MirrorTopic,
  type Offsets,
  type Wait,
} from './side.js';
import {
  allowWrites,
  blockWrites,
  deleteConnectors,
  fenceMirror,
  prepareMirror,
  setMirrorOffsets,
  startMirror,
  stopMirror,
  waitUntilStable,
} from './steps.js';
import type { Pair } from './topics.js';
import { groupsOn, translateGroups, type TranslatedGroup, type Translation } from './translate.js';

export interface FailoverContext {
  readonly allow: readonly RiskName[];
  readonly wait: Wait;
  /** Reports the step, and throws instead of starting it after Ctrl-C or the loss of a lock. */
  readonly step: <T>(title: string, work: () => Promise<T>) => Promise<T>;
  /** Monotonic, in ms. */
  readonly now: () => number;
}

export interface Handover extends Pair {
  /** As the old primary has them. */
  readonly topics: readonly MirrorTopic[];
  /** The standby's epoch. */
  readonly epoch: number;
}

/** @returns the groups, and for how long this run has kept writes blocked */
export async function handOver(
  handover: Handover,
  context: FailoverContext,
): Promise<{ readonly groups: readonly TranslatedGroup[]; readonly blockedMs: number }> {
  const { primary, standby, topics, epoch } = handover;
  const { step, wait } = context;
  const [source, target] = [primary.side, standby.side];
  const partitions = partitionsOf(topics);
  const copies = topics.flatMap(({ name }) => standby.topics.get(name) ?? []);
  const reverse = mirrorConfigs(standby, primary, copies);
  const startReverseAt = (offsets: Offsets): Promise<void> =>
    setMirrorOffsets(
      source,
      partitions.map((one) => ({ ...one, offset: offsetOf(offsets, one) })),
    );
  await step(`Preparing the mirror from ${target.name} to ${source.name}`, async () => {
    await amendRecord(target, { phase: 'handover' });
    await amendRecord(source, { role: 'primary', epoch, phase: 'handover' });
    await prepareMirror(source, primary.brokers, reverse, wait);
    // The offsets are set again below. A worker that cannot set them must fail before writes are blocked.
    await startReverseAt(await target.offsets(partitions, 'stable'));
    await startMirror(target, mirrorConfigs(primary, standby, topics));
  });
  const blockedAt = context.now();
  await step(`Blocking writes on ${source.name}`, () =>
    blockWrites(
      primary,
      topics.map(({ name }) => name),
    ),
  );
  const ends = await step('Copying the last records', () => catchUp(handover, wait));
  const starts = await step(`Stopping the mirror on ${target.name}`, async () => {
    await stopMirror(target);
    return waitUntilStable(target, partitions, wait);
  });
  const groups = await step('Translating the group offsets', () => moveGroups(handover, context));
  await step(`Starting the mirror on ${source.name}`, async () => {
    await startReverseAt(starts);
    await requireUnchanged(handover, ends, groups);
    const links = topics.map(({ name, id }) => ({ name, link: { id, peerId: standby.topics.get(name)?.id ?? '' } }));
    await amendRecord(source, { role: 'standby', epoch: epoch + 1, phase: null, topics: links, takeover: [] });
    await startMirror(source, reverse);
  });
  await step(`Allowing writes on ${target.name}`, async () => {
    await amendRecord(target, {
      role: 'primary',
      epoch: epoch + 1,
      phase: 'opening',
      topics: topics.map(({ name }) => ({ name, link: null })),
      takeover: [],
    });
    await allowWrites(target);
  });
  return {
    groups: groups.map(({ name, unread, reread, missing }) => ({ name, unread, reread, missing })),
    blockedMs: Math.round(context.now() - blockedAt),
  };
}

/** @returns the primary's end offsets, up to which everything is copied */
async function catchUp({ primary, standby, topics }: Handover, wait: Wait): Promise<Offsets> {
  const all = partitionsOf(topics);
  for (;;) {
    const ends = await waitUntilStable(primary.side, all, wait);
    let behind = all;
    await wait(`${standby.side.name} to have every record`, async () => {
      const lags = (await measureLag(primary.side, behind, ends, await copiedOffsets(standby.side))).filter(({ records }) => records > 0);
      behind = lags;
      const left = sumOf(lags, ({ records }) => records);
      return {
        done: left === 0,
        left,
        detail: left === 0 ? 'all are copied' : `${pluralize(left, 'record')} left in ${formatList(lags.map(partitionName))}`,
      };
    });
    // A request that a broker had authorized just before the block can be appended after the first read.
    if (isDeepStrictEqual(ends, await primary.side.offsets(all, 'end'))) return ends;
  }
}

async function moveGroups({ primary, standby, topics }: Handover, { allow }: FailoverContext): Promise<readonly Translation[]> {
  const groups = await translateGroups(primary.side, standby.side, topics, groupsOn(await primary.side.groups(), topics));
  const lacking = groups
    .filter(({ missing }) => missing > 0)
    .map(({ name, missing }) => `${pluralize(missing, 'record')} of group ${escapeInvisibleChars(name)}`);
  if (lacking.length > 0 && !allow.includes('data-loss'))
    throw new AppError('DATA_REFUSED', `${standby.side.name} lacks records that have not been read: ${formatList(lacking)}.`, {
      todo: [
        `Its retention may be shorter. Let the consumers read them on ${primary.side.name} first, or accept the risk with --allow data-loss.`,
      ],
    });
  for (const { group, offsets } of groups) await standby.side.commit(group, offsets);
  return groups;
}

/** The last look before the roles change. Consumers can still read, and super users can still write. */
async function requireUnchanged({ primary, standby, topics }: Handover, ends: Offsets, moved: readonly Translation[]): Promise<void> {
  const { side } = primary;
  const [now, groups, state] = await Promise.all([
    side.offsets(partitionsOf(topics), 'end'),
    side.groups(),
    side.observe(topicFilterOf(side, standby.side)),
  ]);
  throwIfRefused(activeGroupErrors(side, groups, topics), true);
  const positions = (all: typeof groups) =>
    all.map(({ name, partitions }) => [name, new Map(partitions.map((one) => [partitionName(one), one.committed]))]);
  const shape = ({ topics: all }: typeof state) => new Set([...all.values()].map(({ id, partitions }) => `${id} ${partitions}`));
  const changed = [
    ...(isDeepStrictEqual(now, ends) ? [] : ['records were written']),
    ...(isDeepStrictEqual(shape(state), shape(primary)) ? [] : ['topics have changed']),
    ...(isDeepStrictEqual(positions(groupsOn(groups, topics)), positions(moved.map(({ group }) => group)))
      ? []
      : ['a group has committed offsets']),
  ];
  if (changed.length > 0)
    throw new AppError('RISK_REFUSED', `During the failover, ${changed.join(' and ')} on ${side.name}.`, {
      todo: ['Stop the client that did this, then run the same command again.'],
    });
}

/** Ends a failover whose new primary has recorded its role. */
export const finishOpening = (side: MirrorSide, { step }: FailoverContext): Promise<void> =>
  step(`Allowing writes on ${side.name}`, () => allowWrites(side));

/** @param target null if it is unreachable, which the caller accepts only while `source` is still recorded as the primary */
export async function abortHandover(
  source: MirrorSide,
  target: MirrorSide | null,
  epoch: number,
  { step }: FailoverContext,
): Promise<void> {
  await step(`Allowing writes on ${source.name}`, async () => {
    // A killed run may have left the target's promotion on a host that is down now. This later revision replaces it.
    if (target !== null) await amendRecord(target, { phase: 'handover' });
    await amendRecord(source, { role: 'primary', epoch, phase: 'handover' });
    await fenceMirror(source);
    await allowWrites(source);
  });
}

/** --source-lost. The role is recorded first, so that no `provision` starts the mirror again. */
export async function takeOver(side: MirrorSide, record: MirrorRecord, epoch: number, context: FailoverContext): Promise<void> {
  const { step, wait } = context;
  if (record.phase !== 'opening')
    await step(`Stopping the mirror on ${side.name}`, async () => {
      await amendRecord(side, { role: 'primary', epoch, phase: 'takeover' });
      await fenceMirror(side);
      const { topics } = await observeSide(side, topicFilterOf(side));
      const ends = await waitUntilStable(side, partitionsOf([...topics.values()]), wait);
      // Deleting the connectors hides their offsets, so they are recorded first.
      if (record.takeover.length === 0) await amendRecord(side, { takeover: await describeTakeover(side, record, topics, ends) });
      await deleteConnectors(side);
      await amendRecord(side, { phase: 'opening', topics: record.topics.map(({ name }) => ({ name, link: null })) });
    });
  await finishOpening(side, context);
}

/** Where the mirror has stopped. Without its offsets, the old primary's topics will count as diverged. */
export async function describeTakeover(
  side: MirrorSide,
  record: MirrorRecord,
  topics: ReadonlyMap<string, MirrorTopic>,
  ends: Offsets,
): Promise<readonly TopicTakeover[]> {
  const copied = (await side.connect.config(RECORDS_CONNECTOR)) === null ? null : await copiedOffsets(side);
  const result: TopicTakeover[] = [];
  for (const { name, link } of record.topics) {
    const topic = topics.get(name);
    if (topic === undefined) continue;
    const partitions = partitionsOf([topic]);
    const first = await side.offsets(partitions, 'first');
    const lasts = await Promise.all(partitions.map((one) => lastRecordIn(side, one, [offsetOf(first, one), offsetOf(ends, one)])));
    const times = lasts.flatMap((last) => last?.time ?? []);
    result.push({
      name,
      id: topic.id,
      peerId: copied !== null && link?.id === topic.id ? link.peerId : '',
      lastTime: times.length === 0 ? null : Math.max(...times),
      partitions: partitions.map((one, i) => ({
        copied: copied?.get(partitionName(one)) ?? 0,
        end: offsetOf(ends, one),
        digest: lasts[i]?.digest ?? null,
      })),
    });
  }
  return result;
}
