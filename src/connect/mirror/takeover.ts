// failover --source-lost: takes over without the primary, and says what that costs as far as the standby alone shows it.
import { AppError, toAppError } from '../../errors/app-error.js';
import { formatList } from '../../errors/format.js';
import { mapInParallel } from '../../model/collections.js';
import type { MirrorRecord, TopicTakeover } from '../../model/mirror.js';
import { partitionName } from '../../model/plan/replicas.js';
import { gapOf, incidentsOf } from './compare/doubts.js';
import { observeSide } from './configs.js';
import { primaryListenerIn, topicsIn } from './connectors.js';
import {
  failoverCommand,
  refuse,
  topicsOf,
  type FailoverContext,
  type FailoverDecision,
  type FailoverReport,
  type FailoverRequest,
  type GroupResumption,
  type TopicDifference,
} from './decision.js';
import { finishOpening } from './failover.js';
import { checkpointedGroups, groupsOn } from './groups.js';
import { isThrowawayGroup, RECORDS_CONNECTOR } from './names.js';
import { topicFilterOf, type ObservedPair } from './plan.js';
import { copiedOffsets, readPositions } from './positions.js';
import {
  amendRecord,
  firstRecordIn,
  lastRecordIn,
  offsetOf,
  PARALLEL_PARTITIONS,
  partitionsOf,
  sumOf,
  type MirrorSide,
  type ObservedSide,
  type Offsets,
  type Pause,
} from './side.js';
import { deleteConnectors, fenceMirror, waitUntilStable } from './steps.js';

const COPYING_POLLS = 3;

/** Evidence that the primary's brokers run although fams-ops cannot reach its hosts, each as a clause. */
async function signsOfLife({ side, connectors }: ObservedSide, pause: Pause): Promise<readonly string[]> {
  const connector = connectors?.find(({ name }) => name === RECORDS_CONNECTOR);
  if (connector === undefined) return [];
  const isCopying = async (): Promise<boolean> => {
    const before = await copiedOffsets(side);
    for (let poll = 0; poll < COPYING_POLLS; poll += 1) await pause();
    return [...(await copiedOffsets(side))].some(([name, offset]) => before.get(name) !== offset);
  };
  const [brokers, copies] = await Promise.all([side.respondingBrokers(primaryListenerIn(connector.config)), isCopying()]);
  return [
    ...(brokers.length === 0 ? [] : [`${side.name} reaches its brokers at ${formatList(brokers)}`]),
    ...(copies ? ['the mirror is still copying'] : []),
  ];
}

/** The incidents that no comparison has settled, and the differences that one has found. */
async function knownDifferences({ side, topics, connectors }: ObservedSide, record: MirrorRecord): Promise<readonly TopicDifference[]> {
  const config = connectors?.find(({ name }) => name === RECORDS_CONNECTOR)?.config;
  const [positions, comparisons] = await Promise.all([config === undefined ? null : readPositions(side), side.comparisons()]);
  return record.topics.flatMap(({ name, link }) => {
    const topic = topics.get(name);
    if (topic === undefined) return [{ topic: name, description: `${side.name} lacks the topic` }];
    if (connectors === null) return [{ topic: name, description: 'the incidents of the mirror cannot be read without a worker' }];
    if (link?.id !== topic.id || !topicsIn(config).includes(name))
      return [{ topic: name, description: 'it was not being copied, so it may be far behind' }];
    const saved = comparisons.find(({ id, peerId }) => id === link.id && peerId === link.peerId);
    const doubts = partitionsOf([topic])
      .map((one) => ({ ...one, position: positions?.get(partitionName(one)) }))
      .flatMap((one) => [...incidentsOf(one), ...gapOf(one, link)])
      .filter(({ key }) => saved?.settled.includes(key) !== true);
    return [...doubts.map(({ reason }) => reason), ...[saved?.difference ?? []].flat()].map((description) => ({
      topic: name,
      description,
    }));
  });
}

async function resumptionsOf(observed: ObservedSide, ends: Offsets): Promise<readonly GroupResumption[]> {
  const { side, topics } = observed;
  const [groups, first, checkpointed] = await Promise.all([
    side.groups(),
    side.offsets(partitionsOf([...topics.values()]), 'first'),
    checkpointedGroups(observed),
  ]);
  const own = groupsOn(groups, [...topics.values()], observed).filter(({ name }) => !isThrowawayGroup(name));
  return mapInParallel(own, PARALLEL_PARTITIONS, async ({ name, type, partitions }) => {
    const ranges = partitions.map((one) => ({
      one,
      from: Math.min(offsetOf(ends, one), Math.max(offsetOf(first, one), one.committed ?? 0)),
    }));
    const lagOf = ({ one, from }: (typeof ranges)[number]): number => offsetOf(ends, one) - from;
    // The partitions with the most lag stand for the rest, because a disaster leaves no time to read them all.
    const furthest = ranges.toSorted((a, b) => lagOf(b) - lagOf(a)).slice(0, PARALLEL_PARTITIONS);
    const next = await Promise.all(furthest.map(({ one, from }) => firstRecordIn(side, one, [from, offsetOf(ends, one)])));
    const times = next.flatMap((record) => record?.time ?? []);
    return {
      name,
      lag: times.length === 0 ? 0 : sumOf(ranges, lagOf),
      from: times.length === 0 ? null : new Date(Math.min(...times)).toISOString(),
      withoutOffsets:
        sumOf([...new Set(partitions.map(({ topic }) => topic))], (topic) => topics.get(topic)?.partitions ?? 0) - partitions.length,
      isCheckpointed: type !== 'share' && checkpointed.has(name),
    };
  });
}

