// The cluster's role in a pair and the standby's lag, which `status` and the dashboard show first.
import { mirrorRecordOf } from '../model/claims.js';
import { errorReasonOf } from '../../../errors/app-error.js';
import { combineAbortSignals, whenAborted } from '../../../util/signals.js';
import { medianHostTime } from '../../../model/checks/cluster-clock.js';
import type { Prompter } from '../../../model/prompter.js';
import type { FlowOptions } from '../../../run/options.js';
import { REAL_DEPENDENCIES } from '../../../run/run.js';
import type { MemberContext } from './member/host-state.js';
import { connectToPeer, readPeer, memberNameOf } from './peer.js';
import { createPairMember } from './member/member.js';
import { readStandbyLag, type StandbyLag } from '../live/standby-lag.js';

export interface MirrorSummary {
  /** As this cluster's hosts record it. */
  readonly role: 'primary' | 'standby';
  readonly peer: string;
  readonly epoch: number;
  /** Null if it is unknown, and `reason` says why. */
  readonly lag: StandbyLag | null;
  readonly reason: string | null;
}

type OwnCluster = Pick<MemberContext, 'resolved' | 'facts' | 'live'>;

/** A host of the peer that is powered off must leave time to read the others. */
const CONNECT_MS = 2000;

/** A question about the peer's hosts would outlast the deadline. */
const NO_QUESTIONS: Prompter = {
  interactive: false,
  confirm: () => Promise.resolve(false),
  secret: () => Promise.resolve(undefined),
  text: () => Promise.resolve(undefined),
};

/** Null outside a pair. Whatever keeps the lag from being read by the deadline makes it unknown. @throws only after Ctrl-C */
export async function readMirrorSummary(own: OwnCluster, given: FlowOptions, deadlineMs: number): Promise<MirrorSummary | null> {
  const record = mirrorRecordOf(own.resolved);
  if (record === null || record.role === 'none') return null;
  const { role, peer, epoch } = record;
  const ended = new AbortController();
  const signal = combineAbortSignals(given.signal, ended.signal);
  const progress = { awaited: `the hosts of ${peer.name}` };
  const options = { ...given, signal, questions: NO_QUESTIONS, sink: () => undefined };
  const read = await Promise.race([
    readLag(own, options, () => (progress.awaited = "the primary's brokers and the standby's workers")),
    REAL_DEPENDENCIES.clock.sleep(deadlineMs, signal).then(() => `${progress.awaited} did not respond within ${deadlineMs / 1000} s`),
  ]).catch(errorReasonOf);
  ended.abort();
  given.signal.throwIfAborted();
  return { role, peer: peer.name, epoch, ...(typeof read === 'string' ? { lag: null, reason: read } : { lag: read, reason: null }) };
}

async function readLag({ resolved, facts, live }: OwnCluster, options: FlowOptions, onPeerRead: () => void): Promise<StandbyLag | string> {
  const { signal } = options;
  const peer = await connectToPeer(resolved, 'status', options, { connectMs: CONNECT_MS });
  const close = (): void => peer.run?.connections.close();
  // The caller always aborts, which also ends the requests that have missed the deadline.
  if (signal.aborted) close();
  else whenAborted(signal, close);
  const { member: other } = await readPeer(peer, resolved.cluster, options);
  if (typeof other === 'string') return other;
  onPeerRead();
  const context = { resolved, facts, live: { ...live, signal }, options, dependencies: REAL_DEPENDENCIES };
  return readStandbyLag(createPairMember(memberNameOf(resolved.cluster, peer.cluster), context), other, () => medianHostTime(facts));
}
