// Decides from the records what `failover` has to do, or refuses. It changes nothing: the result has the steps to run.
import { AppError } from '../../errors/app-error.js';
import { formatList } from '../../errors/format.js';
import { throwIfRefused } from '../../errors/refusal.js';
import type { MirrorRecord, TopicTakeover } from '../../model/mirror.js';
import type { RiskName } from '../../model/plan/risk.js';
import { copiedOffsets } from './connectors.js';
import { abortHandover, describeTakeover, finishOpening, handOver, takeOver, type FailoverContext } from './failover.js';
import { isSelectedTopic, RECORDS_CONNECTOR } from './names.js';
import { heldTopicError, observePair, planMirror, type ObservedPair } from './plan.js';
import type { PlannedStep } from './plan-steps.js';
import { checkReadiness, type Pause } from './readiness.js';
import { failoverTargetOf, pairingError, wantedRecord } from './roles.js';
import { activeRecordOf, partitionsOf, type MirrorSide, type ObservedSide } from './side.js';
import { applyMirrorStep, hasCredentials, waitForMirror } from './steps.js';
import { planTopics } from './topics.js';
import type { TranslatedGroup } from './translate.js';

export type FailoverMode = 'planned' | 'source-lost' | 'abort';

export interface FailoverReport {
  readonly mode: FailoverMode;
  /** The roles and the epoch afterwards. */
  readonly primary: string;
  readonly standby: string;
  readonly epoch: number;
  /** `lastCopied` is set with --source-lost: the timestamp of the last copied record, in ISO 8601. */
  readonly topics: readonly { readonly name: string; readonly lastCopied: string | null }[];
  /** The records left to copy when the failover was planned; null if unknown. */
  readonly lag: number | null;
  readonly groups: readonly TranslatedGroup[];
  /** The groups with offsets that the new primary has and the old one lacks; null if they were not compared. */
  readonly keptGroups: readonly string[] | null;
  /** For how long this run kept both clusters blocked; null if it blocked none. */
  readonly blockedMs: number | null;
  /** Problems that remain after the command. Any of them makes the exit code 3. */
  readonly problems: readonly string[];
}

export interface FailoverDecision {
  readonly plan: FailoverReport;
  /** Null if there is nothing to do. */
  readonly run: ((context: FailoverContext) => Promise<FailoverReport>) | null;
  /** Whether `run` changes the peer, and so needs its lock. */
  readonly changesPeer: boolean;
}

const refuse = (problem: string, ...todo: readonly string[]): AppError =>
  new AppError('RISK_REFUSED', `${problem} Nothing was changed.`, { todo });

const failoverCommand = ({ cluster }: MirrorSide, flag = ''): string => `"fams-ops failover -i ${cluster.file}${flag}"`;

const topicsOf = (takeover: readonly TopicTakeover[]): FailoverReport['topics'] =>
  takeover.map(({ name, lastTime }) => ({ name, lastCopied: lastTime === null ? null : new Date(lastTime).toISOString() }));

/** @param peer or the reason why its hosts cannot be read @throws AppError if the failover is refused */
export async function decideFailover(
  side: MirrorSide,
  peer: MirrorSide | string,
  mode: FailoverMode,
  allow: readonly RiskName[],
  pause: Pause,
): Promise<FailoverDecision> {
  const record = activeRecordOf(side);
  if (record === null)
    throw new AppError('NOT_READY', `${side.name} is neither a primary nor a standby.`, {
      todo: ['Add the mirror key to the inventory of the standby, and run "fams-ops provision".'],
    });
  // A cluster that was built again is not the peer.
  const isPeer = typeof peer === 'string' || peer.clusterId === record.peer.clusterId;
  const pair = await observePair(side, isPeer ? peer : `${peer.name} has another cluster id than the recorded peer`);
  const error = pair.peer === null ? null : pairingError(side, pair.peer);
  throwIfRefused(error === null ? [] : [error]);
  const plan: FailoverReport = {
    mode,
    primary: side.name,
    standby: pair.peer?.name ?? record.peer.name,
    epoch: record.epoch,
    topics: record.takeover.length > 0 ? topicsOf(record.takeover) : record.topics.map(({ name }) => ({ name, lastCopied: null })),
    lag: null,
    groups: [],
    keptGroups: null,
    blockedMs: null,
    problems: [],
  };
  if (mode === 'abort') return decideAbort(pair, record, plan);
  const theirs = pair.peer === null ? null : activeRecordOf(pair.peer);
  if (theirs?.role === 'primary' && theirs.epoch > record.epoch && (mode === 'planned' || pair.observed !== null))
    throw refuse(
      `${plan.standby} has taken over with epoch ${theirs.epoch}, and ${side.name} has not followed it yet.`,
      'Run "fams-ops provision" first.',
    );
  const isOutdated = theirs !== null && theirs.role === 'primary' && theirs.epoch > record.epoch;
  if (record.role === 'primary' && !isOutdated) return decideOnPrimary(pair, record, plan);
  return mode === 'planned'
    ? decideHandover(pair, record, plan, allow, pause)
    : decideTakeover(pair, record, plan, Math.max(record.epoch, theirs?.epoch ?? 0) + 1);
}

