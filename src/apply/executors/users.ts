// Changes ACLs, quotas and passwords, and removes users through the admin client.
import { sameAcl } from '../../model/queries/acls.js';
import { quotaChangesFor } from '../../model/queries/quotas.js';
import { formatList } from '../../util/text.js';
import type { ManagedAcl } from '../../model/acls.js';
import type { UserAdmin } from '../../model/kafka-admin.js';
import type { Action, ActionOfKind } from '../../model/plan/action.js';
import { readSuppliedPassword } from '../../kafka/live.js';
import { waitUntil } from '../wait.js';
import {
  catchAsFailedResult,
  runUntilFirstFailure,
  sequentialExecutor,
  type ClusterActionContext,
  type ExecutorResult,
  type ExecutorsByKind,
} from './executor.js';
import { instancesOf, KAFKA_COMPONENT } from '../../model/queries/instances.js';
import { AppError } from '../../errors/app-error.js';
import { recordRevocation } from '../../model/queries/issued-certificates.js';
import { hasPassword } from '../../model/queries/users.js';
import { recordPasswords } from './password-history.js';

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
    return resultsOfBatch(actions, done);
  },
};

export const userQuotaExecutor: ExecutorsByKind['user-quota'] = {
  run: async (actions, { cluster }) => {
    const done = await catchAsFailedResult(async () => {
      await userAdminOf(cluster).alterQuotas(actions.flatMap(({ user, quota }) => quotaChangesFor(user, quota)));
      return { result: 'changed' };
    });
    return resultsOfBatch(actions, done);
  },
};

/** One request carries all the actions, so its failure is reported once. */
const resultsOfBatch = (actions: readonly Action[], done: ExecutorResult): readonly ExecutorResult[] =>
  actions.map((_, i) => (i === 0 || done.result !== 'failed' ? done : { result: 'not-run' }));

/**
 * The passwords are recorded before they are replaced, so that no interruption loses one. The new ones are recorded too, in case
 * kafka-configs.sh replaces them.
 */
export const userPasswordExecutor: ExecutorsByKind['user-password'] = {
  run: (actions, { cluster }) => {
    const names = actions.map(({ user }) => user);
    return runUntilFirstFailure(actions, (action) =>
      catchAsFailedResult(async () => {
        if (action === actions[0]) {
          const security = await userAdminOf(cluster).read();
          const existing = names.filter((name) => hasPassword(name, security));
          await recordPasswords(existing, cluster);
        }
        const done = await setPassword(action, cluster);
        if (action === actions.at(-1)) await recordPasswords(names, cluster);
        return done;
      }),
    );
  },
};

async function setPassword({ user, source }: ActionOfKind<'user-password'>, context: ClusterActionContext): Promise<ExecutorResult> {
  const [users, password] = [userAdminOf(context), readSuppliedPassword(source, context.resolved.cluster, process.env)];
  if (typeof password !== 'string')
    throw new AppError('COMMAND_FAILED', `Cannot set the password of user ${user}: ${password.reason}.`, {
      todo: ['Supply the password, then run the same command again.'],
    });
  await users.setPassword(user, password);
  const hosts = instancesOf(context.resolved, KAFKA_COMPONENT).map(({ host }) => host.name);
  await waitUntil({
    ...context,
    waitsFor: `all brokers to accept the password of ${user}`,
    deadlineMs: PROPAGATION_MS,
    todo: ['Run "fams-ops verify" to check the brokers.'],
    poll: async () => {
      // A broker that takes no logins at all is left to the checks that follow.
      const verdicts = await Promise.all(hosts.map((host) => users.acceptsPassword(host, user, password).catch(() => null)));
      const pending = hosts.filter((_, i) => verdicts[i] === false);
      return { done: pending.length === 0, detail: pending.length === 0 ? 'applied' : `rejected on ${formatList(pending)}` };
    },
  });
  return { result: 'changed' };
}

export const userRemoveExecutor = sequentialExecutor<'user-remove'>(async ({ user }, { cluster }) => {
  const users = userAdminOf(cluster);
  const security = await users.read();
  // The records come first: without its ACLs, the next run would no longer find the principal.
  if (hasPassword(user, security)) await recordPasswords([user], cluster);
  await users.alterQuotas(recordRevocation(user, security));
  await users.remove(user);
  return { result: 'changed' };
});

export const scramPlaceholdersExecutor = sequentialExecutor<'scram-placeholders'>(async ({ users }, { cluster }) => {
  const admin = userAdminOf(cluster);
  await admin.setPlaceholders(users);
  await waitUntil({
    ...cluster,
    waitsFor: 'the brokers to apply the SCRAM placeholders',
    deadlineMs: PROPAGATION_MS,
    todo: ['Run "fams-ops verify" to check the brokers.'],
    poll: async () => {
      const { placeholders = [] } = await admin.read();
      const pending = users.filter((user) => !placeholders.includes(user));
      return { done: pending.length === 0, detail: pending.length === 0 ? 'applied' : `pending for ${formatList(pending)}` };
    },
  });
  return { result: 'changed' };
});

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
