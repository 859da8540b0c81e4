// connectors: lists the Kafka Connect connectors, and shows, restarts or resets one.
import { setConnectorState, waitForConnector } from './connector-state.js';
import { AppError, toAppError, errorMessageOf } from '../../../errors/app-error.js';
import { nearestName } from '../../../errors/nearest.js';
import { escapeInvisibleChars } from '../../../util/text.js';
import type { Cluster } from '../../../model/cluster.js';
import { reportedTargetState, type ConnectAdmin, type ConnectorOffset, type DeployedConnector } from '../model/admin.js';
import { applyAndRecordChange } from '../../../run/reconcile/recorded-change.js';
import { requireConfirmation } from '../../../run/confirm.js';
import type { FlowOptions, Outcome } from '../../../run/options.js';
import { withProgressMessage } from '../../../run/phase.js';
import { withCommandRun, type Run } from '../../../run/run.js';
import { SKIP_UNREACHABLE } from '../../../run/connections.js';
import { hasUnreadableOffsets, UNREADABLE_OFFSETS } from '../model/offsets.js';
import type { ConnectorConfig } from '../model/settings.js';
import { summarizeConnectors, withDeclaredState, type ConnectorSummary } from '../checks/health/summary.js';
import { withSecretsHidden } from '../model/plain-secrets.js';
import { connectorsSource } from '../live/sources.js';
import { medianHostTime } from '../../../model/checks/cluster-clock.js';
import { createConnectAdmin } from '../live/admin.js';
import { featureConnectorOf } from '../model/feature-connectors.js';
import { poll } from '../../../util/poll.js';
import { isSink } from '../model/connector-type.js';

export interface ConnectorsResult {
  readonly connectors: readonly ConnectorSummary[];
  /** In the inventory, but not on the workers. */
  readonly missing: readonly string[];
}

export interface ConnectorDetails extends ConnectorSummary {
  /** Without secrets. */
  readonly config: ConnectorConfig;
  /** Null if they could not be read; `offsetsError` says why. */
  readonly offsets: readonly ConnectorOffset[] | null;
  readonly offsetsError: string | null;
}

export interface ConnectorOptions extends FlowOptions {
  readonly name: string;
}

interface Context {
  readonly run: Run;
  readonly admin: ConnectAdmin;
  /** Reads the workers again on each call. */
  readonly read: () => Promise<readonly { readonly deployed: DeployedConnector; readonly summary: ConnectorSummary }[]>;
  /** Runs `work` under the cluster lock, and records it in the history. */
  readonly change: (name: string, what: string, work: (locked: FlowOptions) => Promise<void>) => Promise<void>;
}

function requireConnectRole({ connect, file }: Cluster): void {
  if (connect !== undefined) return;
  throw new AppError('USAGE', 'No host has the connect role.', {
    where: { file },
    todo: ['Add connect to the roles of one or more hosts, then run "fams-ops provision". Kafka Connect requires Kafka 4.'],
  });
}

function withWorkers<R>(
  command: string,
  subject: readonly string[],
  options: FlowOptions,
  work: (context: Context) => Promise<R>,
): Promise<R> {
  const spec = {
    command,
    subject: subject.map(escapeInvisibleChars),
    installs: null,
    validate: requireConnectRole,
    hostPolicy: SKIP_UNREACHABLE,
  };
  return withCommandRun(spec, options, async (run) => {
    const { resolved, facts, reads } = await run.observe(options);
    const clockOffsetMs = medianHostTime(facts) - Date.now();
    let cache: typeof reads | null = reads;
    const read: Context['read'] = async () => {
      const current = cache ?? (await run.observe(options)).reads;
      cache = null;
      const state = await withProgressMessage(options.sink, 'Querying the Connect workers', () => current.read(connectorsSource));
      if (!state.ok) throw toAppError(state.cause ?? new Error(state.reason));
      const summaries = summarizeConnectors(state.value, state.value.groups, resolved);
      return state.value.connectors.flatMap((deployed) =>
        summaries
          .filter(({ name }) => name === deployed.name)
          .map((summary) => ({ deployed, summary: withDeclaredState(summary, deployed, run.cluster) })),
      );
    };
    return work({
      run,
      read,
      admin: createConnectAdmin(resolved, { ...run.connections.live, signal: options.signal }),
      change: (name, what, apply) => {
        const changes = [{ of: `connector ${escapeInvisibleChars(name)}`, what, hosts: [] }];
        return applyAndRecordChange(run, { changes, clockOffsetMs }, (locked) => apply(locked.options));
      },
    });
  });
}

async function readOne(name: string, { read, run }: Context): Promise<Awaited<ReturnType<Context['read']>>[number]> {
  const all = await read();
  const found = all.find(({ deployed }) => deployed.name === name);
  if (found !== undefined) return found;
  const guess = nearestName(
    name,
    all.map(({ deployed }) => deployed.name),
  );
  const isDeclared = run.cluster.connect?.connectors.some((one) => one.name === name) === true;
  const hint = guess === undefined ? 'Run "fams-ops connectors" to list the connectors.' : `Did you mean "${guess}"?`;
  throw new AppError('USAGE', `Connector "${name}" does not exist.`, {
    todo: [isDeclared ? 'Run "fams-ops provision" to create it.' : hint],
  });
}

