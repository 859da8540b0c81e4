// Data sources that preflight checks need in addition to the host facts.
import type { HostEvidenceSource } from '../../model/check.js';
import { defineHostDataSource, brokenShellRemedy, readableFacts } from '../../model/checks/check.js';
import { probePreflightPorts } from './dial-ports.js';
import { OS_LIMITS_READ_TIMEOUT_MS, readHostOsLimits, type HostOsLimits } from './read-limits.js';

/** Time limit for all port tests. Enough for 100 hosts, because the tests run concurrently and each has its own timeout. */
const DIALS_TIMEOUT_MS = 300_000;
/** Added to the read deadline so that the script's own timeout, which has a more specific error, fires first. */
const GRACE_MS = 2000;

export const hostOsLimitsSource: HostEvidenceSource<HostOsLimits> = defineHostDataSource({
  id: 'limits',
  what: 'the process limits',
  fix: brokenShellRemedy,
  deadlineMs: OS_LIMITS_READ_TIMEOUT_MS + GRACE_MS,
  read: async (host, context) => {
    const hostFacts = (await readableFacts(context)).get(host);
    if (hostFacts === undefined) throw new Error('the host facts are unavailable');
    return readHostOsLimits(hostFacts, context.resolved, context.live);
  },
  // A read that both tiers share may have failed for the heap of the other one.
  shouldReread: (evidence) =>
    [...evidence.hosts(hostOsLimitsSource).values()].some((read) => read.ok && (read.value.java?.exitCode ?? 0) !== 0),
});

/** Test connections from a host to the ports that its services will use, and to its own ports. */
export const portProbeSource = defineHostDataSource({
  id: 'dials',
  what: 'the connectivity to other hosts',
  fix: (host) => `Check that sshd on ${host} responds in time, then try again.`,
  deadlineMs: DIALS_TIMEOUT_MS,
  read: async (host, context) => {
    const { resolved, live, reachable } = context;
    return probePreflightPorts(host, { resolved, live, reachable, hostFacts: await readableFacts(context) });
  },
});
