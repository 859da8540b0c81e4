// Changes ACLs and removes users through the admin client.
import { sameAcl } from '../../model/queries/acls.js';
import { quotaChangesFor } from '../../model/queries/quotas.js';
import { formatList } from '../../util/text.js';
import type { ManagedAcl } from '../../model/acls.js';
import type { UserAdmin } from '../../model/kafka-admin.js';
import type { ActionOfKind } from '../../model/plan/action.js';
import { waitUntil } from '../wait.js';
import {
  runUntilFirstFailure,
  catchAsFailedResult,
  type ClusterActionContext,
  type ExecutorResult,
  type ExecutorsByKind,
} from './executor.js';

/** Changes normally propagate from the controllers to the brokers within milliseconds. */
const PROPAGATION_MS = 30_000;

export const userAclsExecutor: ExecutorsByKind['user-rights'] = {
  run: async (actions, { cluster }) => {
    const done = await catchAsFailedResult(async () => {
      const users = userAdminOf(cluster);
      await users.alterAcls(actions.map(({ change }) => change));
      await waitForAcls(actions, users, cluster);
      return { result: 'changed' };
    });
    return actions.map((_, i): ExecutorResult => (i === 0 || done.result !== 'failed' ? done : { result: 'not-run' }));
  },
};

export const userQuotaExecutor: ExecutorsByKind['user-quota'] = {
  run: (actions, { cluster }) =>
    runUntilFirstFailure(actions, ({ user, quota }) =>
      catchAsFailedResult(async () => {
        await userAdminOf(cluster).alterQuotas(quotaChangesFor(user, quota));
        return { result: 'changed' };
      }),
    ),
};

export const userRemoveExecutor: ExecutorsByKind['user-remove'] = {
  run: (actions, { cluster }) =>
    runUntilFirstFailure(actions, ({ user }) =>
      catchAsFailedResult(async () => {
        await userAdminOf(cluster).remove(user);
        return { result: 'changed' };
      }),
    ),
};

function userAdminOf({ admin }: ClusterActionContext): UserAdmin {
  if (admin.users === null) throw new Error('this cluster has no client authentication');
  return admin.users;
}

async function waitForAcls(
  actions: readonly ActionOfKind<'user-rights'>[],
  users: UserAdmin,
  context: ClusterActionContext,
): Promise<void> {
  const changes = actions.map(({ change }) => change);
  await waitUntil({
    ...context,
    waitsFor: 'the ACLs to be applied on all brokers',
    deadlineMs: PROPAGATION_MS,
    todo: ['Run "fams-ops plan" to see the remaining differences.'],
    poll: async () => {
      const { acls } = await users.read();
      const exists = (acl: ManagedAcl): boolean => acls.some((other) => sameAcl(other, acl));
      const pending = changes.filter(({ toCreate, toDelete }) => !toCreate.every(exists) || toDelete.some(exists));
      const detail = pending.length === 0 ? 'applied' : `pending for ${formatList(pending.map(({ user }) => user))}`;
      return { done: pending.length === 0, detail, left: pending.length };
    },
  });
}
