// The principals, ACLs and topic configs that belong to the mirror, and the topics that it blocks.
import { AppError } from '../../../errors/app-error.js';
import type { Acl, CredentialsAndAcls } from '../../../model/acls.js';
import type { Topic } from '../../../model/cluster.js';
import type { MirrorRecord } from './state.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
import { hasOurScramSettings } from '../../../model/queries/users.js';
import { MIN_ISR_KEY } from '../../../model/queries/topics.js';
import { MIRROR_TOPICS, MIRROR_NAME } from './names.js';
import type { FeatureResources } from '../../../model/feature-resources.js';

/** The SCRAM user with which the peer's workers read this cluster. */
export const MIRROR_READER = `User:${MIRROR_NAME}`;
/** The certificate with which this cluster's workers write the copies. */
export const MIRROR_WRITER = `User:CN=connector-${MIRROR_NAME}`;

type Recorded = Pick<ResolvedCluster, 'mirror'>;

/** Null unless the cluster is a primary or a standby. */
export function mirrorRecordOf({ mirror }: Recorded): MirrorRecord | null {
  const record = mirror?.record ?? null;
  return record?.role === 'none' ? null : record;
}

export const isWriteDenial = (acl: Acl): boolean =>
  acl.permission === 'Deny' &&
  acl.operation === 'Write' &&
  acl.resourceType === 'Topic' &&
  acl.patternType === 'Literal' &&
  acl.host === '*';

export const isMirrorAcl = ({ principal }: Acl): boolean => principal === MIRROR_READER || principal === MIRROR_WRITER;

/** Such an ACL means nothing in another cluster, or at another time. */
export function belongsToMirror(acl: Acl, record: MirrorRecord | null): boolean {
  if (record === null) return false;
  const isRecorded = record.denied.some(({ topic, principals }) => topic === acl.resourceName && principals.includes(acl.principal));
  return isMirrorAcl(acl) || (isRecorded && isWriteDenial(acl));
}

export function withoutMirrorAccess(state: CredentialsAndAcls, resolved: Recorded): CredentialsAndAcls {
  const record = mirrorRecordOf(resolved);
  if (record === null) return state;
  const isOther = ({ user }: { readonly user: string }): boolean => ![MIRROR_READER, MIRROR_WRITER].includes(`User:${user}`);
  const { credentials, acls, otherAcls } = state;
  return {
    ...state,
    credentials: credentials.filter((one) => one.user !== MIRROR_NAME || !hasOurScramSettings(one)),
    acls: acls.filter(isOther),
    otherAcls: otherAcls.filter((acl) => !belongsToMirror(acl, record)),
  };
}

/** The standby's limits that are raised while it is one, so that it accepts whatever the primary has accepted. */
export const HEADROOM_KEYS: readonly string[] = ['max.message.bytes', 'message.timestamp.before.max.ms', 'message.timestamp.after.max.ms'];

/** Whether a copy takes this config from the primary. The others depend on the cluster. */
export const isPortableConfig = (key: string): boolean => key !== MIN_ISR_KEY && !/^(remote|local)\.|\.throttled\.replicas$/.test(key);

export function withMirrorConfigs(topic: Topic, actual: Topic['config'], { mirror }: Recorded): Topic {
  const record = mirror?.record ?? null;
  if (record === null) return topic;
  const copied = record.copiedConfigs?.find((one) => one.topic === topic.name);
  // 0.6.0 did not record which configs a former standby had got from its peer.
  const isUnrecorded = record.copiedConfigs === undefined && record.epoch > 1;
  const keepsAll = record.topics.some(({ name }) => name === topic.name) && (record.role === 'standby' || isUnrecorded);
  const kept = Object.entries(actual).filter(([key, value]) => (keepsAll && isPortableConfig(key)) || copied?.config[key] === value);
  const raised = Object.entries(actual).filter(([key]) => copied?.hasHeadroom === true && HEADROOM_KEYS.includes(key));
  return { ...topic, config: { ...Object.fromEntries(kept), ...topic.config, ...Object.fromEntries(raised) } };
}

export function requireWritesAllowed(topic: string, resolved: Recorded): void {
  const record = mirrorRecordOf(resolved);
  if (record === null || (record.role === 'primary' && record.phase === null) || !record.topics.some(({ name }) => name === topic)) return;
  const reason = record.phase === null ? 'this cluster is the standby' : 'a failover is unfinished';
  throw new AppError('DATA_REFUSED', `${topic} is mirrored and ${reason}, so nothing was written.`, {
    todo: [record.phase === null ? 'Write to the primary instead.' : 'Run "fams-ops verify --only mirror" to see how to finish it.'],
  });
}

export function mirrorResourcesOf(resolved: Recorded): FeatureResources {
  const record = mirrorRecordOf(resolved);
  const mirrored = record?.topics.map(({ name }) => name) ?? [];
  return {
    topics: record === null ? [] : [...MIRROR_TOPICS, ...mirrored],
    // mirror.groups judges the offsets of their groups.
    unconsumedTopics: record?.role === 'standby' ? mirrored : [],
    ...(record !== null && record.role !== 'none' && { mirror: { role: record.role, topics: mirrored } }),
    principals: [MIRROR_WRITER],
    ownsAcl: (acl) => belongsToMirror(acl, record),
    withoutOwnAccess: (state) => withoutMirrorAccess(state, resolved),
    withOwnConfigs: (topic, actual) => withMirrorConfigs(topic, actual, resolved),
    requireWritesAllowed: (topic) => requireWritesAllowed(topic, resolved),
  };
}
