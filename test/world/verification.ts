// The final verification of a command: waits with the real settling logic, then checks the simulated state directly.
import type { ApplyResult } from '../../src/run/reconcile/reconcile.js';
import { activeTopics } from '../../src/model/queries/topics.js';
import { checkHealthAfterSettling, waitForClusterToSettle } from '../../src/flows/provision/settle.js';
import type { Outcome } from '../../src/run/options.js';
import type { CheckReport, HealthVerdict } from '../../src/model/check.js';
import type { ClusterReadCache } from '../../src/verify/reads.js';
import type { Operator } from './operator.js';

const NO_FINDINGS: HealthVerdict = { status: 'ok', checks: [] };

export interface Verified {
  readonly applied: ApplyResult;
}

export async function verifyRun(operator: Operator, applied: ApplyResult): Promise<Outcome<Verified>> {
  const { cluster, request, aborter, conduct } = operator;
  const deploys = request.verb === 'provision' || request.verb === 'launch';
  const changed = applied.kind === 'changed';
  if (changed) conduct.proves();
  const wait = (): Promise<ClusterReadCache | null> =>
    waitForClusterToSettle(() => runChecks(operator), { sink: () => undefined, signal: aborter.signal, clock: operator, absent: false });
  const { verdict } = deploys ? await checkHealthAfterSettling(applied, () => runChecks(operator), wait) : { verdict: NO_FINDINGS };
  if (changed) conduct.keepsLock('the end of the final verification');
  const ok = verdict.checks.length === 0;
  if (!ok) operator.world.tell(`${operator.name}: checks failed: ${verdict.checks.map(({ id, target }) => `${id} ${target}`).join(', ')}`);
  return { cluster: cluster.name, ok, exitCode: ok ? 0 : 3, result: { applied } };
}

/** Produces the findings that the real checks would report for anything unavailable or out of sync. */
async function runChecks(operator: Operator): Promise<{ readonly verdict: HealthVerdict }> {
  const { world, cluster } = operator;
  await operator.step(20, 200);
  const metadata = world.brokers.metadata();
  const { brokers, topics } = metadata;
  const crit = (id: string, target: string): CheckReport => ({
    id,
    target,
    status: 'crit',
    value: null,
    message: 'check failed',
    fix: '',
    commands: [],
    tier: 'storage',
    ms: 0,
  });
  const members = cluster.hosts.filter(({ roles, name }) => roles.includes(world.voter) && !world.ensemble.serving(name));
  const missing = cluster.hosts.filter(({ roles, address }) => roles.includes('kafka') && !brokers.some(({ host }) => host === address));
  // Replicas on a broker whose data was destroyed cannot catch up until they are reassigned.
  const liveIds = new Set([...world.ids].flatMap(([key, id]) => (key.endsWith(' kafka') ? [id] : [])));
  const outOfSync = activeTopics(metadata).flatMap(({ name, partitions }) =>
    partitions
      .filter(({ isr, replicas }) => replicas.some((id) => liveIds.has(id) && !isr.includes(id)))
      .map(({ partition }) => `${name}/${partition}`),
  );
  const absent = cluster.topics.filter((topic) => !topics.some(({ name }) => name === topic.name));
  const checks = [
    ...absent.map(({ name }) => crit('kafka.topics', name)),
    ...members.map(({ name }) => crit(`${world.voter}.quorum`, name)),
    ...missing.map(({ name }) => crit('kafka.registered', name)),
    ...outOfSync.map((partition) => crit('kafka.isr', partition)),
  ];
  return { verdict: { status: checks.length === 0 ? 'ok' : 'crit', checks } };
}