function decideOnPrimary({ own: { side }, peer }: ObservedPair, record: MirrorRecord, plan: FailoverReport): FailoverDecision {
  if (record.phase === 'handover')
    throw refuse(
      `A failover from ${side.name} to ${plan.standby} is unfinished.`,
      `Finish it with the other inventory, or run ${failoverCommand(side, ' --abort')}.`,
    );
  const isSplit = peer !== null && activeRecordOf(peer)?.role === 'primary';
  const problems = isSplit ? [`${plan.standby} still accepts writes. Run "fams-ops provision" to block them.`] : [];
  const run = async (context: FailoverContext): Promise<FailoverReport> => {
    await (record.phase === 'takeover' ? takeOver(side, record, record.epoch, context) : finishOpening(side, context));
    const takeover = side.record()?.takeover ?? [];
    return { ...plan, problems, ...(takeover.length > 0 && { topics: topicsOf(takeover) }) };
  };
  return { plan: { ...plan, problems }, run: record.phase === null ? null : run, changesPeer: false };
}

async function decideTakeover(
  { own, observed }: ObservedPair,
  record: MirrorRecord,
  base: FailoverReport,
  epoch: number,
): Promise<FailoverDecision> {
  const { side } = own;
  if (observed !== null)
    throw refuse(
      `${observed.side.name} responds, so it is not lost.`,
      'Run the command without --source-lost, which loses nothing.',
      `If that is refused and cannot be fixed, run "fams-ops stop -i ${observed.side.cluster.file}" first.`,
    );
  if (own.connectors === null)
    throw refuse(
      `No Connect worker of ${side.name} responds, so the mirror cannot be stopped.`,
      `Run "fams-ops start connect -i ${side.cluster.file}".`,
    );
  const stable = await side.offsets(partitionsOf([...own.topics.values()]), 'stable');
  const plan = { ...base, epoch, topics: topicsOf(await describeTakeover(side, record, own.topics, stable)) };
  const run = async (context: FailoverContext): Promise<FailoverReport> => {
    await takeOver(side, { ...record, phase: null, takeover: [] }, epoch, context);
    return { ...plan, topics: topicsOf(side.record()?.takeover ?? []) };
  };
  return { plan, run, changesPeer: false };
}

