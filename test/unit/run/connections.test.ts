// Whether a command proceeds when some hosts are unreachable.
import { describe, expect, it } from 'vitest';
import { AppError } from '../../../src/errors/app-error.js';
import { requireReachableHosts, SKIP_UNREACHABLE, type HostConnections, type UnreachableHostPolicy } from '../../../src/run/connections.js';

const HOSTS = ['n1', 'n2', 'n3'];
const skipping = (without: readonly string[]): UnreachableHostPolicy => ({
  skippable: without,
  skipHint: (missing) => `--without ${missing.join(',')}`,
});

/** Returns the error code and last remedy, or null if the command proceeds. */
function refusal(missing: readonly string[], limit: readonly string[], policy: UnreachableHostPolicy): readonly [string, string] | null {
  const failures = new Map(
    missing.map((host) => [host, new AppError('HOST_UNREACHABLE', `${host} is down`, { todo: ['Start the host.'] })]),
  );
  const sessions = new Map(HOSTS.filter((host) => !missing.includes(host)).map((host) => [host, host]));
  try {
    requireReachableHosts({ failures, sessions } as unknown as HostConnections, limit, policy);
    return null;
  } catch (error) {
    if (!(error instanceof AppError)) throw error;
    return [error.code, error.todo.at(-1) ?? ''];
  }
}

describe('a command proceeds', () => {
  it.each<[string, string[], string[], UnreachableHostPolicy]>([
    ['if all hosts are reachable', [], [], skipping([])],
    ['if the user has excluded the unreachable host', ['n3'], [], skipping(['n3'])],
    ['if --limit selects only reachable hosts', ['n3'], ['n1'], skipping([])],
    ['if it skips unreachable hosts', ['n2', 'n3'], [], SKIP_UNREACHABLE],
  ])('%s', (_name, missing, limit, policy) => {
    expect(refusal(missing, limit, policy)).toBeNull();
  });
});

describe('a command is refused', () => {
  it.each<[string, string[], string[], UnreachableHostPolicy, string, string]>([
    ['if an unreachable host was not excluded', ['n3'], [], skipping([]), 'HOST_UNREACHABLE', '--without n3'],
    ['if several hosts are unreachable, and names all of them', ['n2', 'n3'], [], skipping([]), 'HOSTS_FAILED', '--without n2,n3'],
    ['if a host other than the excluded one is unreachable', ['n2', 'n3'], [], skipping(['n3']), 'HOST_UNREACHABLE', '--without n2'],
    ['if the host selected by --limit is unreachable', ['n3'], ['n3'], SKIP_UNREACHABLE, 'HOST_UNREACHABLE', 'Start the host.'],
    ['if no host is reachable', HOSTS, [], SKIP_UNREACHABLE, 'HOSTS_FAILED', 'Fix these problems, then run the same command again.'],
  ])('%s', (_name, missing, limit, policy, code, remedy) => {
    expect(refusal(missing, limit, policy)).toEqual([code, remedy]);
  });
});
