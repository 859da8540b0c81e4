// failover --source-lost: takes over without the primary, and reports the data loss that can be determined from the standby.
import { AppError, toAppError } from '../../../../errors/app-error.js';
import { formatList } from '../../../../util/text.js';
import { mapInParallel, sumOf } from '../../../../util/collections.js';
import type { MirrorRecord, TopicTakeover } from '../../model/state.js';
import { partitionName } from '../../../../model/plan/replicas.js';
import { gapOf, incidentsOf } from '../../model/compare/doubts.js';
import { observeMember } from '../../model/configs.js';
import { primaryListenerIn, topicsIn } from '../../model/connectors.js';
import {
  failoverCommand,
  refuse,
  topicsOf,
  type FailoverContext,
  type FailoverDecision,
  type FailoverReport,
  type GroupResumption,
  type TopicDifference,
  type FailoverSituation,
} from './decision.js';
import { unblockNewPrimary } from './handover.js';
import { claimAcls } from '../../model/fence.js';
import { checkpointedGroups, groupsOn } from '../../model/groups.js';
import { RECORDS_CONNECTOR } from '../../model/names.js';
import { topicFilterOf } from '../../model/selection.js';
import { copiedOffsets, readPositions } from '../../model/positions.js';
import {
  amendRecord,
  firstRecordIn,
  lastRecordIn,
  offsetOf,
  PARALLEL_PARTITIONS,
  partitionsOf,
  type PairMember,
  type ObservedMember,
  type Offsets,
  type Pause,
} from '../../model/member.js';
import { deleteConnectors, fenceMirror, waitUntilStable } from '../../live/steps.js';
import { formatRecordTime } from '../../../../util/local-time.js';

const COPYING_POLLS = 3;

/** Evidence that the primary's brokers run although fams-ops cannot reach its hosts, each as a clause. */
async function signsOfLife({ member, connectors }: ObservedMember, pause: Pause): Promise<readonly string[]> {
  const connector = connectors?.find(({ name }) => name === RECORDS_CONNECTOR);
  if (connector === undefined) return [];
  const isCopying = async (): Promise<boolean> => {
    const before = await copiedOffsets(member);
    for (let poll = 0; poll < COPYING_POLLS; poll += 1) await pause();
    return [...(await copiedOffsets(member))].some(([name, offset]) => before.get(name) !== offset);
  };
  const [brokers, copies] = await Promise.all([member.respondingBrokers(primaryListenerIn(connector.config)), isCopying()]);
  return [
    ...(brokers.length === 0 ? [] : [`${member.name} reaches its brokers at ${formatList(brokers)}`]),
    ...(copies ? ['the mirror is still copying'] : []),
  ];
}

