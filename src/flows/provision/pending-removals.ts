// Adds to a plan the users whose previous credential only --remove-user removes. They are drift, although no action is planned for them.
import { usersAndAclsSource } from '../../kafka/live.js';
import { isPreviousCredential, undeclaredPrincipals } from '../../model/queries/acls.js';
import { componentUsersIn } from '../../plan/users.js';
import type { Reconciler } from '../../run/reconcile/reconcile.js';
import type { DeployResult } from './result.js';

type Finish = Reconciler<DeployResult>['finish'];

export const withPendingRemovals =
  (finish: Finish, toRemove: readonly string[]): Finish =>
  async (applied, run) => {
    const outcome = await finish(applied, run);
    if (applied.kind !== 'planned' || applied.observation === null) return outcome;
    const { resolved, metadata, reads } = applied.observation;
    if (resolved.cluster.access === 'open' || !metadata.ok || metadata.value.brokers.length === 0) return outcome;
    const security = await reads.read(usersAndAclsSource);
    if (!security.ok || security.value === null) return outcome;
    const undeclared = undeclaredPrincipals([...resolved.cluster.users, ...componentUsersIn('storage', resolved)], security.value);
    const names = new Set(undeclared.filter(isPreviousCredential).map(({ name }) => name));
    const pendingRemovals = [...names].filter((name) => !toRemove.includes(name));
    return pendingRemovals.length === 0 ? outcome : { ...outcome, result: { ...outcome.result, pendingRemovals } };
  };
