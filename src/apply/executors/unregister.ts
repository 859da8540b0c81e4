// Unregisters a departed broker or removes a departed voter. A node still counts as alive for a few seconds after it stops.
import type { ActionOfKind } from '../../model/plan/action.js';
import { waitUntil, pendingOnError } from '../wait.js';
import { sequentialExecutor, type ClusterActionContext, type ExecutorResult } from './executor.js';

const UNREGISTER_MS = 60_000;

export const unregisterNodeExecutor = sequentialExecutor<'forget'>((action, { cluster }) => unregister(action, cluster));

async function unregister(
  { component, node }: ActionOfKind<'forget'>,
  { admin, ...context }: ClusterActionContext,
): Promise<ExecutorResult> {
  const name = `${component} ${node}`;
  const requests = { given: 0 };
  await waitUntil({
    ...context,
    waitsFor: `${name} to be removed from the cluster metadata`,
    deadlineMs: UNREGISTER_MS,
    todo: [`Check whether ${name} is still running somewhere and stop it, then run the same command again.`],
    poll: pendingOnError(async () => {
      const registered = (await admin.registeredNodes()).find((other) => other.component === component && other.id === node);
      if (registered === undefined) return { done: true, detail: 'no longer registered' };
      if (registered.alive) return { done: false, detail: `${name} is still alive` };
      await admin.unregister(registered);
      requests.given += 1;
      return { done: false, detail: `removal of ${name} requested` };
    }),
  });
  return { result: requests.given > 0 ? 'changed' : 'ok' };
}
