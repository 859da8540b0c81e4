// Compares the inventory's users with the cluster's. Managed users get exactly the declared ACLs, and so none once they have left the
// inventory. Of other users' ACLs, only those that the inventory has granted are deleted.
import { isApplication } from '../model/queries/applications.js';
import { KAFKA_COMPONENT } from '../model/queries/instances.js';
import {
  aclsBeyond,
  diffUserAcls,
  describeAcls,
  isPreviousCredential,
  requiredAclsOf,
  subtractAcls,
  undeclaredPrincipals,
  type UndeclaredPrincipal,
} from '../model/queries/acls.js';
import { currentQuotaOf, describeQuota, hasQuotaDrift } from '../model/queries/quotas.js';
import { existingSubmitPrincipals } from '../model/queries/submit-principals.js';
import { groupBy } from '../util/collections.js';
import { formatList } from '../util/text.js';
import type { HostName, KafkaUser } from '../model/cluster.js';
import type { DeploymentTier } from '../model/component.js';
import type { Action, Plan, Stage } from '../model/plan/action.js';
import type { ReadResult } from '../model/observed.js';
import type { PlacedInstance, ResolvedCluster } from '../model/resolved.js';
import type { AclChange, CredentialsAndAcls } from '../model/acls.js';
import { unmanagedAccessNotes } from './unmanaged-access.js';
import { componentUsers, userPrincipalOf, describeCredential, SUBJECT_PREFIX, TOKEN_PRINCIPAL_PREFIX } from '../model/queries/users.js';
import {
  aclConsequences,
  escapedDenialConsequences,
  hasConsequence,
  quotaConsequences,
  removalConsequences,
  withConsequences,
} from './access-consequences.js';
import { departedUserNotes, notRemovedNote, supersededCredentialNote } from './user-notes.js';
import { planPasswords, type SuppliedPasswords } from './credentials.js';
import { featureResourcesOf } from '../model/feature-resources.js';

export const USERS_LATER = 'ACLs cannot be read yet; they will be compared once they are available.';

interface UserPlan {
  readonly actions: readonly Action[];
  readonly notes: readonly string[];
}

/** `security.value` is null if the cluster has no client authentication. `toRemove` lists the users named with --remove-user. */
export function planUsers(
  resolved: ResolvedCluster,
  security: ReadResult<CredentialsAndAcls | null>,
  toRemove: readonly string[],
  passwords: SuppliedPasswords = new Map(),
): Plan {
  const users = [...resolved.cluster.users, ...componentUsersIn('storage', resolved)];
  const stage: Stage = { id: 'users', title: 'Apply user ACLs and quotas', actions: [], width: 'all', after: [] };
  const host = hostOf(resolved.placed);
  if (host === undefined) return { stages: [], notes: [] };
  const unmanagedNotes = unmanagedAccessNotes(resolved, security);
  // The last user may have left the inventory while the cluster was stopped.
  const mayHaveUsers = resolved.cluster.access !== 'open' && resolved.placed.some(({ onDisk }) => onDisk !== null);
  if (!security.ok && !mayHaveUsers && users.length + toRemove.length === 0) return { stages: [], notes: unmanagedNotes };
  if (!security.ok) {
    // The password history needs no running cluster, so the question comes before anything is started.
    const { actions } = planPasswords(host, resolved.cluster, null, passwords);
    return { stages: [{ ...stage, actions, late: security.reason }], notes: [USERS_LATER, ...unmanagedNotes] };
  }
  if (security.value === null) return { stages: [], notes: [] };
  const plans = [
    diffUsers(users, security.value, host, toRemove),
    planApplicationAccess(host, resolved, security.value),
    planPasswords(host, resolved.cluster, security.value, passwords),
  ];
  const manual = featureResourcesOf(resolved).withoutOwnAccess(security.value);
  const actions = plans.flatMap((plan) => plan.actions).map((action) => withEscapedDenials(action, manual));
  const notes = plans.flatMap((plan) => plan.notes);
  return {
    stages: actions.length === 0 ? [] : [{ ...stage, actions }],
    notes: [...notes, ...unmanagedNotes],
  };
}

