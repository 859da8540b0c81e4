// Decides from the records what `failover` has to do, or refuses. It changes nothing: the result has the steps to run.
import { HEADROOM_KEYS } from '../../cluster/mirror.js';
import { AppError } from '../../errors/app-error.js';
import { formatList } from '../../errors/format.js';
import { throwIfRefused } from '../../errors/refusal.js';
import type { MirrorRecord } from '../../model/mirror.js';
import type { TopicAlteration } from '../../model/topic-change.js';
import { abortAfterFailure, decideAbort } from './abort.js';
import {
  failoverCommand,
  refuse,
  topicsOf,
  type FailoverContext,
  type FailoverDecision,
  type FailoverMode,
  type FailoverReport,
  type FailoverRequest,
} from './decision.js';
import { checkLogs } from './equal-logs.js';
import { finishOpening, handOver } from './failover.js';
import { isSelectedTopic, RECORDS_CONNECTOR } from './names.js';
import { atLeastOnceErrors, heldTopicError, observePair, planMirror, type ObservedPair } from './plan.js';
import type { PlannedStep } from './plan-steps.js';
import { copiedOffsets } from './positions.js';
import { checkReadiness } from './readiness.js';
import { currentRecordOf, pairingError } from './roles.js';
import { activeRecordOf, type MirrorSide, type ObservedSide } from './side.js';
import { hasCredentials, waitForMirror } from './steps.js';
import { decideTakeover, takeOver } from './takeover.js';
import { planTopics } from './topics.js';

/** @param peer or the reason why its hosts cannot be read @throws AppError if the failover is refused */
export async function decideFailover(
  side: MirrorSide,
  peer: MirrorSide | string,
  mode: FailoverMode,
  request: FailoverRequest,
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
    differences: [],
    resumes: [],
    blockedMs: null,
    problems: [],
  };
  if (mode === 'abort') return decideAbort(pair, record, plan);
  const theirs = pair.peer === null ? null : currentRecordOf(pair.peer, side);
  if (theirs?.role === 'primary' && theirs.epoch > record.epoch && (mode === 'planned' || pair.observed !== null))
    throw refuse(
      `${plan.standby} has taken over with epoch ${theirs.epoch}, and ${side.name} has not followed it yet.`,
      'Run "fams-ops provision" first.',
    );
  const isOutdated = theirs !== null && theirs.role === 'primary' && theirs.epoch > record.epoch;
  if (record.role === 'primary' && !isOutdated) return decideOnPrimary(pair, record, { ...plan, groups: record.groups ?? [] });
  return mode === 'planned'
    ? decideHandover(pair, record, plan, request)
    : decideTakeover(pair, record, plan, Math.max(record.epoch, theirs?.epoch ?? 0) + 1, request);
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

async function decideHandover(
  pair: ObservedPair,
  record: MirrorRecord,
  base: FailoverReport,
  request: FailoverRequest,
): Promise<FailoverDecision> {
  const { allow, pause } = request;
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
  // A resumed run compares the logs only once the mirror has caught up again.
  const differences = isResumed ? [] : await checkLogs({ primary, standby, topics }, request);
  const plan: FailoverReport = {
    ...base,
    differences,
    epoch: record.epoch + 1,
    topics: topics.map(({ name }) => ({ name, lastCopied: null })),
    lag: readiness.lag,
    groups: readiness.groups.map((group) => ({ ...group, reread: 0, missing: 0 })),
    keptGroups: readiness.keptGroups,
  };
  const run = async (context: FailoverContext): Promise<FailoverReport> => {
    const result = await handOver({ primary, standby, topics, epoch: record.epoch }, context).catch((error: unknown) =>
      abortAfterFailure(error, { primary, standby }, context),
    );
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
  // The failover itself raises the headroom, and a resumed one must not wait for `provision`.
  const isPending = ({ change: { partitions, set, unset } }: TopicAlteration): boolean =>
    partitions !== null || (!isResumed && [...Object.keys(set), ...unset].some((key) => !HEADROOM_KEYS.includes(key)));
  const lacking = [...starts, ...alter.filter(isPending)].map(({ name }) => name);
  const isRunning = (standby.connectors ?? []).some(
    ({ name, state, tasks }) =>
      name === RECORDS_CONNECTOR && state === 'RUNNING' && tasks.length > 0 && tasks.every((task) => task.state === 'RUNNING'),
  );
  const credentials = await Promise.all([hasCredentials(standby.side, primary.side), hasCredentials(primary.side, standby.side)]);
  const pending = isResumed || lacking.length > 0 ? [] : await pendingSteps(standby, primary);
  return [
    ...held.map(heldTopicError),
    ...[primary, standby].flatMap(atLeastOnceErrors),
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
      : [
          error(
            `The mirror is not running on ${standby.side.name}`,
            `Check "fams-ops connectors -i ${standby.side.cluster.file}". If it is absent or stopped, run "fams-ops provision".`,
          ),
        ]),
  ];
}

/** The pending ACL steps of `provision`, which a failover does not apply. */
async function pendingSteps(own: ObservedSide, observed: ObservedSide): Promise<readonly PlannedStep[]> {
  const { block, rest } = await planMirror({ own, peer: observed.side, observed, reason: '' });
  return [...block, ...rest].filter(({ step }) => step.kind === 'acls');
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
