// Turns the principals of an existing cluster into users.
//
// "restore --acls" copies every ACL of a principal that the inventory does not declare. Of a declared one it copies only Deny and per-host
// ACLs, and provision deletes the ACLs that it lacks. So a principal is declared only if it neither loses nor gains access by that.
import { parseSubject } from '../../certificates/subject.js';
import type { Acl, ClientQuota } from '../../model/acls.js';
import { formatAcl } from '../../model/queries/acls.js';
import { isOwnName } from '../../model/queries/internal-topics.js';
import { quotaEntityName } from '../../model/queries/quotas.js';
import { CERTIFICATE_PRINCIPAL_PREFIX } from '../../model/queries/users.js';
import { groupBy } from '../../util/collections.js';
import { validateSaslUser } from '../schema/users.js';
import { containsResource, grantsOf, type Grants } from './grants.js';
import { differenceIfAny, type ClusterSurvey, type Difference } from './survey.js';

export interface AdoptedUser {
  readonly name: string;
  /** The subject of its client certificate. */
  readonly subject: string | null;
  readonly grants: Grants;
  readonly quota: { readonly produce?: number; readonly consume?: number };
  /** Set if the entry is written as a comment, because it is wrong until the operator has taken a step. */
  readonly isPending: boolean;
}

interface Principal {
  readonly user: AdoptedUser;
  /** The ACLs that keep the user from being declared. */
  readonly blocking: readonly Acl[];
  readonly unneeded: readonly Acl[];
  readonly perHost: readonly Acl[];
}

const USER = 'User:';
const RATES = ['producer_byte_rate', 'consumer_byte_rate'];
const RESTORE_ACLS = '"fams-ops restore DIR --acls"';

const isPlainRate = ([key, value]: readonly [string, number | null]): boolean =>
  RATES.includes(key) && value !== null && Number.isInteger(value) && value >= 1 && value < 1e12;

/** The user whose `quota` expresses the whole entry, or null. */
const quotaOwnerOf = ({ entity, values }: ClientQuota): string | null =>
  Object.keys(entity).length === 1 && Object.entries(values).every(isPlainRate) ? (entity['user'] ?? null) : null;

const formatQuota = (quota: ClientQuota): string =>
  `${quotaEntityName(quota)}: ${Object.entries(quota.values)
    .map(([key, value]) => `${key}=${String(value)}`)
    .join(', ')}`;

/** Null for a principal that no user can stand for. */
function identityOf(principal: string): Pick<AdoptedUser, 'name' | 'subject'> | null {
  const name = principal.slice(USER.length);
  if (!principal.startsWith(USER) || name === 'ANONYMOUS') return null;
  if (validateSaslUser(name) === undefined) return { name, subject: null };
  const subject = name.startsWith(CERTIFICATE_PRINCIPAL_PREFIX) ? name.slice(CERTIFICATE_PRINCIPAL_PREFIX.length) : name;
  const commonName = /(?:^|,)CN=([^,]+)/.exec(subject)?.[1]?.replace(/[^\w.-]+/g, '-') ?? '';
  if (subject.length > 2000 || parseSubject(subject) === null) return null;
  return { name: validateSaslUser(commonName) === undefined ? commonName : 'client', subject };
}

interface Context {
  readonly topics: ReadonlySet<string>;
  /** The Deny ACLs for `User:*`. */
  readonly denials: readonly Acl[];
}

/** An idempotent producer needs no ACL of its own since Kafka 2.8, and a declared topic exists. */
const isUnneeded = ({ operation, resourceType, patternType, resourceName }: Acl, { topics }: Context): boolean =>
  operation === 'IdempotentWrite' ||
  (operation === 'Create' && resourceType === 'Topic' && patternType === 'Literal' && topics.has(resourceName));

function adoptPrincipal(
  identity: Pick<AdoptedUser, 'name' | 'subject'>,
  acls: readonly Acl[],
  quota: ClientQuota | undefined,
  context: Context,
): Principal {
  const allowed = acls.filter(({ permission, host }) => permission === 'Allow' && host === '*');
  const grants = grantsOf(allowed);
  const overlaps = (denial: Acl): boolean => allowed.some((acl) => containsResource(acl, denial) || containsResource(denial, acl));
  const blocking = [
    ...acls.filter(({ permission }) => permission !== 'Allow'),
    ...context.denials.filter(overlaps),
    ...grants.rest.filter((acl) => !isUnneeded(acl, context)),
  ];
  const { producer_byte_rate: produce = null, consumer_byte_rate: consume = null } = quota?.values ?? {};
  const rates = { ...(produce !== null && { produce }), ...(consume !== null && { consume }) };
  return {
    user: { ...identity, grants, quota: rates, isPending: blocking.length > 0 || identity.subject !== null },
    blocking,
    unneeded: blocking.length > 0 ? [] : grants.rest,
    perHost: acls.filter(({ permission, host }) => permission === 'Allow' && host !== '*'),
  };
}