function withEscapedDenials(action: Action, security: CredentialsAndAcls): Action {
  if (action.kind !== 'user-rights') return action;
  return { ...action, ...withConsequences([...(action.consequences ?? []), ...escapedDenialConsequences(action.change, security)]) };
}

/** For a command that is about something else: leaves out what would take access away or bring retired access back, and names it. */
export function withoutAccessChanges({ stages, notes }: Plan): Plan {
  const all = stages.flatMap(({ actions }) => actions);
  const principalOf = (action: Action): string | null =>
    action.kind === 'user-rights'
      ? action.change.user
      : action.kind === 'user-password' || action.kind === 'user-quota'
        ? action.user
        : null;
  const returning = all.filter((action) => action.kind === 'user-rights' && hasConsequence(action, 'restores-access')).map(principalOf);
  const changesAccess = (action: Action): boolean => hasConsequence(action, 'restores-access') || hasConsequence(action, 'removes-access');
  const harmlessPartOf = (action: Action): readonly Action[] => {
    if (returning.includes(principalOf(action))) return [];
    if (!changesAccess(action)) return [action];
    // A Connect worker may need its new ACLs to become ready.
    const grants = action.kind === 'user-rights' && action.change.toCreate.length > 0;
    return grants ? [aclAction(action.host, { ...action.change, toDelete: [] })] : [];
  };
  const omitted = all.filter(changesAccess).flatMap(({ consequences = [] }) => consequences.map(({ text }) => text));
  return {
    stages: stages
      .map((stage) => ({ ...stage, actions: stage.actions.flatMap(harmlessPartOf) }))
      .filter(({ actions, late }) => actions.length > 0 || late !== undefined),
    notes: [...notes, ...omitted.map((text) => `not applied, because only "fams-ops provision" makes such a change: ${text}`)],
  };
}

/** Plans the ACLs of the applications that `launch` starts. ACLs are cluster-wide, so --limit does not apply. */
export function planStreamingUsers(resolved: ResolvedCluster, security: CredentialsAndAcls): Plan {
  const host = hostOf(resolved.placed);
  if (host === undefined) return { stages: [], notes: [] };
  const specs = resolved.specs.filter(({ name }) => !isApplication(name));
  const plans = componentUsersIn('streaming', { ...resolved, specs }).map((user) => diffUser(host, user, security));
  // The applications are deployed together with their ACLs, so no client is affected.
  const actions = plans.flatMap((plan) => plan.actions).flatMap((one) => (one.kind === 'user-rights' ? [aclAction(host, one.change)] : []));
  const title = 'Apply the ACLs of the streaming applications';
  const stage: Stage = { id: 'program-users', title, actions, width: 'all', after: [], ignoresLimit: true };
  return { stages: actions.length === 0 ? [] : [stage], notes: plans.flatMap(({ notes }) => notes) };
}

/** Plans the ACLs and the quota of a principal that no client outside the cluster has, so that there is nothing to warn of. */
export const planPrincipalAccess = (host: HostName, user: KafkaUser, security: CredentialsAndAcls): readonly Action[] =>
  [...diffUser(host, user, security).actions, ...quotaActions(host, user, security)].map((action) => ({ ...action, consequences: [] }));

/** A running application or submitted job has the ACLs of its user, so it follows their changes without a `launch`. */
function planApplicationAccess(host: HostName, { cluster, specs }: ResolvedCluster, security: CredentialsAndAcls): UserPlan {
  const principals = componentUsers({ cluster, specs: specs.filter(({ name }) => isApplication(name)) });
  const assigned = principals.filter(({ name }) => security.managedUsers.includes(name));
  const ofJobs = existingSubmitPrincipals(cluster.users, security);
  return { actions: [...assigned, ...ofJobs].flatMap((user) => planPrincipalAccess(host, user, security)), notes: [] };
}