/** The incidents that no comparison has settled, and the differences that one has found. */
async function knownDifferences({ member, topics, connectors }: ObservedMember, record: MirrorRecord): Promise<readonly TopicDifference[]> {
  const config = connectors?.find(({ name }) => name === RECORDS_CONNECTOR)?.config;
  const [positions, comparisons] = await Promise.all([config === undefined ? null : readPositions(member), member.comparisons()]);
  return record.topics.flatMap(({ name, link }) => {
    const topic = topics.get(name);
    if (topic === undefined) return [{ topic: name, description: `${member.name} lacks the topic` }];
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

async function resumptionsOf(observed: ObservedMember, ends: Offsets): Promise<readonly GroupResumption[]> {
  const { member, topics } = observed;
  const [groups, first, checkpointed] = await Promise.all([
    member.groups(),
    member.offsets(partitionsOf([...topics.values()]), 'first'),
    checkpointedGroups(observed),
  ]);
  const own = groupsOn(groups, [...topics.values()], observed);
  return mapInParallel(own, PARALLEL_PARTITIONS, async ({ name, type, partitions }) => {
    const ranges = partitions.map((one) => ({
      one,
      from: Math.min(offsetOf(ends, one), Math.max(offsetOf(first, one), one.committed ?? 0)),
    }));
    const lagOf = ({ one, from }: (typeof ranges)[number]): number => offsetOf(ends, one) - from;
    // The partitions with the most lag serve as a sample, because reading all of them would delay the takeover.
    const furthest = ranges.toSorted((a, b) => lagOf(b) - lagOf(a)).slice(0, PARALLEL_PARTITIONS);
    const next = await Promise.all(furthest.map(({ one, from }) => firstRecordIn(member, one, [from, offsetOf(ends, one)])));
    const times = next.flatMap((record) => record?.time ?? []);
    return {
      name,
      lag: times.length === 0 ? 0 : sumOf(ranges, lagOf),
      from: times.length === 0 ? null : formatRecordTime(Math.min(...times)),
      withoutOffsets:
        sumOf([...new Set(partitions.map(({ topic }) => topic))], (topic) => topics.get(topic)?.partitions ?? 0) - partitions.length,
      isCheckpointed: type !== 'share' && checkpointed.has(name),
    };
  });
}

export async function decideTakeover({ pair, record, peerRecord, plan: base, request }: FailoverSituation): Promise<FailoverDecision> {
  const [{ own, peer, observed }, { allow, pause }] = [pair, request];
  const epoch = Math.max(record.epoch, peerRecord?.epoch ?? 0) + 1;
  const { member } = own;
  if (observed !== null)
    throw refuse(
      `${observed.member.name} responds, so it is not lost.`,
      'Run a planned failover (omit --source-lost). It loses no records.',
      `If that is refused and cannot be fixed, run "fams-ops stop -i ${observed.member.cluster.file}" first.`,
    );
  if (own.connectors === null && !allow.includes('split-brain'))
    throw refuse(
      `No Connect worker of ${member.name} responds, so it is unknown where the mirror has stopped and whether ${base.standby} still runs.`,
      `Run "fams-ops start connect -i ${member.cluster.file}".`,
      `If no worker can start, add --allow split-brain. ${base.standby} must then copy every topic anew when it returns.`,
    );
  if (peer !== null && peer.brokerHosts.length > 0 && !allow.includes('split-brain'))
    throw refuse(
      `${peer.name} does not respond, but its broker still runs on ${formatList(peer.brokerHosts)}. Both clusters would accept writes if it recovered.`,
      `Run "fams-ops stop kafka -i ${peer.cluster.file}". If the process is suspended and does not exit, end it with kill -9. Then run the same command again.`,
      `If it cannot be stopped, stop its producers and run ${failoverCommand(member, ' --source-lost --allow data-loss --allow split-brain')}.`,
    );
  const signs = allow.includes('split-brain') ? [] : await signsOfLife(own, pause);
  if (signs.length > 0)
    throw refuse(
      `${base.standby} is not lost: ${signs.join(', and ')}. Both clusters would accept writes.`,
      `Restore SSH access to ${base.standby} and run a planned failover, or stop its brokers or power off its hosts and run the same command again.`,
      `If you can do neither, stop its producers and run ${failoverCommand(member, ' --source-lost --allow data-loss --allow split-brain')}.`,
    );
  const stable = await member.offsets(partitionsOf([...own.topics.values()]), 'stable');
  const [takeover, differences, rejected, resumes] = await Promise.all([
    describeTakeover(own, record, stable),
    knownDifferences(own, record),
    member.rejectedPasswords(),
    // Groups that cannot be read must not keep an operator from taking over.
    resumptionsOf(own, stable).catch((error: unknown) => (error instanceof AppError ? null : Promise.reject(toAppError(error)))),
  ]);
  const losses = await request.participant.planTakeover(base.standby);
  const plan = {
    ...base,
    applications: losses.applications,
    epoch,
    topics: topicsOf(takeover),
    differences,
    resumes,
    ...(rejected.length > 0 && { rejectedPasswords: rejected }),
  };
  const run = async (context: FailoverContext): Promise<FailoverReport> => {
    await losses.run();
    await takeOver(member, { ...record, phase: null, takeover: [] }, epoch, context);
    return { ...plan, topics: topicsOf(member.record()?.takeover ?? []) };
  };
  return { plan, run, changesPeer: false };
}

/** --source-lost. The role is recorded first, so that no `provision` starts the mirror again. */
export async function takeOver(member: PairMember, record: MirrorRecord, epoch: number, context: FailoverContext): Promise<void> {
  const { step, wait } = context;
  if (record.phase !== 'opening')
    await step(`Stopping the mirror on ${member.name}`, async () => {
      await amendRecord(member, { role: 'primary', epoch, phase: 'takeover', groups: [] });
      await member.changeAcls(claimAcls(epoch), []);
      await fenceMirror(member);
      const observed = await observeMember(member, topicFilterOf(member));
      if (observed.connectors === null && !context.allow.includes('split-brain'))
        throw new AppError('NOT_READY', `No Connect worker of ${member.name} responds, so it is unknown where the mirror has stopped.`, {
          todo: [`Run "fams-ops start connect -i ${member.cluster.file}", or add --allow split-brain.`],
        });
      const ends = await waitUntilStable(member, partitionsOf([...observed.topics.values()]), wait);
      // Deleting the connectors hides their offsets, so they are recorded first.
      if (record.takeover.length === 0) await amendRecord(member, { takeover: await describeTakeover(observed, record, ends) });
      // Without a worker, the connectors stay fenced until `provision` deletes them.
      if (observed.connectors !== null) await deleteConnectors(member);
      await amendRecord(member, { phase: 'opening', topics: record.topics.map(({ name }) => ({ name, link: null })) });
    });
  await unblockNewPrimary(member, context);
}

/** The offsets at which the mirror has stopped. Without them, the old primary's topics will count as diverged. */
async function describeTakeover(
  { member, topics, connectors }: ObservedMember,
  record: MirrorRecord,
  ends: Offsets,
): Promise<readonly TopicTakeover[]> {
  const copied = connectors?.some(({ name }) => name === RECORDS_CONNECTOR) === true ? await copiedOffsets(member) : null;
  const result: TopicTakeover[] = [];
  for (const { name, link } of record.topics) {
    const topic = topics.get(name);
    if (topic === undefined) continue;
    const partitions = partitionsOf([topic]);
    const first = await member.offsets(partitions, 'first');
    const lasts = await mapInParallel(partitions, PARALLEL_PARTITIONS, async (one) => {
      const last = await lastRecordIn(member, one, [offsetOf(first, one), offsetOf(ends, one)]);
      return last && { time: last.time, digest: await member.takeoverDigest(one, last.offset) };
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
