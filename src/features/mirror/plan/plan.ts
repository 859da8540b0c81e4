// Plans the mirror for `provision`, in two parts. The write block comes first, because the rest compares logs that must not change.
import { AppError, errorMessageOf } from '../../../errors/app-error.js';
import { escapeInvisibleChars, formatList } from '../../../util/text.js';
import type { MirrorRecord, StateTopic } from '../model/state.js';
import { unblockableWriters } from '../model/acls.js';
import { declaredOn, configToCopy, lowerSettingsOf, observeMember, withCopiedConfigs, withPrimaryConfigs } from '../model/configs.js';
import { topicsIn } from '../model/connectors.js';
import { MIRROR_NAME, isSelectedTopic, RECORDS_CONNECTOR } from '../model/names.js';
import { blockSteps, copySteps, dropSteps, namesIn, type PlannedStep } from './steps.js';
import { copiedOffsets } from '../model/positions.js';
import { failoverTargetOf, isSuperseded, pairingError, wantedRecord } from '../model/roles.js';
import { patternsOf, selectTopics, topicFilterOf, withStateTopics, type Selection } from '../model/selection.js';
import { activeRecordOf, type PairMember, type MirrorTopic, type ObservedMember, type Pair } from '../model/member.js';
import { planTopics, holdIfUnsupported, type HeldTopic, type TopicsPlan } from './topics.js';

export interface MirrorPlan {
  readonly block: readonly PlannedStep[];
  readonly rest: readonly PlannedStep[];
  readonly notes: readonly string[];
  /** The notes on topics that are not copied. */
  readonly problems: readonly string[];
  readonly refusals: readonly AppError[];
  /** Why the logs or groups could not be read. The plan then has only the write block. */
  readonly unreadable?: string;
  /** Set if both clusters were read and no failover is unfinished. */
  readonly pair?: Pair & { readonly topics: TopicsPlan; readonly hasOffsets: boolean; readonly newStateTopics: readonly StateTopic[] };
}

/** `observed` is null if only the peer's hosts respond, or none of them. */
export interface ObservedPair {
  readonly own: ObservedMember;
  readonly peer: PairMember | null;
  readonly observed: ObservedMember | null;
  /** Why `observed` is null. */
  readonly reason: string;
}

export const NO_MIRROR_PLAN: MirrorPlan = { block: [], rest: [], notes: [], problems: [], refusals: [] };

/** The mirrored topics that are linked already, with the partitions that both clusters have. */
export function linkedTopicsOf({ standby, topics }: NonNullable<MirrorPlan['pair']>): readonly MirrorTopic[] {
  const starting = new Set(topics.starts.map(({ name }) => name));
  return topics.mirrored.flatMap((topic) => {
    const partitions = Math.min(topic.partitions, standby.topics.get(topic.name)?.partitions ?? 0);
    return starting.has(topic.name) || partitions === 0 ? [] : [{ ...topic, partitions }];
  });
}

/** @param peer or the reason why its hosts cannot be read */
export async function observePair(member: PairMember, peer: PairMember | string): Promise<ObservedPair> {
  const other = typeof peer === 'string' ? null : peer;
  const isSelected = topicFilterOf(member, other);
  const [own, observed] = await Promise.all([
    observeMember(member, isSelected),
    typeof peer === 'string' ? peer : observeMember(peer, isSelected).catch(errorMessageOf),
  ]);
  return typeof observed === 'string' ? { own, peer: other, observed: null, reason: observed } : { own, peer: other, observed, reason: '' };
}

type TopicFilter = (topic: string) => boolean;

/** @param isReadable only for the checks: a plan that leaves out topics must not be applied */
export async function planMirror({ own, peer, observed, reason }: ObservedPair, isReadable?: TopicFilter): Promise<MirrorPlan> {
  const error = peer === null ? null : pairingError(own.member, peer);
  if (error !== null) return { ...NO_MIRROR_PLAN, refusals: [error] };
  if (observed !== null) return planPair(own, observed, isReadable);
  const recorded = activeRecordOf(own.member);
  const unknown = `The state of the mirror's other cluster is unknown (${reason})`;
  if (recorded === null) return { ...NO_MIRROR_PLAN, notes: [`${unknown}, so the mirror is not set up yet.`] };
  const record = peer === null ? recorded : wantedRecordOf(own, peer);
  return {
    ...NO_MIRROR_PLAN,
    block: blockSteps(own, record).steps,
    notes: [`${unknown}. ${own.member.name} is the ${record.role} of epoch ${record.epoch}.`],
    refusals: unblockableErrors(own, namesIn(record)),
  };
}

export const withTopics = (record: MirrorRecord, names: readonly string[]): MirrorRecord => {
  const links = new Map(record.topics.map(({ name, link }) => [name, link]));
  return { ...record, topics: [...new Set(names)].toSorted().map((name) => ({ name, link: links.get(name) ?? null })) };
};