export const componentUsersIn = (tier: DeploymentTier, { cluster, specs }: ResolvedCluster): readonly KafkaUser[] =>
  componentUsers({ cluster, specs: specs.filter((spec) => spec.tier === tier) });

/** User and ACL actions have no host of their own, so they are attributed to the first broker's host. */
const hostOf = (placed: readonly PlacedInstance[]): HostName | undefined =>
  placed.find(({ instance }) => instance.component === KAFKA_COMPONENT)?.instance.host.name;

function diffUsers(users: readonly KafkaUser[], security: CredentialsAndAcls, host: HostName, toRemove: readonly string[]): UserPlan {
  const plans = users.map((user) => diffUser(host, user, security));
  const undeclared = undeclaredPrincipals(users, security);
  const [removed, kept] = [
    undeclared.filter(({ name }) => toRemove.includes(name)),
    undeclared.filter(({ name }) => !toRemove.includes(name)),
  ];
  const departed = kept.filter(({ isSuperseded }) => !isSuperseded);
  return {
    actions: [
      ...plans.flatMap(({ actions }) => actions),
      ...kept.flatMap((one) => revokeActions(host, one, users, security)),
      ...sharedPrincipalActions(host, users, security),
      ...[...users, ...removed.map(({ principal }) => ({ name: principal }))].flatMap((user) => quotaActions(host, user, security)),
      ...removed.map((one) => removeAction(host, one)),
    ],
    notes: [
      ...plans.flatMap(({ notes }) => notes),
      ...departedUserNotes([...new Set(departed.map(({ name }) => name))]),
      ...kept.filter(isPreviousCredential).map((one) => supersededCredentialNote(one, users, security)),
      ...toRemove.filter((name) => !removed.some((one) => one.name === name)).map((name) => notRemovedNote(name, users, security)),
    ],
  };
}

function diffUser(host: HostName, user: KafkaUser, security: CredentialsAndAcls): UserPlan {
  const [{ name }, principal] = [user, userPrincipalOf(user)];
  const { missing, extra, isManaged } = diffUserAcls(user, security);
  const recorded = (security.recordedAcls ?? []).filter((acl) => acl.user === principal);
  const unmanaged = isManaged ? [] : subtractAcls(extra, recorded);
  const hasUnmanagedAcls = unmanaged.length > 0;
  const toKeep = hasUnmanagedAcls && !principal.startsWith(SUBJECT_PREFIX) ? requiredAclsOf(user) : [];
  const records = { toAdd: subtractAcls(toKeep, recorded), toRemove: subtractAcls(recorded, toKeep) };
  const { owners = {} } = security;
  const previousOwner = Object.hasOwn(owners, principal) && owners[principal] !== name ? owners[principal] : undefined;
  const returns =
    isManaged && !principal.startsWith(SUBJECT_PREFIX) && missing.length > 0 && !security.acls.some((acl) => acl.user === principal);
  const change: AclChange = {
    user: principal,
    ...(principal !== name && { owner: name }),
    ...(returns && { transition: 'returns' }),
    ...(previousOwner !== undefined && { previousOwner }),
    toCreate: missing,
    toDelete: subtractAcls(extra, unmanaged),
    ...(records.toAdd.length + records.toRemove.length > 0 && { records }),
    isManaged: previousOwner !== undefined || (!isManaged && !hasUnmanagedAcls),
  };
  const notes = hasUnmanagedAcls
    ? [
        `user ${name} has ACLs that fams-ops did not create and will not delete: ${formatList(describeAcls(unmanaged), 3)}. ` +
          "Add them to the inventory or delete them with kafka-acls.sh, and fams-ops will manage this user's ACLs",
      ]
    : [];
  const action = { ...aclAction(host, change), ...withConsequences(aclConsequences(change, security)) };
  return { actions: missing.length + change.toDelete.length > 0 || change.isManaged || change.records ? [action] : [], notes };
}

