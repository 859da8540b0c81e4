// Plans the mirror for `provision`, in two parts. The write block comes first, because the rest compares logs that must not change.
import { MIRROR_NAME } from '../../cluster/mirror.js';
import { AppError } from '../../errors/app-error.js';
import { formatList } from '../../errors/format.js';
import { errorMessageOf } from '../../errors/reason.js';
import type { MirrorRecord } from '../../model/mirror.js';
import { unblockableWriters } from './acls.js';
import { copiedOffsets } from './connectors.js';
import { isSelectedTopic, RECORDS_CONNECTOR } from './names.js';
import { blockSteps, copySteps, dropSteps, groupSteps, namesIn, type PlannedStep } from './plan-steps.js';
import { failoverTargetOf, pairingError, wantedRecord } from './roles.js';
import { activeRecordOf, observeSide, type MirrorSide, type ObservedSide } from './side.js';
import { planTopics, unsupportedSource, type HeldTopic, type Pair, type TopicsPlan } from './topics.js';

export interface MirrorPlan {
  readonly block: readonly PlannedStep[];
  readonly rest: readonly PlannedStep[];
  readonly notes: readonly string[];
  readonly refusals: readonly AppError[];
  /** Set if both clusters were read and no failover is unfinished. */
  readonly pair?: Pair & { readonly topics: TopicsPlan };
}

/** `observed` is null if only the peer's hosts respond, or none of them. */
export interface ObservedPair {
  readonly own: ObservedSide;
  readonly peer: MirrorSide | null;
  readonly observed: ObservedSide | null;
  /** Why `observed` is null. */
  readonly reason: string;
}

export const NO_MIRROR_PLAN: MirrorPlan = { block: [], rest: [], notes: [], refusals: [] };

const patternsOf = (...sides: readonly (MirrorSide | null)[]): readonly string[] =>
  sides.flatMap((side) => side?.cluster.mirror?.topics ?? []);

/** Selects the topics that are mirrored, or were until now. */
export function topicFilterOf(...sides: readonly (MirrorSide | null)[]): (topic: string) => boolean {
  const recorded = new Set(sides.flatMap((side) => side?.record()?.topics.map(({ name }) => name) ?? []));
  const patterns = patternsOf(...sides);
  const internal = new Set(sides.flatMap((side) => side?.cluster.topics.flatMap((topic) => (topic.internal ? [topic.name] : [])) ?? []));
  return (topic) => recorded.has(topic) || (isSelectedTopic(topic, patterns) && !internal.has(topic));
}

/** @param peer or the reason why its hosts cannot be read */
export async function observePair(side: MirrorSide, peer: MirrorSide | string): Promise<ObservedPair> {
  const other = typeof peer === 'string' ? null : peer;
  const isSelected = topicFilterOf(side, other);
  const [own, observed] = await Promise.all([
    observeSide(side, isSelected),
    typeof peer === 'string' ? peer : observeSide(peer, isSelected).catch(errorMessageOf),
  ]);
  return typeof observed === 'string' ? { own, peer: other, observed: null, reason: observed } : { own, peer: other, observed, reason: '' };
}

export async function planMirror({ own, peer, observed, reason }: ObservedPair): Promise<MirrorPlan> {
  const error = peer === null ? null : pairingError(own.side, peer);
  if (error !== null) return { ...NO_MIRROR_PLAN, refusals: [error] };
  if (observed !== null) return planPair(own, observed);
  const recorded = activeRecordOf(own.side);
  const unknown = `The state of the mirror's other cluster is unknown (${reason})`;
  if (recorded === null) return { ...NO_MIRROR_PLAN, notes: [`${unknown}, so the mirror is not set up yet.`] };
  const record = peer === null ? recorded : wantedRecord(own.side, peer);
  return {
    ...NO_MIRROR_PLAN,
    block: blockSteps(own, record).steps,
    notes: [`${unknown}. ${own.side.name} is the ${record.role} of epoch ${record.epoch}.`],
    refusals: unblockableErrors(own, namesIn(record)),
  };
}

const unblockableErrors = (observed: ObservedSide, topics: readonly string[]): readonly AppError[] =>
  unblockableWriters(observed, topics).map(
    (problem) =>
      new AppError('RISK_REFUSED', `Writes to the mirrored topics cannot be blocked on ${observed.side.name}: ${problem}.`, {
        where: { file: observed.side.cluster.file },
        todo: ['Both clusters need access: closed, and ACLs that name each writer. "fams-ops verify --only kafka.users" lists the others.'],
      }),
  );

export const heldTopicError = ({ name, reason, fix }: HeldTopic): AppError =>
  new AppError('DATA_REFUSED', `Cannot mirror topic ${name}: ${reason}.`, { todo: [fix.fix] });

