// provision --only certificates: loads the files of `tls` into the running brokers, and leaves every other pending edit alone.
import { toRemedy, remedy, conditional, reads, changes } from '../model/checks/remedy.js';
import { KAFKA_COMPONENT, placedInstancesOf } from '../model/queries/instances.js';
import { AppError } from '../errors/app-error.js';
import { plannerOf } from '../kafka/index.js';
import type { CheckReport, RemedyOrText } from '../model/check.js';
import type { Cluster } from '../model/cluster.js';
import type { PlacedInstance } from '../model/resolved.js';
import { healthVerdictOf, verdictSummary } from '../verify/verdict.js';
import { probeClientListeners, protectClients } from './provision/client-listeners.js';
import { verifyDeployedTier, type DeployResult } from './provision/result.js';
import { reconcile, type ReconcileDecision, type Reconciler } from '../run/reconcile/reconcile.js';
import type { ClusterObservation } from '../run/observe.js';
import type { FlowOptions, Outcome } from '../run/options.js';
import { withCommandRun } from '../run/run.js';
import { SKIP_UNREACHABLE } from '../run/connections.js';

/** A host that is down does not keep the other brokers from being renewed, but it makes the exit code non-zero. */
export const provisionCertificates = (options: FlowOptions & { readonly planOnly: boolean }): Promise<Outcome<DeployResult>> =>
  withCommandRun(
    { command: 'provision', subject: ['--only', 'certificates'], installs: null, hostPolicy: SKIP_UNREACHABLE, validate: requireTls },
    options,
    (run) =>
      reconcile(
        run,
        { decide: async (observed) => decideCertificates(await probeClientListeners(observed), options), finish },
        { allow: [], planOnly: options.planOnly },
      ),
  );

function requireTls({ hosts }: Cluster): void {
  if (hosts.some(({ tls }) => tls !== undefined)) return;
  throw new AppError('USAGE', '--only certificates loads the files that tls names, but the inventory has no tls.', {
    todo: ['Omit the flag. "fams-ops provision" renews the certificates from the cluster CA.'],
  });
}

/** A reachable host without a deployed broker is a pending edit. */
const brokersWithTls = ({ resolved, facts }: ClusterObservation, limit: readonly string[]): readonly PlacedInstance[] =>
  placedInstancesOf(resolved, KAFKA_COMPONENT).filter(
    ({ instance: { host }, onDisk }) =>
      host.tls !== undefined && (onDisk !== null || !facts.has(host.name)) && (limit.length === 0 || limit.includes(host.name)),
  );

export function decideCertificates(observed: ClusterObservation, options: Pick<FlowOptions, 'questions' | 'limit'>): ReconcileDecision {
  const { facts } = observed;
  const resolved = { ...observed.resolved, placed: brokersWithTls(observed, options.limit) };
  if (resolved.placed.length === 0)
    throw new AppError('NOT_READY', 'No broker with tls is deployed on these hosts.', {
      todo: ['Run "fams-ops provision" without --only.'],
    });
  return protectClients(plannerOf(resolved).planCertificateRenewal(resolved, facts), { ...observed, resolved }, options, 'certificates');
}

/** Judges only what the brokers present, so that an unrelated warning does not fail a renewal hook. */
const finish: Reconciler<DeployResult>['finish'] = async (applied, run) => {
  if (applied.kind === 'planned') return verifyDeployedTier('storage')(applied, run);
  const observed = await probeClientListeners(applied.observation ?? (await run.observe(run.options)));
  const verdict = healthVerdictOf(brokersWithTls(observed, run.options.limit).map((broker) => judgeBroker(broker, observed)));
  const ok = verdict.status === 'ok';
  const result = {
    changes: applied.actions.filter(({ outcome }) => outcome === 'changed').length,
    actions: applied.actions,
    notes: [...run.warnings, ...applied.notes],
    unreachable: [...run.skippedHosts],
    consoles: [],
    clients: null,
    aside: null,
    next: 'fams-ops verify',
    verify: { ...verdict, sentence: ok ? 'The brokers present the certificate from tls.' : verdictSummary(verdict) },
  };
  return { cluster: run.cluster.name, ok, exitCode: ok ? 0 : verdict.status === 'crit' ? 1 : 3, result };
};

function judgeBroker({ instance: { host } }: PlacedInstance, { resolved: { trust }, facts }: ClusterObservation): CheckReport {
  const [wanted, listener] = [trust?.listeners?.get(host.name), trust?.clientListeners?.get(host.name)];
  const report = (status: CheckReport['status'], message: string, fix: RemedyOrText): CheckReport => {
    const target = `${host.name}/${KAFKA_COMPONENT}`;
    return { id: 'kafka.client-listener', target, status, value: null, message, ...toRemedy(fix), tier: 'storage', ms: 0 };
  };
  const again = remedy`run ${conditional(changes('fams-ops provision --only certificates'))} again.`;
  if (listener === undefined) {
    const why = facts.has(host.name) ? 'the broker is not running or does not respond' : 'the host cannot be reached';
    return report('unknown', `the certificate could not be loaded or checked: ${why}`, remedy`Once the broker is back, ${again}`);
  }
  if (listener.problem !== null)
    return report('crit', listener.problem, remedy`Run ${reads('fams-ops verify --only kafka.client-listener')} for the remedy.`);
  return wanted?.kind === 'loaded' && listener.presented === wanted.chain
    ? report('ok', 'presents the certificate from tls', '')
    : report('crit', 'presents another certificate than the one in tls', remedy`If the files have just changed, ${again}`);
}
