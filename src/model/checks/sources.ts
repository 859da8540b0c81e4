import type { HostName } from '../cluster.js';
import type { HostFacts } from '../facts.js';
import type { ClusterEvidenceSource, HostEvidenceSource } from '../source.js';

type Optional<S> = Partial<Pick<HostEvidenceSource<unknown>, 'round' | 'notBeforeMs' | 'maxAgeMs'>> & S;

/** Defines a data source for checks that is read from every host, or from every host with a given role. */
export const defineHostDataSource = <T>(
  source: Optional<Pick<HostEvidenceSource<T>, 'id' | 'what' | 'of' | 'fix' | 'deadlineMs' | 'read'>> &
    Partial<Pick<HostEvidenceSource<T>, 'shouldReread'>>,
): HostEvidenceSource<T> => ({ kind: 'host', round: 0, notBeforeMs: 0, maxAgeMs: 0, shouldReread: () => false, ...source });

export const defineClusterDataSource = <T>(
  source: Optional<Pick<ClusterEvidenceSource<T>, 'id' | 'what' | 'fix' | 'deadlineMs' | 'read' | 'repeats'>>,
): ClusterEvidenceSource<T> => ({ kind: 'cluster', round: 0, notBeforeMs: 0, maxAgeMs: 0, ...source });

/** Connection time per host; available even if nothing else can be read. */
export const sshLoginTimeSource = defineHostDataSource<{ readonly ms: number }>({
  id: 'reach',
  what: 'the host',
  of: null,
  fix: (host) => `Check that ${host} is up and that you can log in to it with ssh.`,
  deadlineMs: 1000,
  read: (host, { loginMs }) => Promise.resolve({ ms: loginMs.get(host) ?? 0 }),
});

export const brokenShellRemedy = (host: HostName): string => `Log in to ${host} and check that /bin/sh and coreutils work.`;

/** Long enough for two attempts to run the script that collects host facts, even if both time out. */
const FACTS_TIMEOUT_MS = 125_000;

export const facts = defineHostDataSource<HostFacts>({
  id: 'facts',
  what: 'the host facts',
  of: null,
  fix: brokenShellRemedy,
  deadlineMs: FACTS_TIMEOUT_MS,
  read: (host, context) => context.readFacts(host),
});