async function planPair(own: ObservedSide, peer: ObservedSide): Promise<MirrorPlan> {
  const [ofOwn, ofPeer] = [wantedRecord(own.side, peer.side), wantedRecord(peer.side, own.side)];
  const target = failoverTargetOf([own, ofOwn], [peer, ofPeer]);
  if (target !== null) {
    const note = `A failover is unfinished, so the mirror is left as it is. Finish it with "fams-ops failover -i ${target.side.cluster.file}".`;
    return { ...NO_MIRROR_PLAN, block: [...blockSteps(own, ofOwn).steps, ...blockSteps(peer, ofPeer).steps], notes: [note] };
  }
  if (ofOwn.role === ofPeer.role || ofOwn.epoch !== ofPeer.epoch) {
    const problem = `The records contradict each other: ${own.side.name} is the ${ofOwn.role} of epoch ${ofOwn.epoch}, and ${peer.side.name} the ${ofPeer.role} of epoch ${ofPeer.epoch}.`;
    return {
      ...NO_MIRROR_PLAN,
      refusals: [
        new AppError('IDENTITY_REFUSED', problem, {
          todo: ['Remove the mirror key, provision both clusters, and set the mirror up again.'],
        }),
      ],
    };
  }
  const [[primary, ofPrimary], [standby, ofStandby]] =
    ofOwn.role === 'primary' ? [[own, ofOwn] as const, [peer, ofPeer] as const] : [[peer, ofPeer] as const, [own, ofOwn] as const];
  const patterns = patternsOf(own.side, peer.side);
  const selected = [...primary.topics.values()].filter(({ name }) => isSelectedTopic(name, patterns));
  const names = [...new Set([...namesIn(ofStandby), ...selected.map(({ name }) => name)])].toSorted();
  const withTopics = (record: MirrorRecord, kept: readonly string[]): MirrorRecord => ({
    ...record,
    topics: kept.map((name) => record.topics.find((one) => one.name === name) ?? { name, link: null }),
  });
  const dropped = namesIn(ofStandby).filter(
    (name) => !isSelectedTopic(name, patterns) || !(primary.topics.has(name) || standby.topics.has(name)),
  );
  const kept = names.filter((name) => !dropped.includes(name));
  const blocked = blockSteps(standby, withTopics(ofStandby, names));
  const hasOffsets = standby.connectors?.some(({ name }) => name === RECORDS_CONNECTOR) === true;
  const pair = { primary, standby };
  const topics = await planTopics(pair, selected, ofStandby.topics, hasOffsets ? await copiedOffsets(standby.side) : new Map());
  const isNew = activeRecordOf(standby.side) === null;
  const down = [primary, standby].filter(({ connectors }) => connectors === null).map(({ side }) => side.name);
  return {
    block: [...blocked.steps, ...blockSteps(primary, withTopics(ofPrimary, kept)).steps],
    // Linking saves the record itself, so topics are dropped before it.
    rest:
      standby.connectors === null || standby.side.record()?.role === 'primary'
        ? []
        : [...(await copySteps(pair, topics, dropSteps(standby, blocked.record, dropped))), ...(await groupSteps(pair, topics.mirrored))],
    notes: [
      ...topics.held.map(({ name, reason, fix }) => `Topic ${name} is not mirrored: ${reason}. ${fix.fix}`),
      ...patterns
        .filter((one) => !selected.some(({ name }) => isSelectedTopic(name, [one])))
        .map((one) => `No topic of ${primary.side.name} matches ${one} in mirror.topics.`),
      ...down.map((name) => `No Connect worker of ${name} responds, so its part of the mirror is not compared.`),
    ],
    refusals: [
      ...unblockableErrors(primary, names),
      ...unblockableErrors(standby, names),
      ...(isNew ? topics.held.map(heldTopicError) : []),
    ],
    pair: { ...pair, topics },
  };
}

/** For a cluster whose brokers are not running yet: what the peer alone shows. */
export async function previewMirror({ mirror }: MirrorSide['cluster'], peer: MirrorSide | string): Promise<MirrorPlan> {
  const later = 'The mirror is planned once the brokers respond';
  const isNew = mirror !== undefined && typeof peer !== 'string' && activeRecordOf(peer) === null;
  const observed = isNew ? await observeSide(peer, (topic) => isSelectedTopic(topic, mirror.topics)).catch(() => null) : null;
  if (observed === null) return { ...NO_MIRROR_PLAN, notes: [`${later}.`] };
  const names = [...observed.topics.keys()];
  const changes = `On ${observed.side.name}, it records the roles on the hosts, gives the workers credentials for a failback, and creates the user ${MIRROR_NAME}, which may read ${formatList(names) || 'no topic'}`;
  const held = [...observed.topics.values()].flatMap((topic) => unsupportedSource(topic) ?? []);
  return {
    ...NO_MIRROR_PLAN,
    notes: [`${later}. ${changes}.`],
    refusals: [...unblockableErrors(observed, names), ...held.map(heldTopicError)],
  };
}