export async function decideTakeover(
  { own, observed }: ObservedPair,
  record: MirrorRecord,
  base: FailoverReport,
  epoch: number,
  { allow, pause }: FailoverRequest,
): Promise<FailoverDecision> {
  const { side } = own;
  if (observed !== null)
    throw refuse(
      `${observed.side.name} responds, so it is not lost.`,
      'Run a planned failover (omit --source-lost). It loses no records.',
      `If that is refused and cannot be fixed, run "fams-ops stop -i ${observed.side.cluster.file}" first.`,
    );
  if (own.connectors === null && !allow.includes('split-brain'))
    throw refuse(
      `No Connect worker of ${side.name} responds, so it is unknown where the mirror has stopped and whether ${base.standby} still runs.`,
      `Run "fams-ops start connect -i ${side.cluster.file}".`,
      `If no worker can start, add --allow split-brain. ${base.standby} must then copy every topic anew when it returns.`,
    );
  const signs = allow.includes('split-brain') ? [] : await signsOfLife(own, pause);
  if (signs.length > 0)
    throw refuse(
      `${base.standby} is not lost: ${signs.join(', and ')}. Both clusters would accept writes.`,
      `Restore SSH access to ${base.standby} and run a planned failover, or stop its brokers or power off its hosts and run the same command again.`,
      `If you can do neither, stop its producers and run ${failoverCommand(side, ' --source-lost --allow data-loss --allow split-brain')}.`,
    );
  const stable = await side.offsets(partitionsOf([...own.topics.values()]), 'stable');
  const [takeover, differences, resumes] = await Promise.all([
    describeTakeover(own, record, stable),
    knownDifferences(own, record),
    // Groups that cannot be read must not keep an operator from taking over.
    resumptionsOf(own, stable).catch((error: unknown) => (error instanceof AppError ? null : Promise.reject(toAppError(error)))),
  ]);
  const plan = { ...base, epoch, topics: topicsOf(takeover), differences, resumes };
  const run = async (context: FailoverContext): Promise<FailoverReport> => {
    await takeOver(side, { ...record, phase: null, takeover: [] }, epoch, context);
    return { ...plan, topics: topicsOf(side.record()?.takeover ?? []) };
  };
  return { plan, run, changesPeer: false };
}

/** --source-lost. The role is recorded first, so that no `provision` starts the mirror again. */
export async function takeOver(side: MirrorSide, record: MirrorRecord, epoch: number, context: FailoverContext): Promise<void> {
  const { step, wait } = context;
  if (record.phase !== 'opening')
    await step(`Stopping the mirror on ${side.name}`, async () => {
      await amendRecord(side, { role: 'primary', epoch, phase: 'takeover', groups: [] });
      await fenceMirror(side);
      const observed = await observeSide(side, topicFilterOf(side));
      if (observed.connectors === null && !context.allow.includes('split-brain'))
        throw new AppError('NOT_READY', `No Connect worker of ${side.name} responds, so it is unknown where the mirror has stopped.`, {
          todo: [`Run "fams-ops start connect -i ${side.cluster.file}", or add --allow split-brain.`],
        });
      const ends = await waitUntilStable(side, partitionsOf([...observed.topics.values()]), wait);
      // Deleting the connectors hides their offsets, so they are recorded first.
      if (record.takeover.length === 0) await amendRecord(side, { takeover: await describeTakeover(observed, record, ends) });
      // Without a worker they stay fenced, until `provision` deletes them.
      if (observed.connectors !== null) await deleteConnectors(side);
      await amendRecord(side, { phase: 'opening', topics: record.topics.map(({ name }) => ({ name, link: null })) });
    });
  await finishOpening(side, context);
}

/** Where the mirror has stopped. Without its offsets, the old primary's topics will count as diverged. */
async function describeTakeover(
  { side, topics, connectors }: ObservedSide,
  record: MirrorRecord,
  ends: Offsets,
): Promise<readonly TopicTakeover[]> {
  const copied = connectors?.some(({ name }) => name === RECORDS_CONNECTOR) === true ? await copiedOffsets(side) : null;
  const result: TopicTakeover[] = [];
  for (const { name, link } of record.topics) {
    const topic = topics.get(name);
    if (topic === undefined) continue;
    const partitions = partitionsOf([topic]);
    const first = await side.offsets(partitions, 'first');
    const lasts = await mapInParallel(partitions, PARALLEL_PARTITIONS, async (one) => {
      const last = await lastRecordIn(side, one, [offsetOf(first, one), offsetOf(ends, one)]);
      return last && { time: last.time, digest: await side.takeoverDigest(one, last.offset) };
    });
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
