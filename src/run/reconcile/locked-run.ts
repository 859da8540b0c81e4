import { acquireLock, type LockHost } from '../../apply/lock.js';
import { interruptedRunError } from '../../apply/wait.js';
import { quorumComponent } from '../../model/queries/instances.js';
import { baseDirOf } from '../../service-files/paths.js';
import { componentSpecsFor } from '../../registry/specs.js';
import { AppError, toAppError } from '../../errors/app-error.js';
import { combineAbortSignals } from '../../util/signals.js';
import type { Cluster } from '../../model/cluster.js';
import type { EventSink } from '../../model/event.js';
import type { RiskName } from '../../model/plan/action.js';
import type { HostConnections } from '../connections.js';
import type { FlowOptions } from '../options.js';
import type { RollingRestartOptions } from './pacing.js';
import type { Run } from '../run.js';
import { withLogin } from '../../apply/lock/host-lock.js';

export interface ClusterChangeOptions extends FlowOptions, RollingRestartOptions {
  readonly allow: readonly RiskName[];
}

/** Holds the lock and a journal during `work`. @throws AppError LOCK_HELD, LOCK_LOST or from `work`, with the journal path added */
export async function withClusterLock<T>(run: Run, work: (locked: Run) => Promise<T>): Promise<T> {
  const { command, cluster, connections, options, dependencies } = run;
  const { clock, isDead } = dependencies;
  const journal = dependencies.journal(cluster.name, command, options.env, (text) => options.sink({ kind: 'note', text }));
  const sink = teeSinks(journal.sink, options.sink);
  const aborter = new AbortController();
  const signal = combineAbortSignals(options.signal, aborter.signal);
  const { places, members } = lockHostsOf(cluster, connections);
  const holder = withLogin(await dependencies.holder(command), places);
  const lock = await acquireLock(places, holder, { signal: options.signal, members, clock, isDead });
  let lost: AppError | undefined;
  lock.onLost((reason) => {
    lost = new AppError('LOCK_LOST', `Lost the cluster lock: ${reason}. The current step finished; the remaining steps were not started.`, {
      todo: ['Check who else is changing the cluster ("fams-ops unlock" shows the lock holder), then run the same command again.'],
    });
    aborter.abort(lost);
  });
  let exitCode = 0;
  let failure: string | undefined;
  try {
    return await work({ ...run, options: { ...options, sink, signal } });
  } catch (thrown) {
    // After an abort, `work` may throw any kind of error, so report anything but an AppError as an interruption.
    const wasAborted = options.signal.aborted && !(thrown instanceof AppError);
    const error = lost ?? (wasAborted ? interruptedRunError('before completion') : toAppError(thrown));
    exitCode = error.exitCode;
    failure = error.message;
    throw journal.path === null ? error : error.withTodo(`Journal of this run: ${journal.path}`);
  } finally {
    await lock.release();
    sink({ kind: 'run-ends', exitCode, ...(failure !== undefined && { error: failure }) });
    journal.close();
  }
}

interface LockHosts {
  /** Reachable hosts among those that store the cluster lock, in address order. */
  readonly places: readonly LockHost[];
  /** Total number of hosts that store the cluster lock. Acquiring the lock requires a majority of them. */
  readonly members: number;
}

/** The lock is stored on the metadata quorum's hosts, or on all hosts if the cluster has no quorum members. */
export function lockHostsOf(cluster: Cluster, { sessions, rebooting }: HostConnections): LockHosts {
  const quorum = quorumComponent(componentSpecsFor(cluster.software));
  const members = cluster.hosts.filter((host) => host.roles.includes(quorum));
  const ordered = (members.length > 0 ? members : cluster.hosts).toSorted((a, b) =>
    a.address.localeCompare(b.address, 'en', { numeric: true }),
  );
  const places = ordered.flatMap((host) => {
    const session = sessions.get(host.name);
    if (session === undefined) return [];
    return [
      {
        // A reboot replaces the session.
        get session() {
          return sessions.get(host.name) ?? session;
        },
        base: baseDirOf(cluster, host),
        isRebooting: () => rebooting?.has(host.name) === true,
      },
    ];
  });
  return { places, members: ordered.length };
}

const teeSinks =
  (...sinks: readonly EventSink[]): EventSink =>
  (event) => {
    for (const sink of sinks) sink(event);
  };
