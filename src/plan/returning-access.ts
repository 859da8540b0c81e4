// The access that a stale inventory would give back. Passwords, removed users and client CAs have records of their own in the cluster.
import type { Cluster, KafkaUser } from '../model/cluster.js';
import type { ActionOfKind, Stage } from '../model/plan/action.js';
import type { Consequence } from '../model/plan/consequence.js';
import { aclsBeyond, coversAcl, describeAcls, isOptionalAcl, requiredAclsOf, subtractAcls } from '../model/queries/acls.js';
import { openingPortsOf } from '../model/queries/client-ports.js';
import { KAFKA_COMPONENT, placedInstancesOf } from '../model/queries/instances.js';
import { componentUsers, userPrincipalOf } from '../model/queries/users.js';
import type { ResolvedCluster } from '../model/resolved.js';
import { formatList } from '../util/text.js';
import { consequence, hasConsequence } from './access-consequences.js';

/** @param base the inventory before the checkout's own edits, whose additions return nothing */
export function returningAccess(stages: readonly Stage[], resolved: ResolvedCluster, base: ResolvedCluster): readonly Consequence[] {
  const actions = stages.flatMap((stage) => stage.actions);
  const byPrincipal = (cluster: Cluster): ReadonlyMap<string, KafkaUser> =>
    new Map([...cluster.users, ...componentUsers({ cluster, specs: resolved.specs })].map((user) => [userPrincipalOf(user), user]));
  const users = byPrincipal(resolved.cluster);
  const baseUsers = byPrincipal(base.cluster);
  const acls = actions.flatMap((action) =>
    action.kind === 'user-rights' && !hasConsequence(action, 'restores-access')
      ? returningAcls(action, users.get(action.change.user), baseUsers.get(action.change.user))
      : [],
  );
  const basePorts = placedInstancesOf(base, KAFKA_COMPONENT).flatMap(({ layout }) => layout.ports.map(({ name }) => name));
  const changed = placedInstancesOf(resolved, KAFKA_COMPONENT).filter(({ instance }) =>
    actions.some(({ host }) => host === instance.host.name),
  );
  const ports = new Set(openingPortsOf(changed).flatMap(({ name, port }) => (basePorts.includes(name) ? [String(port)] : [])));
  const listeners = `the brokers will listen on port ${formatList([...ports])} again, which a newer inventory has closed`;
  return [...acls, ...(ports.size === 0 ? [] : [consequence('restores-access', listeners)])];
}

/**
 * For an inventory of unknown age, which may lack a colleague's new user or still have a deleted one.
 * @returns the users that get their access back; undefined if no user can leave or return in these stages
 */
export function returningUsers(stages: readonly Stage[]): readonly Consequence[] | undefined {
  const changes = stages.flatMap(({ actions }) => actions.flatMap((action) => (action.kind === 'user-rights' ? action.change : [])));
  const isLate = stages.some(({ id, late }) => id === 'users' && late !== undefined);
  if (!isLate && changes.every(({ transition }) => transition === undefined)) return undefined;
  return changes
    .filter(({ transition }) => transition === 'returns')
    .map(({ user, owner = user }) =>
      consequence('restores-access', `user ${owner} gets back the access that another inventory has revoked`),
    );
}

function returningAcls(
  { change }: ActionOfKind<'user-rights'>,
  user: KafkaUser | undefined,
  baseUser: KafkaUser | undefined,
): readonly Consequence[] {
  if (user === undefined || baseUser === undefined) return [];
  const current = [...subtractAcls(requiredAclsOf(user), change.toCreate), ...change.toDelete];
  const revoked = aclsBeyond(requiredAclsOf(baseUser), current);
  const returning = aclsBeyond(change.toCreate, current).filter((acl) => revoked.some((one) => coversAcl(one, acl) || coversAcl(acl, one)));
  // Earlier releases did not create the optional ACLs, so no inventory has revoked them.
  if (returning.every((acl) => isOptionalAcl(acl, user))) return [];
  const text = `user ${user.name} can ${formatList(describeAcls(returning), 5)} again, which a newer inventory has revoked`;
  return [consequence('restores-access', text)];
}
