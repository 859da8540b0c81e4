// Compares the quotas of inventory users with the cluster's. A marker in the cluster metadata shows which quotas fams-ops has set, so that
// removing `quota` from the inventory removes the quota, while one that was set with kafka-configs.sh stays.
import type { ClientQuota, CredentialsAndAcls } from '../model/acls.js';
import type { KafkaUser, UserQuota } from '../model/cluster.js';

const PRODUCE = 'producer_byte_rate';
const CONSUME = 'consumer_byte_rate';

/** The marker is a quota for a client id that no client uses. */
const markerOf = (user: string): ClientQuota['entity'] => ({ 'client-id': `fams-ops-quota-of-${user}` });

/** Such as `client-id=billing,user=shop`. */
export const quotaEntityName = ({ entity }: Pick<ClientQuota, 'entity'>): string =>
  Object.entries(entity)
    .map(([type, name]) => `${type}=${name ?? '<default>'}`)
    .toSorted()
    .join();

const valuesOf = (entity: ClientQuota['entity'], { quotas = [] }: CredentialsAndAcls): ClientQuota['values'] | undefined =>
  quotas.find((quota) => quotaEntityName(quota) === quotaEntityName({ entity }))?.values;

export function currentQuotaOf(user: string, security: CredentialsAndAcls): UserQuota {
  const { [PRODUCE]: produce = null, [CONSUME]: consume = null } = valuesOf({ user }, security) ?? {};
  return { ...(produce !== null && { produce }), ...(consume !== null && { consume }) };
}

export function hasQuotaDrift({ name, quota }: Pick<KafkaUser, 'name' | 'quota'>, security: CredentialsAndAcls): boolean {
  const isMarked = valuesOf(markerOf(name), security) !== undefined;
  if (quota === undefined) return isMarked;
  const current = currentQuotaOf(name, security);
  return !isMarked || current.produce !== quota.produce || current.consume !== quota.consume;
}

/** The controller applies both changes atomically. */
export const quotaChangesFor = (user: string, quota: UserQuota | null): readonly ClientQuota[] => [
  { entity: markerOf(user), values: { [CONSUME]: quota === null ? null : 1 } },
  { entity: { user }, values: { [PRODUCE]: quota?.produce ?? null, [CONSUME]: quota?.consume ?? null } },
];

export function describeQuota({ produce, consume }: UserQuota): string {
  const rate = (bytes: number | undefined): string => (bytes === undefined ? 'unlimited' : `${bytes / 1e6} MB/s`);
  return `produce ${rate(produce)}, consume ${rate(consume)}`;
}