function differencesOf(principals: readonly Principal[]): readonly Difference[] {
  const withPassword = principals.filter(({ user }) => user.subject === null);
  const withCertificate = principals.filter(({ user }) => user.subject !== null);
  return [
    ...differenceIfAny(
      'Wider than before: read also lets a user see the configs of a topic (DescribeConfigs)',
      principals.flatMap(({ user }) => (user.grants.widened.length === 0 ? [] : `${user.name}: ${user.grants.widened.join(', ')}`)),
      `To keep the ACLs of a user exactly, delete its entry. ${RESTORE_ACLS} then copies them.`,
    ),
    ...withPassword.flatMap(({ user, blocking }) =>
      differenceIfAny(
        `User ${user.name} is commented out, because its entry cannot express these ACLs`,
        blocking.map(formatAcl),
        `${RESTORE_ACLS} copies all its ACLs. Only then uncomment it, and run "fams-ops provision", which leaves them in place.`,
      ),
    ),
    ...differenceIfAny(
      'Users with a client certificate are commented out',
      withCertificate.map(({ user }) => user.subject ?? ''),
      'Set tls.clientCa to the CA of their certificates, and uncomment them.',
    ),
    ...differenceIfAny(
      'The entries of users with a client certificate cannot express these ACLs',
      withCertificate.flatMap(({ blocking, perHost }) => [...blocking, ...perHost].map(formatAcl)),
      `Before you uncomment such a user, create them with kafka-acls.sh. Its principal is now ${USER}${CERTIFICATE_PRINCIPAL_PREFIX}SUBJECT.`,
    ),
    ...differenceIfAny(
      'ACLs that a client no longer needs are left out',
      principals.flatMap(({ unneeded }) => unneeded.map(formatAcl)),
      'Write allows idempotent writes, and "fams-ops provision" creates the declared topics.',
    ),
  ];
}

export function adoptUsers(
  { acls, quotas }: Pick<ClusterSurvey, 'acls' | 'quotas'>,
  topics: readonly string[],
): { readonly users: readonly AdoptedUser[]; readonly differences: readonly Difference[] } {
  const aclsOf = groupBy(acls ?? [], ({ principal }) => principal);
  const quotaOf = new Map<string, ClientQuota>(
    quotas.flatMap((quota) => (quotaOwnerOf(quota) === null ? [] : [[`${USER}${quotaOwnerOf(quota) ?? ''}`, quota] as const])),
  );
  const context = { topics: new Set(topics), denials: (aclsOf.get(`${USER}*`) ?? []).filter(({ permission }) => permission !== 'Allow') };
  // Without its ACLs, a user would be declared with none, and "restore --acls" would skip them.
  const names = acls === null ? [] : [...new Set([...aclsOf.keys(), ...quotaOf.keys()])].toSorted();
  const adopted = new Map(
    names.flatMap((name) => {
      const identity = identityOf(name);
      return identity === null ? [] : [[name, adoptPrincipal(identity, aclsOf.get(name) ?? [], quotaOf.get(name), context)] as const];
    }),
  );
  const principals = [...adopted.values()];
  const otherAcls = [
    ...(acls ?? []).filter(({ principal }) => !adopted.has(principal)),
    ...principals.flatMap(({ user, perHost }) => (user.subject === null ? perHost : [])),
  ];
  const otherQuotas = quotas.filter(
    (quota) => !adopted.has(`${USER}${quotaOwnerOf(quota) ?? '*'}`) && !isOwnName(quota.entity['client-id'] ?? ''),
  );
  return {
    users: principals.map(({ user }) => user),
    differences: [
      ...differenceIfAny(
        'The old cluster has no ACLs, so it may have no authorizer',
        acls?.length === 0 ? ['every client may have had full access'] : [],
        'The new cluster denies what no ACL allows. Add a user for each application, or set "access: both" while they move.',
      ),
      ...differencesOf(principals),
      ...differenceIfAny(
        'users cannot express ACLs for one host or for these principals',
        otherAcls.map(formatAcl),
        `${RESTORE_ACLS} copies them. A user's name has only letters, digits and . _ -, so any other needs a new name, or a password from kafka-configs.sh.`,
      ),
      ...differenceIfAny('users cannot express these quotas', otherQuotas.map(formatQuota), `${RESTORE_ACLS} copies them.`),
    ],
  };
}
