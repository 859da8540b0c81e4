// How an old primary blocks itself without fams-ops. A takeover leaves a claim with its epoch in the ACLs of the new primary. Each broker
// of a primary looks for one at its start, and then denies Write to everyone: the fence. See Fence.java in jobs/broker.
// Invariant: a claim stays until the old primary has the write block of a standby, and a fence until then or until it takes over itself.
import type { Acl } from '../../../model/acls.js';
import { formatPropertyLines } from '../../../service-files/formats/properties.js';
import { allow, WILDCARD } from './acls.js';
import { isWriteDenial, MIRROR_READER } from './claims.js';
import { peerClientConfig } from './connectors.js';
import type { Listener } from './member.js';

/** These prefixes and an epoch name topics that do not exist. */
const CLAIM_PREFIX = 'fams-ops-took-over-';
const FENCE_PREFIX = 'fams-ops-superseded-';

/** Describe on the cluster lets the peer's brokers list the ACLs. */
export const claimAcls = (epoch: number): readonly Acl[] => [
  ...allow(MIRROR_READER, ['Describe'], 'Topic', [`${CLAIM_PREFIX}${epoch}`]),
  ...allow(MIRROR_READER, ['Describe'], 'Cluster', ['kafka-cluster']),
];

const marksIn = (acls: readonly Acl[], prefix: string): readonly Acl[] =>
  acls.filter(({ principal, resourceName }) => principal === MIRROR_READER && resourceName.startsWith(prefix));

/** The epoch of the takeover for which the brokers have fenced the cluster; null if they have not. */
export function fenceEpochOf(acls: readonly Acl[]): number | null {
  const epochs = marksIn(acls, FENCE_PREFIX).map(({ resourceName }) => Number(resourceName.slice(FENCE_PREFIX.length)));
  return epochs.length === 0 ? null : Math.max(...epochs);
}

/** In the order of their removal. Without the mark, such a DENY is someone else's. */
export function fenceAclsIn(acls: readonly Acl[]): readonly Acl[] {
  const marks = marksIn(acls, FENCE_PREFIX);
  const mirrored = new Set(acls.flatMap((acl) => (acl.principal === MIRROR_READER && acl.operation === 'Read' ? [acl.resourceName] : [])));
  const isFence = (acl: Acl): boolean => acl.principal === WILDCARD && isWriteDenial(acl) && mirrored.has(acl.resourceName);
  return marks.length === 0 ? [] : [...acls.filter(isFence), ...marks];
}

export const takeoverAclsIn = (acls: readonly Acl[]): readonly Acl[] => [
  ...fenceAclsIn(acls),
  ...marksIn(acls, CLAIM_PREFIX),
  ...acls.filter(({ principal, resourceType }) => principal === MIRROR_READER && resourceType === 'Cluster'),
];

/** The content of conf/mirror-peer.properties. */
export const formatPeerConfig = (peer: Listener, password: string): string =>
  `${formatPropertyLines(Object.entries(peerClientConfig(peer, password)))}\n`;
