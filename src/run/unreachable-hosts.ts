// Decides which unreachable hosts a command may skip, and builds the error for the others.
import { AppError } from '../errors/app-error.js';
import type { HostName } from '../model/cluster.js';
import type { HostConnections } from './connections.js';

export interface UnreachableHostPolicy {
  /** Hosts that the command may skip if they are unreachable, or `any`. Hosts named in --limit are never skipped. */
  readonly skippable: readonly HostName[] | 'any';
  /** Returns a hint on how to continue without the missing hosts, or null if that is not possible. */
  readonly skipHint: (missing: readonly HostName[]) => string | null;
}

/** For commands that continue with the reachable hosts and report the rest. */
export const SKIP_UNREACHABLE: UnreachableHostPolicy = { skippable: 'any', skipHint: () => null };

/** `limit`: hosts to change; empty means all. @throws AppError one host's connection error, or HOSTS_FAILED with a cause per host */
export function requireReachableHosts(
  { failures, sessions }: HostConnections,
  limit: readonly HostName[],
  { skippable, skipHint }: UnreachableHostPolicy,
): void {
  const isSkippable = (host: HostName): boolean =>
    limit.length > 0 ? !limit.includes(host) : skippable === 'any' || skippable.includes(host);
  const missing = [...failures].filter(([host]) => sessions.size === 0 || !isSkippable(host));
  const names = missing.map(([host]) => host);
  const advice = sessions.size === 0 ? null : skipHint(names);
  const hint = advice === null ? [] : [advice];
  const [first] = missing;
  if (first === undefined) return;
  const [, error] = first;
  if (missing.length === 1) throw error.withTodo(...hint);
  throw new AppError('HOSTS_FAILED', `Cannot connect or log in to ${missing.length} hosts. Nothing was changed.`, {
    todo: ['Fix these problems, then run the same command again.', ...hint],
    causes: missing.map(([, failure]) => failure),
  });
}