/** A principal that also has ACLs from elsewhere loses only those of the inventory when its user leaves. */
function sharedPrincipalActions(host: HostName, users: readonly KafkaUser[], security: CredentialsAndAcls): readonly Action[] {
  const kept = new Set([...users.flatMap((user) => [user.name, userPrincipalOf(user)]), ...security.managedUsers]);
  const departed = (security.recordedAcls ?? []).filter(({ user }) => !kept.has(user));
  return [...groupBy(departed, ({ user }) => user)].map(([user, toRemove]) => {
    const records = { toAdd: [], toRemove };
    const change: AclChange = { user, transition: 'leaves', toCreate: [], toDelete: toRemove, isManaged: false, records };
    return { ...aclAction(host, change), ...withConsequences(aclConsequences(change, security)) };
  });
}

/** Limits a principal that the inventory does not declare to the access of its user, which is none if the user has left. */
function revokeActions(
  host: HostName,
  { principal, name, acls }: UndeclaredPrincipal,
  users: readonly KafkaUser[],
  security: CredentialsAndAcls,
): readonly Action[] {
  const user = users.find((one) => one.name === name);
  const granted = user === undefined ? [] : requiredAclsOf(user).map((acl) => ({ ...acl, user: principal }));
  const toDelete = aclsBeyond(acls, granted);
  if (toDelete.length === 0) return [];
  const change: AclChange = {
    user: principal,
    ...(principal !== name && { owner: name }),
    ...(user === undefined && { transition: 'leaves' }),
    // The narrower ACLs that replace a deleted one.
    toCreate: subtractAcls(granted, [...acls, ...aclsBeyond(granted, toDelete)]),
    toDelete,
    isManaged: false,
  };
  return [{ ...aclAction(host, change), ...withConsequences(aclConsequences(change, security)) }];
}

function aclAction(host: HostName, change: AclChange): Action {
  const { user, owner, previousOwner, toCreate, toDelete } = change;
  const parts = [
    ...(previousOwner === undefined
      ? []
      : [`take over the ${user.startsWith(TOKEN_PRINCIPAL_PREFIX) ? 'token subject' : 'certificate'} of user ${previousOwner}`]),
    ...(toCreate.length === 0 ? [] : [`create ACLs to ${describeAcls(toCreate).join(', ')}`]),
    ...(toDelete.length === 0 ? [] : [`delete ACLs to ${describeAcls(toDelete).join(', ')}`]),
    ...(toCreate.length + toDelete.length === 0 && previousOwner === undefined ? ['start managing its ACLs from the inventory'] : []),
  ];
  const [id, who] = [`${host}/kafka/user-rights/${user}`, owner === undefined ? user : `${owner} (${describeCredential(user)})`];
  return { id, host, component: 'kafka', kind: 'user-rights', summary: `user ${who}: ${parts.join('; ')}`, risks: [], change };
}

function quotaActions(
  host: HostName,
  user: Pick<KafkaUser, 'name' | 'credential' | 'quota'>,
  security: CredentialsAndAcls,
): readonly Action[] {
  if (!hasQuotaDrift(user, security)) return [];
  const { name, quota = null } = user;
  const summary = `user ${name}: ${quota === null ? 'remove the quota' : `set the quota to ${describeQuota(quota)}`}`;
  const principal = userPrincipalOf(user);
  return [
    {
      id: `${host}/kafka/user-quota/${principal}`,
      host,
      component: 'kafka',
      kind: 'user-quota',
      summary,
      risks: [],
      ...withConsequences(quotaConsequences(name, currentQuotaOf(principal, security), quota ?? {})),
      user: principal,
      quota,
    },
  ];
}

const removeAction = (host: HostName, { principal, name, isSuperseded }: UndeclaredPrincipal): Action => ({
  id: `${host}/kafka/user-remove/${principal}`,
  host,
  component: 'kafka',
  kind: 'user-remove',
  summary: isSuperseded
    ? `user ${name}: remove its previous ${describeCredential(principal)}; clients that still use it lose all access`
    : `remove user ${name}: its clients lose all access`,
  risks: [],
  consequences: removalConsequences({ principal, name, isSuperseded }),
  user: principal,
});