/** A topic is linked only after its writes are blocked. Until then, a killed run may have recorded the role without the block. */
export const isUnlinkedStandby = (record: MirrorRecord | null): boolean =>
  record?.role === 'standby' && record.topics.every(({ link }) => link === null);

/** An old primary may have selected topics that were created after the last `provision`. They are blocked and reported too. */
function wantedRecordOf({ member, topics }: ObservedMember, peer: PairMember): MirrorRecord {
  const record = wantedRecord(member, peer);
  if (isSuperseded(member, peer)) return withTopics(record, [...namesIn(record), ...topics.keys()]);
  // The block before its start has recorded only the topics on the disks that could be read.
  const wasTakenOver = peer.record()?.takeover.some(({ name, peerId }) => topics.get(name)?.id === peerId) === true;
  if (!wasTakenOver || !isUnlinkedStandby(member.record())) return record;
  const patterns = patternsOf(member, peer);
  return withTopics(record, [...namesIn(record), ...[...topics.keys()].filter((name) => isSelectedTopic(name, patterns))]);
}

export const atLeastOnceErrors = ({ member, isExactlyOnce }: ObservedMember): readonly AppError[] =>
  isExactlyOnce
    ? []
    : [
        new AppError(
          'RISK_REFUSED',
          `The workers of ${member.name} would copy records twice without exactly.once.source.support=enabled.`,
          {
            where: { file: member.cluster.file },
            todo: ['Remove that key from connect.config, and provision the cluster.'],
          },
        ),
      ];

const unblockableErrors = (observed: ObservedMember, topics: readonly string[]): readonly AppError[] =>
  unblockableWriters(observed, topics).map(
    (problem) =>
      new AppError('RISK_REFUSED', `Writes to the mirrored topics cannot be blocked on ${observed.member.name}: ${problem}.`, {
        where: { file: observed.member.cluster.file },
        todo: ['Both clusters need access: closed, and ACLs that name each writer. "fams-ops verify --only kafka.users" lists the others.'],
      }),
  );

export const heldTopicError = ({ name, reason, fix }: HeldTopic): AppError =>
  new AppError('DATA_REFUSED', `Cannot mirror topic ${name}: ${reason}.`, { todo: [fix.fix] });

async function planPair(own: ObservedMember, peer: ObservedMember, isReadable?: TopicFilter): Promise<MirrorPlan> {
  const [ofOwn, ofPeer] = [wantedRecordOf(own, peer.member), wantedRecordOf(peer, own.member)];
  const target = failoverTargetOf([own, ofOwn], [peer, ofPeer]);
  if (target !== null) {
    const note = `A failover is unfinished, so the mirror is left as it is. Finish it with "fams-ops failover -i ${target.member.cluster.file}".`;
    return { ...NO_MIRROR_PLAN, block: [...blockSteps(own, ofOwn).steps, ...blockSteps(peer, ofPeer).steps], notes: [note] };
  }
  if (ofOwn.role === ofPeer.role || ofOwn.epoch !== ofPeer.epoch) {
    const problem = `The records contradict each other: ${own.member.name} is the ${ofOwn.role} of epoch ${ofOwn.epoch}, and ${peer.member.name} the ${ofPeer.role} of epoch ${ofPeer.epoch}.`;
    return {
      ...NO_MIRROR_PLAN,
      refusals: [
        new AppError('IDENTITY_REFUSED', problem, {
          todo: ['Remove the mirror key, provision both clusters, and set the mirror up again.'],
        }),
      ],
    };
  }
  return ofOwn.role === 'primary'
    ? planCopy(await selectTopics({ primary: own, standby: peer }), ofOwn, ofPeer, isReadable)
    : planCopy(await selectTopics({ primary: peer, standby: own }), ofPeer, ofOwn, isReadable);
}

/** The next `provision` creates a declared topic again, so that one keeps its write block. */
const isGone = (name: string, { primary, standby }: Pair): boolean =>
  [primary, standby].every(({ member, topics }) => !topics.has(name) && declaredOn(member, name) === undefined);

