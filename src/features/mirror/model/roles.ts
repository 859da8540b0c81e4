// Decides from the records of both clusters which one is the primary. Only `failover` ever raises an epoch of an existing pair.
import { dirname, relative, resolve } from 'node:path';
import { AppError } from '../../../errors/app-error.js';
import type { MirrorRecord } from './state.js';
import { activeRecordOf, type PairMember } from './member.js';

type Member = Pick<PairMember, 'name' | 'cluster' | 'clusterId' | 'record'>;

const peerEntry = (member: Member, peer: Member): MirrorRecord['peer'] => ({
  name: peer.cluster.name,
  clusterId: peer.clusterId,
  inventory: relative(dirname(resolve(member.cluster.file)), resolve(peer.cluster.file)),
});

const refuse = (problem: string, todo: string): AppError => new AppError('IDENTITY_REFUSED', problem, { todo: [todo] });

/** Why these two clusters cannot be a pair; null if they can. */
export function pairingError(a: Member, b: Member): AppError | null {
  if (a.clusterId === b.clusterId) return refuse(`${a.name} would mirror itself.`, 'Set mirror.from to the inventory of another cluster.');
  if (a.cluster.mirror !== undefined && b.cluster.mirror !== undefined)
    return refuse(
      `Both ${a.cluster.file} and ${b.cluster.file} have the mirror key, which would form a loop or a chain.`,
      'Keep it in one inventory only. "fams-ops failover" reverses the direction without an edit.',
    );
  return otherPeerError(a, b) ?? otherPeerError(b, a);
}

function otherPeerError(member: Member, peer: Member): AppError | null {
  const [record, theirs] = [activeRecordOf(member), activeRecordOf(peer)];
  if (record === null || record.peer.clusterId === peer.clusterId) return null;
  const { name, inventory } = peerEntry(member, peer);
  if (record.peer.name !== name || record.peer.inventory !== inventory)
    return refuse(
      `${member.name} is already the ${record.role} in a pair with ${record.peer.name} (${record.peer.inventory}).`,
      'A cluster can be in one pair only. End that one first: remove its mirror key, and run "fams-ops provision".',
    );
  // A standby that was built again takes the place of the old one.
  if (record.role === 'primary' && theirs?.role !== 'primary') return null;
  return refuse(
    `${peer.name} was built again, so it is not the cluster that ${member.name} has mirrored.`,
    `Make ${member.name} the primary with "fams-ops failover -i ${member.cluster.file} --source-lost", then run the same command again.`,
  );
}

/** A cluster that has taken over stays the primary for a peer that missed it, even if the mirror was removed meanwhile. */
export function currentRecordOf(member: Member, peer: Member): MirrorRecord | null {
  const [stored, theirs] = [member.record(), activeRecordOf(peer)];
  if (stored?.role !== 'none') return stored;
  const { endedAs, ...record } = stored;
  const hasTakenOver = theirs !== null && record.peer.clusterId === peer.clusterId && record.epoch > theirs.epoch && endedAs !== 'standby';
  return hasTakenOver ? { ...record, role: 'primary' } : null;
}

/** Whether `member` was the primary, and has not recorded yet that the peer has taken over. */
export function isSuperseded(member: Member, peer: Member): boolean {
  const [own, theirs] = [member.record(), currentRecordOf(peer, member)];
  if (own?.peer.clusterId !== peer.clusterId || (own.endedAs ?? own.role) === 'standby') return false;
  return theirs?.role === 'primary' && theirs.epoch > own.epoch;
}

/** The record that `member` should have, given the peer's. */
export function wantedRecord(member: Member, peer: Member): MirrorRecord {
  const [own, theirs] = [currentRecordOf(member, peer), currentRecordOf(peer, member)];
  const entry = peerEntry(member, peer);
  if (own === null) {
    const isStandby = theirs === null ? member.cluster.mirror !== undefined : theirs.role === 'primary';
    const epoch = theirs?.epoch ?? Math.max(member.record()?.epoch ?? 0, peer.record()?.epoch ?? 0) + 1;
    const copiedConfigs = member.record()?.copiedConfigs ?? [];
    return {
      role: isStandby ? 'standby' : 'primary',
      epoch,
      phase: null,
      peer: entry,
      topics: [],
      denied: [],
      takeover: [],
      copiedConfigs,
    };
  }
  const record = { ...own, peer: entry };
  if (theirs?.role !== 'primary' || theirs.epoch < own.epoch) return record;
  if (theirs.epoch > own.epoch) {
    const names = [...new Set([...own.topics, ...theirs.topics].map(({ name }) => name))].toSorted();
    return {
      ...record,
      role: 'standby',
      epoch: theirs.epoch,
      phase: null,
      topics: names.map((name) => ({ name, link: null })),
      takeover: [],
      groups: [],
    };
  }
  // The primary has aborted the failover while this cluster was unreachable, or never heard of it.
  return own.role === 'standby' && theirs.phase === null ? { ...record, phase: null } : record;
}

/**
 * The cluster that an unfinished failover is making the primary; null if there is none. Two standbys mean that the old primary has given
 * up its role, with the next epoch, and the new one has not taken it yet.
 */
export function failoverTargetOf<S>([a, ofA]: readonly [S, MirrorRecord], [b, ofB]: readonly [S, MirrorRecord]): S | null {
  if (ofA.role === 'standby' && ofB.role === 'standby') return ofA.epoch < ofB.epoch ? a : b;
  const [primary, standby, { phase }] = ofA.role === 'primary' ? [a, b, ofA] : [b, a, ofB];
  return phase === null ? null : phase === 'handover' ? standby : primary;
}

/** The rows of the failover table in docs/development/design.md. */
export type FailoverState = 'standby' | 'handing-over' | 'taking-over' | 'opening' | 'primary' | 'superseded';

const STATE_OF_PRIMARY = { handover: 'handing-over', takeover: 'taking-over', opening: 'opening' } as const;

/** @param peer null if it is unknown */
export function failoverStateOf({ role, phase, epoch }: MirrorRecord, peer: MirrorRecord | null): FailoverState {
  if (peer?.role === 'primary' && peer.epoch > epoch) return 'superseded';
  if (role !== 'primary') return 'standby';
  return phase === null ? 'primary' : STATE_OF_PRIMARY[phase];
}
