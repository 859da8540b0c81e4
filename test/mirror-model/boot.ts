// The boot of a pair's hosts, which starts their brokers.
import assert from 'node:assert/strict';
import { aclsWithout } from '../../src/features/mirror/model/acls.js';
import { MIRROR_READER } from '../../src/features/mirror/model/claims.js';
import { grant, type SimulatedCluster } from './cluster.js';
import type { World } from './world.js';

/** The brokers start without fams-ops, and do what Fence.java does. */
export function boot(cluster: SimulatedCluster): void {
  cluster.isUp = true;
  const { peer, stored, peerConfig } = cluster;
  if (peer?.isUp !== true || stored?.role !== 'primary' || peerConfig?.includes(`"${peer.password}"`) !== true) return;
  const claimOf = ({ acls }: SimulatedCluster): number =>
    Math.max(0, ...acls.map(({ resourceName }) => Number(/^fams-ops-took-over-(\d+)$/.exec(resourceName)?.[1] ?? 0)));
  const claimed = claimOf(peer);
  if (!peer.may(MIRROR_READER, 'Describe', 'kafka-cluster', 'Cluster') || claimed <= Math.max(stored.epoch, claimOf(cluster))) return;
  const denials = cluster.acls
    .filter(({ principal, operation }) => principal === MIRROR_READER && operation === 'Read')
    .map((acl) => ({ ...acl, principal: 'User:*', permission: 'Deny', operation: 'Write' }));
  const mark = { ...grant(MIRROR_READER, 'Describe', `fams-ops-superseded-${claimed}`), patternType: 'Literal' };
  cluster.acls.push(...aclsWithout([mark, ...denials], cluster.acls));
}

/** @returns whether an old primary had to be fenced */
export function bootBoth(world: World, live: SimulatedCluster, standby: SimulatedCluster): boolean {
  const writable = (cluster: SimulatedCluster): readonly string[] =>
    [...cluster.topics.keys()].filter((one) => world.isWritable(cluster, one));
  const before = writable(live);
  for (const cluster of [live, standby, live]) boot(cluster);
  assert.deepEqual(writable(live), before, 'a boot has blocked the live cluster');
  if (standby.stored?.role !== 'primary' || live.stored?.role !== 'primary' || standby.peerConfig === null || live.password === null)
    return false;
  const copied = writable(standby).filter((topic) => standby.may(MIRROR_READER, 'Read', topic));
  assert.deepEqual(copied, [], 'the old primary accepts writes after its boot');
  return true;
}
