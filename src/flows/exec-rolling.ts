// exec --rolling: runs a command on one host at a time while that host's services are stopped, for example to patch the operating system.
import { MAX_MAINTENANCE_OUTPUT_BYTES } from '../apply/executors/maintenance-control.js';
import { maintenanceExecutor } from '../apply/executors/maintenance.js';
import { KAFKA_COMPONENT, quorumComponent } from '../model/queries/instances.js';
import { AppError, toAppError, refusal } from '../errors/app-error.js';
import { formatList } from '../util/text.js';
import type { HostName } from '../model/cluster.js';
import type { EventSink } from '../model/event.js';
import type { HostFacts } from '../model/facts.js';
import { planMaintenance, programNameOf, type MaintenanceRequest } from '../plan/maintenance.js';
import { isServiceActive } from '../service-files/actions.js';
import type { ExecResult, HostExecResult } from './exec.js';
import type { ClusterChangeOptions } from '../run/reconcile/locked-run.js';
import { reconcile, type ReconcileDecision, type Reconciler } from '../run/reconcile/reconcile.js';
import type { ClusterObservation } from '../run/observe.js';
import { successOutcome, type Outcome } from '../run/options.js';
import { withCommandRun, type Run } from '../run/run.js';
import { SKIP_UNREACHABLE } from '../run/connections.js';

export interface RollingExecOptions extends ClusterChangeOptions, MaintenanceRequest {}

/** @throws AppError RISK_REFUSED if the cluster cannot lose a host, or any error from `reconcile` */
export function execRolling(options: RollingExecOptions): Promise<Outcome<ExecResult>> {
  const subject = ['--rolling', ...(options.reboot ? ['--reboot'] : []), programNameOf(options.command)];
  return withCommandRun({ command: 'exec', subject, installs: null, hostPolicy: SKIP_UNREACHABLE }, options, (run) =>
    runOnEachHost(run, options),
  );
}

async function runOnEachHost(run: Run, options: RollingExecOptions): Promise<Outcome<ExecResult>> {
  const { cluster, dependencies, connections } = run;
  const hosts: HostExecResult[] = [];
  const selected = cluster.hosts.map(({ name }) => name).filter((name) => options.limit.length === 0 || options.limit.includes(name));
  // A stage ends only after its gates, so the services of these hosts are ready again.
  const recovered = new Set<HostName>();
  const sink: EventSink = (event) => {
    if (event.kind === 'stage-ends') for (const { kind, host } of event.stage.actions) if (kind === 'exec') recovered.add(host);
    run.options.sink(event);
  };
  const remaining = (): readonly HostName[] =>
    selected.filter((name) => !recovered.has(name) || !hosts.some(({ host, exitCode }) => host === name && exitCode === 0));
  const hasFailed = (): boolean => hosts.some(({ exitCode }) => exitCode !== 0);
  // Thrown so that the history records a failure. The caller gets the output of the command instead.
  const failure = new AppError('COMMAND_FAILED', `${programNameOf(options.command)} failed.`, { todo: [] });
  const reconciler: Reconciler<object> = {
    decide: (observed, current, isFirst) => decide(observed, current, selected, options, isFirst),
    finish: () => (hasFailed() ? Promise.reject(failure) : successOutcome(cluster.name, {})),
  };
  const executors = { ...dependencies.executors, exec: maintenanceExecutor((result) => hosts.push(result), options.allow) };
  try {
    await reconcile({ ...run, options: { ...run.options, sink }, dependencies: { ...dependencies, executors } }, reconciler, {
      ...options,
      planOnly: false,
      shouldStop: hasFailed,
    });
  } catch (thrown) {
    const error = toAppError(thrown);
    if (error.message !== failure.message) throw withProgress(error, hosts, selected, remaining());
  }
  const exitCode = hasFailed() ? 1 : selected.some((name) => connections.failures.has(name)) ? 4 : 0;
  const result = { hosts, mostBytes: MAX_MAINTENANCE_OUTPUT_BYTES, remaining: remaining() };
  return { cluster: cluster.name, ok: exitCode === 0, exitCode, result };
}

/** Adds how far the run got, because an error replaces the result. */
function withProgress(
  error: AppError,
  ran: readonly HostExecResult[],
  selected: readonly HostName[],
  remaining: readonly HostName[],
): AppError {
  if (ran.length === 0) return error;
  if (remaining.length === 0)
    return error.withTodo('The command has run on every host, so do not repeat it. Check the cluster with "fams-ops verify".');
  if (remaining.length === selected.length) return error.withTodo('No host is done yet.');
  return error.withTodo(`To skip the hosts that are done, add --limit ${remaining.join()}.`);
}

async function decide(
  { resolved, facts }: ClusterObservation,
  run: Run,
  selected: readonly HostName[],
  options: RollingExecOptions,
  isFirst: boolean,
): Promise<ReconcileDecision> {
  const reachable = selected.filter((host) => facts.has(host));
  const live = { ...run.connections.live, signal: run.options.signal };
  // The active controller goes last, so that there is only one failover.
  const last = await Promise.all(
    [KAFKA_COMPONENT, quorumComponent(resolved.specs)].map((name) => run.dependencies.runtimeOf(name).lastToStop(resolved, live)),
  );
  const ordered = reachable.toSorted((a, b) => last.lastIndexOf(a) - last.lastIndexOf(b));
  const hostFacts = reachable.flatMap((host) => facts.get(host) ?? []);
  if (isFirst && options.reboot) for (const text of hostFacts.flatMap(bootWarning)) run.options.sink({ kind: 'note', text });
  const refusals = hostFacts
    .filter(({ services }) => Object.values(services).every(({ state }) => state === 'absent'))
    .flatMap(({ host }) =>
      refusal('NOT_READY', `No service is installed on ${host}.`, {
        where: { host },
        todo: [`Run the command there without --rolling: fams-ops exec --limit ${host} -- COMMAND`],
      }),
    );
  return { stages: planMaintenance(resolved, facts, ordered, options), notes: [], refusals };
}

function bootWarning({ host, services }: HostFacts): readonly string[] {
  const manual = Object.entries(services).flatMap(([name, service]) =>
    isServiceActive(service) && service.bootedBy === null ? [name] : [],
  );
  if (manual.length === 0) return [];
  return [
    `warning: ${host} cannot start ${formatList(manual)} at boot. If this run is cut off during the reboot, run "fams-ops start --limit ${host}".`,
  ];
}