async function planCopy(pair: Selection, ofPrimary: MirrorRecord, ofStandby: MirrorRecord, isReadable?: TopicFilter): Promise<MirrorPlan> {
  const { primary, standby, selected } = pair;
  const names = [...new Set([...namesIn(ofStandby), ...selected.map(({ name }) => name)])].toSorted();
  const dropped = namesIn(ofStandby).filter((name) => !pair.isSelected(name) || isGone(name, pair));
  const kept = names.filter((name) => !dropped.includes(name));
  const stateTopics = pair.stateTopics.filter(({ name }) => kept.includes(name));
  const hasConnector = standby.connectors?.some(({ name }) => name === RECORDS_CONNECTOR) === true;
  // A worker without the mirror's certificate cannot read the offsets, and this plan gives it one.
  const copied = hasConnector
    ? await copiedOffsets(standby.member).catch((error: unknown) => nullIfWorkerLacksFiles(error, standby))
    : null;
  const topics = await planTopics(pair, selected, ofStandby.topics, copied ?? new Map(), isReadable);
  const newStateTopics = stateTopics.filter(({ name }) => topics.starts.some((start) => start.name === name));
  const configs = topics.mirrored.map((topic) => configToCopy(topic, standby));
  const blocked = blockSteps(standby, withCopiedConfigs(withStateTopics(withTopics(ofStandby, names), stateTopics), configs));
  const isNew = activeRecordOf(standby.member) === null && !isSuperseded(standby.member, primary.member);
  const problems = topics.held.map(({ name, reason, fix }) => `Topic ${name} is not mirrored: ${reason}. ${fix.fix}`);
  return {
    block: [
      ...blocked.steps,
      ...blockSteps(primary, withPrimaryConfigs(withStateTopics(withTopics(ofPrimary, kept), stateTopics), primary)).steps,
      ...relinkSteps(standby, topics),
    ],
    // Linking saves the record itself, so topics are dropped before it.
    rest:
      standby.connectors === null || standby.member.record()?.role === 'primary'
        ? []
        : await copySteps(pair, topics, dropSteps(standby, blocked.record, dropped)),
    problems,
    notes: [...problems, ...notesOf(pair, topics, newStateTopics)],
    refusals: [
      ...unblockableErrors(primary, names),
      ...unblockableErrors(standby, names),
      ...atLeastOnceErrors(standby),
      ...(isNew ? topics.held.map(heldTopicError) : []),
    ],
    pair: { primary, standby, topics, hasOffsets: copied !== null, newStateTopics },
  };
}

function notesOf({ primary, standby, selected }: Selection, { mirrored }: TopicsPlan, added: readonly StateTopic[]): readonly string[] {
  // The run that prints the notes may have created a declared topic by then.
  const declared = primary.member.cluster.topics.filter(({ internal }) => !internal);
  return [
    ...added.map(
      ({ name, group, inputs }) =>
        `Topic ${name} is mirrored too, and blocked on the standby: it has state of group ${escapeInvisibleChars(group)}, which reads ${formatList(inputs)}.`,
    ),
    ...shortfallsOf(mirrored, standby).map(({ name, text }) => `Topic ${name} ${text}.`),
    ...patternsOf(primary.member, standby.member)
      .filter((one) => ![...selected, ...declared].some(({ name }) => isSelectedTopic(name, [one])))
      .map((one) => `No topic of ${primary.member.name} matches ${one} in mirror.topics.`),
    ...[primary, standby]
      .filter(({ connectors }) => connectors === null)
      .map(({ member }) => `No Connect worker of ${member.name} responds, so its part of the mirror is not compared.`),
  ];
}

async function nullIfWorkerLacksFiles(error: unknown, { member }: ObservedMember): Promise<null> {
  if ((await member.credentials()).isComplete) throw error;
  return null;
}

/** A running task would continue in the middle of a copy that is created again, by this plan or from the standby's inventory. */
function relinkSteps({ member, connectors }: ObservedMember, { create }: TopicsPlan): readonly PlannedStep[] {
  const running = topicsIn(connectors?.find(({ name }) => name === RECORDS_CONNECTOR)?.config);
  const names = create.map(({ name }) => name).filter((name) => running.includes(name));
  return names.length === 0 ? [] : [{ member, step: { kind: 'stop' }, summary: `stop the mirror, to copy ${formatList(names)} anew` }];
}

/** The topics of which the standby's inventory deliberately keeps or accepts less than the primary. */
export const shortfallsOf = (
  topics: readonly MirrorTopic[],
  { member }: ObservedMember,
): readonly { readonly name: string; readonly text: string }[] =>
  topics.flatMap((topic) => {
    const lower = lowerSettingsOf(topic, member);
    const text = `keeps less on ${member.name} than on the primary: ${member.cluster.file} sets ${formatList(lower)}`;
    return lower.length === 0 ? [] : [{ name: topic.name, text }];
  });

/** For a cluster whose brokers are not running yet: what the peer alone shows. */
export async function previewMirror({ mirror }: PairMember['cluster'], peer: PairMember | string): Promise<MirrorPlan> {
  const later = 'The mirror is planned once the brokers respond';
  const isNew = mirror !== undefined && typeof peer !== 'string' && activeRecordOf(peer) === null;
  const observed = isNew ? await observeMember(peer, (topic) => isSelectedTopic(topic, mirror.topics)).catch(() => null) : null;
  if (observed === null) return { ...NO_MIRROR_PLAN, notes: [`${later}.`] };
  const names = [...observed.topics.keys()];
  const changes = `On ${observed.member.name}, it records the roles on the hosts, gives the workers credentials for a failback, and creates the user ${MIRROR_NAME}, which may read ${formatList(names) || 'no topic'}`;
  const held = [...observed.topics.values()].flatMap((topic) => holdIfUnsupported(topic) ?? []);
  return {
    ...NO_MIRROR_PLAN,
    notes: [`${later}. ${changes}.`],
    refusals: [...unblockableErrors(observed, names), ...held.map(heldTopicError)],
  };
}
