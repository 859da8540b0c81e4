// unlock: shows who holds the cluster lock, and breaks the lock after confirmation.
import { breakLocks, readLocks, type HeldLock } from '../apply/lock.js';
import { AppError } from '../errors/app-error.js';
import { loadInventory } from '../inventory/load.js';
import { lockHostsOf } from '../run/reconcile/locked-run.js';
import { requireReachableHosts, SKIP_UNREACHABLE, withConnections } from '../run/connections.js';
import { successOutcome, type FlowOptions, type Outcome } from '../run/options.js';
import { describeLockHolder } from '../apply/lock/holder.js';

export interface UnlockResult {
  readonly locks: readonly HeldLock[];
  readonly removed: boolean;
}

export async function unlock(options: FlowOptions): Promise<Outcome<UnlockResult>> {
  const { cluster } = await loadInventory(options.inventory);
  return withConnections(cluster, options, async (connections) => {
    requireReachableHosts(connections, [], SKIP_UNREACHABLE);
    const { places } = lockHostsOf(cluster, connections);
    const locks = await readLocks(places, { signal: options.signal });
    if (locks.length === 0) return successOutcome(cluster.name, { locks, removed: false });
    const holders = describeHolders(locks);
    if (!(await options.questions.confirm(`The cluster lock is held by ${holders}. Break the lock?`))) {
      const code = options.questions.interactive ? 'LOCK_HELD' : 'QUESTION_UNANSWERED';
      throw new AppError(code, `The cluster lock is held by ${holders} and was not removed.`, {
        todo: ['Make sure that the run holding the lock has exited, then run: fams-ops unlock --yes'],
      });
    }
    await breakLocks(locks, places, { signal: options.signal });
    return successOutcome(cluster.name, { locks, removed: true });
  });
}

/** Lists each lock holder once. There can be two if a crashed run left its lock on a minority of the hosts. */
function describeHolders(locks: readonly HeldLock[]): string {
  const byToken = new Map(locks.map(({ token, holder }) => [token, holder]));
  return [...byToken.values()]
    .map((holder) => `${describeLockHolder(holder)} ("${holder.command}", since ${holder.since})`)
    .join(' and by ');
}