async function decideHandover(
  pair: ObservedPair,
  record: MirrorRecord,
  base: FailoverReport,
  allow: readonly RiskName[],
  pause: Pause,
): Promise<FailoverDecision> {
  const { own: standby, observed: primary } = pair;
  const { side } = standby;
  if (primary === null)
    throw new AppError('HOST_UNREACHABLE', `A planned failover needs ${base.standby}, which cannot be read: ${pair.reason}`, {
      todo: [`Bring it back, then run the same command again. If it is gone, run ${failoverCommand(side, ' --source-lost')}.`],
    });
  const theirs = activeRecordOf(primary.side);
  const hasReleased = theirs?.role === 'standby' && theirs.epoch === record.epoch + 1;
  if (!hasReleased && (theirs?.role !== 'primary' || theirs.epoch !== record.epoch || ![null, 'handover'].includes(theirs.phase)))
    throw refuse(
      `${primary.side.name} is not the primary of epoch ${record.epoch}.`,
      'Run "fams-ops verify --only mirror" to see what is unfinished.',
    );
  const patterns = (side.cluster.mirror ?? primary.side.cluster.mirror)?.topics ?? [];
  const topics = [...primary.topics.values()].filter(({ name }) => isSelectedTopic(name, patterns));
  const hasConnector = standby.connectors?.some(({ name }) => name === RECORDS_CONNECTOR) === true;
  const copied = hasConnector ? await copiedOffsets(side) : null;
  const isResumed = hasReleased || theirs.phase === 'handover';
  const incomplete = await mirrorErrors(standby, primary, record, { topics, copied, isResumed });
  const readiness = await checkReadiness({ primary, standby }, topics, copied, allow, isResumed || incomplete.length > 0 ? null : pause);
  throwIfRefused([...incomplete, ...readiness.refusals]);
  const plan: FailoverReport = {
    ...base,
    epoch: record.epoch + 1,
    topics: topics.map(({ name }) => ({ name, lastCopied: null })),
    lag: readiness.lag,
    groups: readiness.groups.map((group) => ({ ...group, reread: 0, missing: 0 })),
    keptGroups: readiness.keptGroups,
  };
  const run = async (context: FailoverContext): Promise<FailoverReport> => {
    const result = await handOver({ primary, standby, topics, epoch: record.epoch }, context);
    return { ...plan, ...result, problems: await reverseMirrorProblems(primary.side, context) };
  };
  return { plan, run, changesPeer: true };
}

interface Mirrored {
  readonly topics: Parameters<typeof planTopics>[1];
  readonly copied: Parameters<typeof planTopics>[3] | null;
  readonly isResumed: boolean;
}

/** Errors for missing workers, topics, credentials or connectors, in either direction. */
async function mirrorErrors(
  standby: ObservedSide,
  primary: ObservedSide,
  record: MirrorRecord,
  { topics, copied, isResumed }: Mirrored,
): Promise<readonly AppError[]> {
  const error = (problem: string, todo: string): AppError => new AppError('RISK_REFUSED', `${problem}.`, { todo: [todo] });
  const down = [primary, standby].filter(({ connectors }) => connectors === null);
  if (down.length > 0)
    return down.map(({ side }) =>
      error(`No Connect worker of ${side.name} responds`, `Run "fams-ops start connect -i ${side.cluster.file}".`),
    );
  const provision = `${isResumed ? `Run ${failoverCommand(standby.side, ' --abort')}, then` : 'Run'} "fams-ops provision".`;
  if (topics.length === 0) return [error('No topic is mirrored', 'Check mirror.topics, and run "fams-ops provision".')];
  const { held, starts, alter } = await planTopics({ primary, standby }, topics, record.topics, copied ?? new Map());
  const lacking = [...starts, ...alter].map(({ name }) => name);
  const isRunning = (standby.connectors ?? []).some(
    ({ name, state, tasks }) =>
      name === RECORDS_CONNECTOR && state === 'RUNNING' && tasks.length > 0 && tasks.every((task) => task.state === 'RUNNING'),
  );
  const credentials = await Promise.all([hasCredentials(standby.side, primary.side), hasCredentials(primary.side, standby.side)]);
  const pending = isResumed || lacking.length > 0 ? [] : await pendingSteps(standby, primary);
  return [
    ...held.map(heldTopicError),
    ...(lacking.length === 0 ? [] : [error(`${standby.side.name} lacks topics, partitions or configs: ${formatList(lacking)}`, provision)]),
    ...(credentials.includes(false) ? [error('The workers lack credentials for the mirror', provision)] : []),
    ...(pending.length === 0
      ? []
      : [
          error(
            `The mirror is incomplete: ${formatList(
              pending.map(({ side, summary }) => `${side.name}: ${summary}`),
              3,
            )}`,
            provision,
          ),
        ]),
    ...(isRunning || isResumed || pending.length + lacking.length + held.length > 0
      ? []
      : [error(`The mirror is not running on ${standby.side.name}`, `Check "fams-ops connectors -i ${standby.side.cluster.file}".`)]),
  ];
}

/** The pending ACL and connector steps of `provision`, which a failover does not apply. */
async function pendingSteps(own: ObservedSide, observed: ObservedSide): Promise<readonly PlannedStep[]> {
  const { block, rest } = await planMirror({ own, peer: observed.side, observed, reason: '' });
  return [...block, ...rest].filter(({ step }) => step.kind === 'acls' || step.kind === 'run');
}

