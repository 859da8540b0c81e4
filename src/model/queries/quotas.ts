// Compares the quotas of inventory users with the cluster's. A marker in the cluster metadata shows which quotas fams-ops has set, so that
// removing `quota` from the inventory removes the quota, while one that was set with kafka-configs.sh stays.
import type { ClientQuota, CredentialsAndAcls } from '../acls.js';
import type { KafkaUser, UserQuota } from '../cluster.js';
import { userPrincipalOf } from './users.js';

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

export function hasQuotaDrift(user: Pick<KafkaUser, 'name' | 'credential' | 'quota'>, security: CredentialsAndAcls): boolean {
  const [name, { quota }] = [userPrincipalOf(user), user];
  const isMarked = valuesOf(markerOf(name), security) !== undefined;
  if (quota === undefined) return isMarked;
  const current = currentQuotaOf(name, security);
  return !isMarked || current.produce !== quota.produce || current.consume !== quota.consume;
}

/** A quota of another entity that applies to some or all clients of a user. */
export interface CompetingQuota extends ClientQuota {
  /** True if it replaces a rate of the inventory; false if it sets one that the inventory leaves unlimited. */
  readonly overrides: boolean;
}

/**
 * Finds the rates that apply instead of the inventory's, separately for produce and consume as Kafka does. A quota for the user with a
 * client id, named or default, takes precedence over the user's own. One for the default user or a client id alone only fills a gap.
 */
export function competingQuotasOf(
  user: Pick<KafkaUser, 'name' | 'credential' | 'quota'>,
  { quotas = [] }: CredentialsAndAcls,
): readonly CompetingQuota[] {
  const [name, { quota }] = [userPrincipalOf(user), user];
  if (quota === undefined) return [];
  const declared: Readonly<Record<string, number | undefined>> = { [PRODUCE]: quota.produce, [CONSUME]: quota.consume };
  const candidates = quotas.filter(({ entity }) => precedenceOf(entity, name) !== null);
  const applies = ({ entity, values }: ClientQuota, key: string): boolean => {
    const rank = precedenceOf(entity, name) ?? 0;
    const isHidden = candidates.some((other) => {
      const coversSameClients = [null, undefined, entity['client-id']].includes(other.entity['client-id']);
      return (precedenceOf(other.entity, name) ?? 0) < rank && coversSameClients && key in other.values;
    });
    return key in values && rank !== OWN_PRECEDENCE && !isHidden && (rank < OWN_PRECEDENCE || declared[key] === undefined);
  };
  return candidates.flatMap((candidate): readonly CompetingQuota[] => {
    const keys = [PRODUCE, CONSUME].filter((key) => applies(candidate, key));
    const values = Object.fromEntries(Object.entries(candidate.values).filter(([key]) => keys.includes(key)));
    return keys.length === 0 ? [] : [{ entity: candidate.entity, values, overrides: keys.some((key) => declared[key] !== undefined) }];
  });
}

/** The lowest consume rate that applies to a client of the user; null if there is none. */
export function fetchQuotaOf(name: string, security: CredentialsAndAcls): number | null {
  const quota = currentQuotaOf(name, security);
  const rates = [quota.consume, ...competingQuotasOf({ name, quota }, security).map(({ values }) => values[CONSUME])].flatMap(
    (rate) => rate ?? [],
  );
  return rates.length === 0 ? null : Math.min(...rates);
}

const OWN_PRECEDENCE = 2;

/** Kafka's order, lowest number first: the user, the default user, any user; within each a client id, the default one, any. */
function precedenceOf({ user, 'client-id': client, ip }: ClientQuota['entity'], name: string): number | null {
  const byUser = [name, null, undefined].indexOf(user);
  // fams-ops keeps its own records in quotas for client ids that no client uses.
  const isRecord = user === undefined && client?.startsWith('fams-ops-') === true;
  if (byUser === -1 || ip !== undefined || isRecord) return null;
  return 3 * byUser + (client === undefined ? 2 : client === null ? 1 : 0);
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
