// Decides from the records what `failover` has to do, or refuses. It changes nothing: the result has the steps to run.
import { AppError, throwIfRefused } from '../../../../errors/app-error.js';
import type { MirrorRecord } from '../../model/state.js';
import { decideAbort, refuseLateAbort } from './abort.js';
import {
  failoverCommand,
  refuse,
  topicsOf,
  type FailoverContext,
  type FailoverDecision,
  type FailoverMode,
  type FailoverReport,
  type FailoverRequest,
  type FailoverSituation,
} from './decision.js';
import { unblockNewPrimary } from './handover.js';
import { fenceEpochOf } from '../../model/fence.js';
import { observePair } from '../../plan/plan.js';
import { currentRecordOf, pairingError, failoverStateOf, type FailoverState } from '../../model/roles.js';
import { activeRecordOf, type ObservedMember, type PairMember } from '../../model/member.js';
import { decideTakeover, takeOver } from './takeover.js';
import { decideHandover } from './planned.js';

/** @param peer or the reason why its hosts cannot be read @throws AppError if the failover is refused */
export async function decideFailover(
  member: PairMember,
  peer: PairMember | string,
  mode: FailoverMode,
  request: FailoverRequest,
): Promise<FailoverDecision> {
  const record = activeRecordOf(member);
  if (record === null)
    throw new AppError('NOT_READY', `${member.name} is neither a primary nor a standby.`, {
      todo: ['Add the mirror key to the inventory of the standby, and run "fams-ops provision".'],
    });
  // A cluster that was built again is not the peer.
  const isPeer = typeof peer === 'string' || peer.clusterId === record.peer.clusterId;
  const pair = await observePair(member, isPeer ? peer : `${peer.name} has another cluster id than the recorded peer`);
  const error = pair.peer === null ? null : pairingError(member, pair.peer);
  throwIfRefused(error === null ? [] : [error]);
  const plan: FailoverReport = {
    mode,
    primary: member.name,
    standby: pair.peer?.name ?? record.peer.name,
    epoch: record.epoch,
    topics: record.takeover.length > 0 ? topicsOf(record.takeover) : record.topics.map(({ name }) => ({ name, lastCopied: null })),
    lag: null,
    groups: [],
    applications: [],
    keptGroups: null,
    differences: [],
    resumes: [],
    blockedMs: null,
    problems: [],
  };
  const peerRecord = pair.peer === null ? recordBehindFence(pair.own, record) : currentRecordOf(pair.peer, member);
  const state = failoverStateOf(record, peerRecord);
  return DECISIONS[state][mode]({ pair, record, peerRecord, state, plan, request });
}

/** What the brokers have learned of a peer that cannot be read now. */
function recordBehindFence({ acls }: ObservedMember, own: MirrorRecord): MirrorRecord | null {
  const epoch = fenceEpochOf(acls);
  return epoch === null ? null : { ...own, role: 'primary', epoch };
}

type Decider = (situation: FailoverSituation) => FailoverDecision | Promise<FailoverDecision>;

/** Runs the steps that are left once this cluster has recorded that it is the primary. */
const finishWith =
  (finish: (member: PairMember, record: MirrorRecord, context: FailoverContext) => Promise<void>): Decider =>
  (situation) => {
    const { pair, record } = situation;
    const { plan } = reportPrimary(situation);
    const run = async (context: FailoverContext): Promise<FailoverReport> => {
      await finish(pair.own.member, record, context);
      const takeover = pair.own.member.record()?.takeover ?? [];
      return { ...plan, ...(takeover.length > 0 && { topics: topicsOf(takeover) }) };
    };
    return { plan, run, changesPeer: false };
  };

const finishTakeover = finishWith((member, record, context) => takeOver(member, record, record.epoch, context));
const unblockWrites = finishWith((member, _record, context) => unblockNewPrimary(member, context));

/** The table in docs/development/design.md. */
const DECISIONS: Readonly<Record<FailoverState, Readonly<Record<FailoverMode, Decider>>>> = {
  standby: { planned: decideHandover, 'source-lost': decideTakeover, abort: decideAbort },
  'handing-over': { planned: refuseUnfinished, 'source-lost': refuseUnfinished, abort: decideAbort },
  'taking-over': { planned: finishTakeover, 'source-lost': finishTakeover, abort: refuseLateAbort },
  opening: { planned: unblockWrites, 'source-lost': unblockWrites, abort: refuseLateAbort },
  primary: { planned: reportPrimary, 'source-lost': reportPrimary, abort: decideAbort },
  superseded: { planned: refuseSuperseded, 'source-lost': takeOverFromSuccessor, abort: decideAbort },
};

/** There is nothing to do. The result repeats that of the failover that made this cluster the primary. */
function reportPrimary({ pair: { peer, observed }, record, plan }: FailoverSituation): FailoverDecision {
  const isSplit = peer !== null && activeRecordOf(peer)?.role === 'primary' && fenceEpochOf(observed?.acls ?? []) === null;
  const problems = isSplit ? [`${plan.standby} still accepts writes. Run "fams-ops provision" to block them.`] : [];
  return { plan: { ...plan, groups: record.groups ?? [], problems }, run: null, changesPeer: false };
}

function refuseUnfinished({ pair: { own }, plan }: FailoverSituation): never {
  throw refuse(
    `A failover from ${own.member.name} to ${plan.standby} is unfinished.`,
    `Finish it with the other inventory, or run ${failoverCommand(own.member, ' --abort')}.`,
  );
}

function refuseSuperseded({ pair: { own }, peerRecord, plan }: FailoverSituation): never {
  throw refuse(
    `${plan.standby} has taken over with epoch ${peerRecord?.epoch ?? '?'}, and ${own.member.name} has not followed it yet.`,
    'Run "fams-ops provision" first.',
  );
}

/** The peer's hosts have a record with a higher epoch. If its brokers are down, it can be lost like any other primary. */
function takeOverFromSuccessor(situation: FailoverSituation): Promise<FailoverDecision> {
  return situation.pair.observed === null ? decideTakeover(situation) : refuseSuperseded(situation);
}