/** The failover is complete by now, so a mirror that does not start is reported instead of thrown. */
async function reverseMirrorProblems(side: MirrorSide, { wait }: FailoverContext): Promise<readonly string[]> {
  const hint = `Check "fams-ops connectors -i ${side.cluster.file}".`;
  try {
    await waitForMirror(side, wait);
    const found = (await side.connect.connectors()).find(({ name }) => name === RECORDS_CONNECTOR);
    return [found, ...(found?.tasks ?? [])].some((one) => one?.state === 'FAILED')
      ? [`The mirror has failed on ${side.name}. ${hint}`]
      : [];
  } catch (error) {
    if (!(error instanceof AppError)) throw error;
    return [`The mirror has not started on ${side.name}: ${error.message} ${hint}`];
  }
}

function decideAbort({ own, peer, observed, reason }: ObservedPair, record: MirrorRecord, base: FailoverReport): FailoverDecision {
  const { side } = own;
  const theirs = peer === null ? null : activeRecordOf(peer);
  const tooLate = (target: string): AppError =>
    refuse(
      `${target} has already become the primary, so the failover cannot be aborted.`,
      'Finish it with "fams-ops failover" and its inventory. To go back, fail over again with the other inventory.',
    );
  if (peer === null || theirs === null || observed === null) {
    if (record.role === 'standby')
      throw new AppError('HOST_UNREACHABLE', `An abort needs ${base.standby}, which cannot be read: ${reason}`, {
        todo: [`Bring it back, then run the same command again. If it is gone, run ${failoverCommand(side, ' --source-lost')}.`],
      });
    if (theirs?.role === 'primary' && theirs.epoch > record.epoch) throw tooLate(base.standby);
    if (record.phase !== null && record.phase !== 'handover') throw tooLate(side.name);
    const plan = { ...base, problems: [`The mirror may be stopped on ${base.standby}. Run "fams-ops provision" once it is reachable.`] };
    const run = (context: FailoverContext): Promise<FailoverReport> => abortHandover(side, null, record.epoch, context).then(() => plan);
    return { plan, run: record.phase === null ? null : run, changesPeer: false };
  }
  const [ofOwn, ofPeer] = [wantedRecord(side, peer), wantedRecord(peer, side)];
  const target = failoverTargetOf([side, ofOwn], [peer, ofPeer]);
  const [primary, standby] = (target === null ? ofOwn.role === 'primary' : target === peer) ? [side, peer] : [peer, side];
  const [ofPrimary, ofStandby] = primary === side ? [record, theirs] : [theirs, record];
  if (ofStandby.role === 'primary') throw tooLate(ofPrimary.epoch > ofStandby.epoch ? primary.name : standby.name);
  // A failover that is complete looks like none, so the inventory tells which one the user means.
  if (target === null && primary === side && record.epoch > 1 && ofStandby.phase === null)
    throw refuse(
      `${side.name} is the primary, and no failover is unfinished.`,
      `To make ${peer.name} the primary, run ${failoverCommand(peer)}.`,
    );
  const plan = { ...base, primary: primary.name, standby: standby.name, epoch: ofStandby.epoch };
  const run = async (context: FailoverContext): Promise<FailoverReport> => {
    if (target !== null) await abortHandover(primary, standby, ofStandby.epoch, context);
    return context.step(`Starting the mirror on ${standby.name}`, async () => {
      const { block, rest, notes } = await planMirror(await observePair(standby, primary));
      // Everything else is left to provision. The standby's phase is cleared last, so that a killed abort is repeated.
      const steps = [...rest.filter(({ step }) => step.kind === 'stop' || step.kind === 'run'), ...block];
      const isPlain = rest.every(({ step }) => ['stop', 'run', 'commit'].includes(step.kind));
      for (const one of isPlain ? steps : block) await applyMirrorStep(one.step, one.side, null, context.wait);
      return { ...plan, problems: isPlain ? notes : ['The mirror needs changes. Run "fams-ops provision" to start it.'] };
    });
  };
  return { plan, run: target === null && ofStandby.phase === null ? null : run, changesPeer: true };
}
