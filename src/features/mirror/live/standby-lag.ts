// The standby's lag as two numbers, for `status` and the dashboard. It compares no logs: that is left to the mirror checks.
import { partitionName } from '../../../model/plan/replicas.js';
import { measureLag } from '../model/lag.js';
import { topicFilterOf } from '../model/selection.js';
import { copiedOffsets } from '../model/positions.js';
import { activeRecordOf, partitionsOf, type PairMember } from '../model/member.js';
import { sumOf } from '../../../util/collections.js';

export interface StandbyLag {
  /** Offsets from the first record that is not copied, over all selected topics. */
  readonly records: number;
  /** The age of the oldest such record, by its timestamp. */
  readonly seconds: number;
}

/** @param now by the hosts' clocks, in epoch ms. @returns the reason if the two clusters are not a primary and its standby */
export async function readStandbyLag(own: PairMember, peer: PairMember, now: () => number): Promise<StandbyLag | string> {
  const [ours, theirs] = [activeRecordOf(own), activeRecordOf(peer)];
  if (ours?.peer.clusterId !== peer.clusterId || theirs?.peer.clusterId !== own.clusterId)
    return `${peer.name} is not in a pair with ${own.name}`;
  if (ours.role === 'primary' && theirs.role === 'primary') return `${peer.name} is a primary too, of epoch ${theirs.epoch}`;
  if (ours.role === theirs.role || ours.phase !== null || theirs.phase !== null) return 'a failover is running or was interrupted';
  const [primary, standby, { topics: links }] = ours.role === 'primary' ? [own, peer, theirs] : [peer, own, ours];
  const topics = [...(await primary.observe(topicFilterOf(own, peer))).topics.values()];
  const partitions = partitionsOf(topics);
  const ends = await primary.offsets(partitions, 'end');
  // The mirror's offsets say nothing about a topic that is new, or was created again.
  const sourceIds = new Map(links.map(({ name, link }) => [name, link?.peerId]));
  const linked = new Set(partitionsOf(topics.filter(({ name, id }) => sourceIds.get(name) === id)).map(partitionName));
  const copied = linked.size === 0 ? [] : [...(await copiedOffsets(standby))].filter(([name]) => linked.has(name));
  const lags = await measureLag(primary, partitions, ends, new Map(copied));
  const oldest = lags.reduce((time, one) => Math.min(time, one.time ?? Infinity), Infinity);
  return { records: sumOf(lags, ({ records }) => records), seconds: Math.round(Math.max(0, now() - oldest) / 1000) };
}
