// Derives each controller's quorum status from the active controller's view.
import type { QuorumMemberLabels, QuorumMember } from '../../../../model/queries/quorum.js';
import type { ControllerReply } from './controllers.js';
import { hasStoppedFetching, type Quorum, type QuorumNode } from '../../admin/quorum.js';

export const CONTROLLER_LABELS: QuorumMemberLabels = { one: 'controller', all: 'controllers' };

/** A voter that lags by up to this many metadata records counts as caught up. */
const MAX_LAG_RECORDS = 1000;

/** The quorum as described by the active controller. If two claim to be active, the higher epoch wins. */
export const latestQuorum = (replies: readonly ControllerReply[]): Quorum | null =>
  replies.flatMap(({ quorum }) => quorum ?? []).toSorted((a, b) => b.epoch - a.epoch)[0] ?? null;

/** Why the controller is not a healthy voter, or null. After a disk replacement, it is listed as both a dead voter and an observer. */
export function voterHealthProblem(id: number, quorum: Quorum): string | null {
  const silent = (node: QuorumNode): boolean => hasStoppedFetching(node, quorum);
  const voters = quorum.voters.filter((voter) => voter.id === id);
  const active = [...voters, ...quorum.observers].filter((node) => node.id === id && !silent(node));
  if (active.length > 1) return 'shares its id with another running controller';
  if (voters.length === 0) return 'is not a voter yet';
  if (voters.every((voter) => voter.id !== quorum.leader && silent(voter)))
    return quorum.observers.some((observer) => observer.id === id && !silent(observer))
      ? 'has a new disk and is not a voter yet'
      : 'is not fetching from the active controller';
  const lagging = voters.every(({ logEndOffset }) => quorum.highWatermark - logEndOffset > MAX_LAG_RECORDS);
  return lagging ? 'is lagging behind the active controller' : null;
}

export const toQuorumMembers = (replies: readonly ControllerReply[]): readonly QuorumMember[] => {
  const quorum = latestQuorum(replies);
  const members = replies.map(({ host, id, reached, responded, replaying, timedOut, reason }) => {
    const leads = quorum?.leader === id;
    // The active controller still reports a stopped controller as healthy for a few seconds.
    const silent = !responded && (reached || quorum === null);
    const replayProblem = replaying === true ? 'has not replayed the metadata log yet' : null;
    const leaderProblem = timedOut === true ? 'did not describe the quorum in time' : 'has no active controller to follow';
    const quorumProblem = quorum === null ? leaderProblem : (voterHealthProblem(id, quorum) ?? replayProblem);
    const problem = silent ? `is not responding (${reason})` : quorumProblem;
    return {
      host,
      reached,
      answers: responded,
      leads,
      role: problem === null ? (leads ? 'leads' : 'follows') : null,
      elects: quorum === null && responded,
      complaint: problem ?? '',
      ...(quorum?.voters.every((voter) => voter.id !== id) === true && { votes: false as const }),
    };
  });
  return quorum === null ? members : [...members, ...departedVoters(replies, quorum)];
};

/** The voters that are no longer in the inventory. They count toward the quorum size until removed, which lowers fault tolerance. */
function departedVoters(replies: readonly ControllerReply[], quorum: Quorum): readonly QuorumMember[] {
  const departed = quorum.voters.filter(({ id }) => !replies.some((reply) => reply.id === id));
  return departed.map((voter): QuorumMember => {
    const leads = voter.id === quorum.leader;
    const alive = leads || !hasStoppedFetching(voter, quorum);
    return {
      host: `controller ${voter.id}`,
      leads,
      elects: false,
      answers: alive,
      // Treat the voter as reachable so that callers keep waiting: `fams-ops provision` removes a stopped voter from the quorum.
      reached: true,
      role: alive ? (leads ? 'leads' : 'follows') : null,
      complaint: alive ? '' : 'has left the inventory but is still a voter',
    };
  });
}