const outcomeOf = <R extends object>({ run }: Context, result: R, exitCode: number): Outcome<R> => ({
  cluster: run.cluster.name,
  ok: exitCode === 0,
  exitCode,
  result,
});

/** As for `groups`, exit code 3 means that something could not be read, not that a connector is unhealthy. */
export const listConnectors = (options: FlowOptions): Promise<Outcome<ConnectorsResult>> =>
  withWorkers('connectors', [], options, async (context) => {
    const connectors = (await context.read()).map(({ summary }) => summary);
    const missing = (context.run.cluster.connect?.connectors ?? []).flatMap(({ name }) =>
      connectors.some((one) => one.name === name) ? [] : [name],
    );
    return outcomeOf(context, { connectors, missing }, connectors.some(({ status }) => status === 'unknown') ? 3 : 0);
  });

export const showConnector = (options: ConnectorOptions): Promise<Outcome<ConnectorDetails>> =>
  withWorkers('connectors show', [options.name], options, async (context) => {
    const { deployed, summary } = await readOne(options.name, context);
    const offsets = await context.admin.offsets(options.name).then(
      (read) => (hasUnreadableOffsets(read) ? { offsets: null, offsetsError: UNREADABLE_OFFSETS } : { offsets: read, offsetsError: null }),
      (error: unknown) => ({ offsets: null, offsetsError: errorMessageOf(error) }),
    );
    const isComplete = offsets.offsets !== null && summary.status !== 'unknown';
    return outcomeOf(context, { ...summary, config: withSecretsHidden(deployed.config), ...offsets }, isComplete ? 0 : 3);
  });

/** A task that has just started needs a moment to copy a record, or to fail. */
const SETTLE_MS = 20_000;
const POLL_MS = 2000;

/** Exits as `verify` would for this connector. */
async function outcomeAfterChange(name: string, context: Context): Promise<Outcome<ConnectorSummary>> {
  const { clock } = context.run.dependencies;
  const { signal } = context.run.options;
  const exitCodeOf = ({ status }: ConnectorSummary) => (status === 'ok' ? 0 : status === 'crit' ? 1 : 3);
  const read = async (): Promise<ConnectorSummary> => (await readOne(name, context)).summary;
  await clock.sleep(POLL_MS, signal);
  const summary = await poll(read, (one) => exitCodeOf(one) !== 3, { timeoutMs: SETTLE_MS - POLL_MS, intervalMs: POLL_MS, clock, signal });
  return outcomeOf(context, summary, exitCodeOf(summary));
}

export const restartConnector = (options: ConnectorOptions): Promise<Outcome<ConnectorSummary>> =>
  withWorkers('connectors restart', [options.name], options, async (context) => {
    const { name } = options;
    const { admin, run } = context;
    const state = reportedTargetState((await readOne(name, context)).deployed);
    if (state === 'stopped')
      throw new AppError('USAGE', `Connector ${name} is stopped.`, {
        todo: ['Set its state to running in the inventory, then run "fams-ops provision".'],
      });
    await context.change(name, 'restarted', async (locked) => {
      await admin.restart(name);
      await waitForConnector(name, state, admin, { ...locked, clock: run.dependencies.clock });
    });
    return outcomeAfterChange(name, context);
  });

/** An interrupted reset leaves the connector stopped. Repeating it, or `provision`, brings it into the inventory's state. */
export const resetConnector = (options: ConnectorOptions): Promise<Outcome<ConnectorSummary>> =>
  withWorkers('connectors reset', [options.name], options, async (context) => {
    const { name } = options;
    const { admin, run } = context;
    const { deployed } = await readOne(name, context);
    const owner = featureConnectorOf(deployed.name);
    if (owner !== undefined)
      throw new AppError('DATA_REFUSED', `Connector ${name} belongs to the ${owner.feature}, which would ${owner.reset.harm}.`, {
        todo: [owner.reset.todo],
      });
    if (hasUnreadableOffsets(await admin.offsets(name)))
      throw new AppError('DATA_REFUSED', `The offsets of connector ${escapeInvisibleChars(name)} cannot be reset: ${UNREADABLE_OFFSETS}.`, {
        todo: ['To start again, rename the connector in the inventory, and run "fams-ops provision --remove-connector OLD_NAME".'],
      });
    const state = run.cluster.connect?.connectors.find((one) => one.name === name)?.state ?? reportedTargetState(deployed);
    const effect = isSink(deployed)
      ? 'It reads its topics again from their start, and writes every record again.'
      : 'It starts again as a new connector, so its topics get duplicates of what it has already copied.';
    await requireConfirmation(options, 'connectors reset', `Delete the offsets of connector ${escapeInvisibleChars(name)}? ${effect}`);
    await context.change(name, 'offsets reset', async (locked) => {
      const waiting = { ...locked, clock: run.dependencies.clock };
      await setConnectorState(name, 'stopped', admin, waiting);
      await admin.resetOffsets(name).catch((error: unknown) => {
        throw toAppError(error).withTodo(`The connector is stopped. To resume it without a reset, run "fams-ops provision".`);
      });
      await setConnectorState(name, state, admin, waiting);
    });
    return outcomeAfterChange(name, context);
  });
