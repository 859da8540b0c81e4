// How `provision` reaches both clusters of a pair.
import type { Cluster } from '../../../model/cluster.js';
import { withClusterLock } from '../../../run/reconcile/locked-run.js';
import type { ClusterObservation } from '../../../run/observe.js';
import type { Run } from '../../../run/run.js';
import { requireUnchangedRecord } from './member/host-state.js';
import { connectToPeer, findWaitingPrimary, readPeer, memberNameOf, type Peer } from './peer.js';
import { createStoppedMember, createPairMember } from './member/member.js';
import type { PairMember, StoppedMember } from '../model/member.js';

export interface ReadPair {
  /** Null while no broker of this cluster responds. */
  readonly own: PairMember | null;
  /** This cluster, for the time before its brokers start. */
  readonly stopped: StoppedMember;
  /** Or the reason why its hosts cannot be read. */
  readonly peer: PairMember | string;
  /** Null if the peer's inventory cannot be read. */
  readonly peerCluster: Pick<Cluster, 'name' | 'mirror'> | null;
  /** `work` gets a signal that also aborts if the lock is lost. @throws AppError LOCK_HELD if the peer's record has changed */
  readonly withPeerLock: <T>(signal: AbortSignal, work: (signal: AbortSignal) => Promise<T>) => Promise<T>;
}

export const hasBrokers = (metadata: ClusterObservation['metadata']): boolean => metadata.ok && metadata.value.brokers.length > 0;

/** Reads the peer's hosts again for each plan. A rolling restart can outlast a connection to one of them, so it then connects again. */
export class PairReader {
  #peer: Peer | undefined;
  #lookup: Promise<string | undefined> | undefined;

  /** The inventory of a primary whose standby this cluster must become, although it has no record of that. Looks once in a run. */
  waitingPrimary({ resolved }: ClusterObservation, { command, options }: Run): Promise<string | undefined> {
    return (this.#lookup ??= findWaitingPrimary(resolved, command, options));
  }

  async read(
    { resolved, facts, metadata }: ClusterObservation,
    { command, cluster, connections, options, dependencies }: Run,
  ): Promise<ReadPair> {
    if ([...(this.#peer?.run?.connections.sessions.values() ?? [])].some(({ lost }) => lost !== undefined)) this.close();
    const { cluster: peerCluster, run } = (this.#peer ??= await connectToPeer(resolved, command, options, {}, await this.#lookup));
    const peer = await readPeer(this.#peer, cluster, options);
    const context = { resolved, facts, live: { ...connections.live, signal: options.signal }, options, dependencies };
    const name = memberNameOf(cluster, peerCluster);
    return {
      own: hasBrokers(metadata) ? createPairMember(name, context) : null,
      stopped: createStoppedMember(name, context),
      peer: peer.member,
      peerCluster,
      withPeerLock: (signal, work) =>
        run === null || peer.context === null
          ? work(signal)
          : withClusterLock({ ...run, options: { ...run.options, sink: () => undefined, signal } }, async (locked) => {
              await requireUnchangedRecord(peer.member, peer.context);
              return work(locked.options.signal);
            }),
    };
  }

  close(): void {
    this.#peer?.run?.connections.close();
    this.#peer = undefined;
  }
}
