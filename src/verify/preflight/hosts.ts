import { conditional, forHost, inSequence } from '../../model/checks/remedy.js';
import type { Finding, Remedy } from '../../model/check.js';
import type { HostName } from '../../model/cluster.js';
import type { FactsByHost, HostFacts } from '../../model/facts.js';
import type { PlacedInstance, ResolvedCluster } from '../../model/resolved.js';

export const instancesPlacedOnHost = ({ placed }: ResolvedCluster, host: HostName): readonly PlacedInstance[] =>
  placed.filter(({ instance }) => instance.host.name === host);

export const evaluateEachHost = (
  facts: FactsByHost,
  resolved: ResolvedCluster,
  judge: (host: HostFacts, placed: readonly PlacedInstance[]) => readonly Finding[],
): readonly Finding[] => [...facts.values()].flatMap((host) => judge(host, instancesPlacedOnHost(resolved, host.host)));

/** Returns the same key for inventory hosts that share a machine. */
export const machineIdOf = ({ hostname, bootId }: HostFacts): string => `${hostname} ${bootId}`;

export const isLoopback = (address: string): boolean => address.startsWith('127.') || address === '::1';

/** Needs root. */
export const createDirectoryCommand = (host: HostName, user: string, path: string): Remedy =>
  conditional(forHost(host, inSequence('changes', ['mkdir', '-p', path], ['chown', user, path])));
